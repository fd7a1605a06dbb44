// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Summary.h"
#include "ui/cluster/Reading.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/context/UiContext.h"
#include "ui/products/ItemCard.h"

#include <QPointer>

namespace quorate::ui {

class TableView;

struct ItemRow {
    QString id{};
    std::vector<product::MarkedText> cells{}; ///< one for each column
    bool operator==(const ItemRow&) const = default;
};

/// One table of the Products tab. It reads its items, has the core judge them, and says what can be
/// done with them. It is hidden while it has no rows, because the headline says why.
class ItemTable : public QWidget {
    Q_OBJECT

public:
    void setCluster(service::ClusterService* cluster);
    void keepUp() { m_keepUp(); }   ///< reads the items if that is due
    void askSoon() { m_askSoon(); } ///< makes it due
    [[nodiscard]] product::Summary summary() const;
    [[nodiscard]] TableView& view() const { return *m_view; }
    [[nodiscard]] int rowCount() const { return m_model->rowCount(); }
    [[nodiscard]] bool has(const QString& id) const { return m_model->rowOf(id) >= 0; }

    /// The three functions below are called only while there is a cluster.
    [[nodiscard]] virtual bool isOffered() const = 0;
    [[nodiscard]] virtual BarActions pageActions(const product::Finding& headline);
    [[nodiscard]] virtual ItemDetails details(const QString& id) = 0;

Q_SIGNALS:
    void changed();
    void changeEnded(const quorate::Text& title, const quorate::Result<int>& done);

protected:
    /// `subject` is what it reads, as in "Quorate cannot read the services".
    ItemTable(const UiContext& context, Text subject, QWidget* page);
    void makeView(const char* name, const QString& title, const std::vector<ColumnInfo>& columns);
    /// `reading` is given the page as its pane, since a table without rows is hidden.
    template <typename T>
    void follow(Reading<T>& reading)
    {
        m_keepUp = [this, &reading] { reading.keepUp(m_cluster); };
        m_askSoon = [&reading] { reading.askSoon(); };
        m_forget = [&reading] { reading.forget(); };
        m_state = [&reading] { return ReadState{reading.readAt(), reading.error()}; };
    }
    void setItems(std::vector<ItemRow> rows, product::Summary summary);
    [[nodiscard]] QString whyNotChange() const; ///< empty if changes are allowed
    /// Disabled unless `refusal` is empty.
    [[nodiscard]] static BarAction action(const char* name, const QString& title,
                                          std::function<void()> run, BarAction::Rank rank,
                                          const QString& refusal = {});
    void ask(const service::Change& change, const QString& verb);
    [[nodiscard]] service::ClusterService* cluster() const { return m_cluster; }
    [[nodiscard]] const UiContext& context() const { return m_context; }
    [[nodiscard]] TableModel& model() const { return *m_model; }

private:
    struct ReadState {
        std::optional<TimePoint> at{};
        std::optional<Error> error{};
    };

    const UiContext& m_context;
    Text m_subject;
    QPointer<service::ClusterService> m_cluster;
    SnapshotTableModel<ItemRow>* m_model = nullptr;
    TableView* m_view = nullptr;
    product::Summary m_summary;
    std::function<void()> m_keepUp;
    std::function<void()> m_askSoon;
    std::function<void()> m_forget;
    std::function<ReadState()> m_state;
};

} // namespace quorate::ui
