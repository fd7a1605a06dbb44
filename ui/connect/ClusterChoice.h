// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/estate/ClusterImport.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;

namespace quorate::ui {

class TextLabel;

/// One cluster of ClustersDialog: to tick, to name and to give an environment, and then its result.
class ClusterChoice final : public QWidget {
    Q_OBJECT

public:
    /// Known: it is connected, and its file may change it. Settled: there is nothing to do.
    enum class Kind : std::uint8_t { New, Known, Settled };
    struct Offer {
        service::ClusterEntry entry{};
        Kind kind = Kind::New;
        Text system{};
        TextList notes{};
        QStringList toReview{};
    };

    ClusterChoice(const Theme& theme, Offer offer, QWidget* parent);
    [[nodiscard]] bool isChosen() const;
    [[nodiscard]] service::ClusterEntry entry() const; ///< with what the operator has entered
    [[nodiscard]] const std::optional<service::ImportedCluster>& result() const { return m_result; }
    void showWorking();
    void showResult(const service::ImportedCluster& result);

Q_SIGNALS:
    void changed();
    void continueWanted(); ///< with the request of `result`

private:
    QLayout* makeFields(const Theme& theme);
    void setOpen(bool isOpen);
    void showState(const TextList& lines, Tone tone);

    Offer m_offer;
    std::optional<service::ImportedCluster> m_result;
    QCheckBox* m_chosen = nullptr;
    QLineEdit* m_name = nullptr;
    QComboBox* m_environment = nullptr;
    QPushButton* m_continue = nullptr;
    TextLabel* m_state = nullptr;
    QCheckBox* m_reviewed = nullptr;
};

} // namespace quorate::ui
