// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/AnyService.h"
#include "ui/common/table/SnapshotTableModel.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

class QLineEdit;
class QSpinBox;

namespace quorate::ui {

class StatusPill;
class TableView;
class TextLabel;

/// Offers the services of a host that runs no known system, and asks how to judge one.
class ServicePage final : public QWidget {
    Q_OBJECT

public:
    ServicePage(const Theme& theme, QWidget* parent);
    void offer(const service::RunningServices& services, service::HostList discovered);
    void showTrial(const service::HealthTrial& trial);
    void leadTo(const Error& error); ///< focuses the field that it is about
    [[nodiscard]] service::HostList hostList() const;
    [[nodiscard]] bool isComplete() const;

Q_SIGNALS:
    void changed(); ///< so that a trial no longer holds

private:
    QWidget* makeTable(const Theme& theme);
    QWidget* makeForm(const Theme& theme);
    void countHosts();

    service::HostList m_discovered;
    SnapshotTableModel<service::RunningService>* m_model = nullptr;
    TableView* m_table = nullptr;
    QLineEdit* m_hosts = nullptr;
    QLineEdit* m_health = nullptr;
    StatusPill* m_verdict = nullptr;
    TextLabel* m_answers = nullptr;
    QSpinBox* m_minUp = nullptr;
    TextLabel* m_outOf = nullptr;
};

} // namespace quorate::ui
