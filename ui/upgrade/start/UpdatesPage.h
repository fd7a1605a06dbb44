// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "ui/cluster/Pane.h"
#include "ui/cluster/Reading.h"
#include "ui/common/table/SnapshotTableModel.h"

class QCheckBox;

namespace quorate::ui {

class Card;
class CodeView;
class HeadlineBar;
class NoticeBar;
class TableView;
class UpdatesCard;

/// Each host's versions and pending updates, and the way to install them.
class UpdatesPage final : public Pane {
    Q_OBJECT

public:
    UpdatesPage(const UiContext& context, QWidget* parent);
    void takeFocus();

protected:
    void refresh() override;
    void onOtherCluster() override;
    void showEvent(QShowEvent* event) override;

private:
    void showSurvey();
    void showPackages();
    void patchHosts();
    [[nodiscard]] UpdateSurvey knownHosts() const;
    /// The selected hosts, or else those that need it.
    [[nodiscard]] QStringList hostsToPatch() const;

    const UiContext& m_context;
    HeadlineBar* m_headline = nullptr;
    NoticeBar* m_notice = nullptr;
    TableView* m_table = nullptr;
    SnapshotTableModel<HostUpdates>* m_model = nullptr;
    UpdatesCard* m_updates = nullptr;
    QCheckBox* m_securityOnly = nullptr;
    QStringList m_excluded; ///< the lasting exclusions that are shown
    Card* m_differencesCard = nullptr;
    CodeView* m_differences = nullptr;
    ProcedureId m_procedure{};     ///< empty: the system has none for patching
    bool m_refreshesIndex = false; ///< at the next reading
    Reading<UpdateSurvey> m_survey;
};

} // namespace quorate::ui
