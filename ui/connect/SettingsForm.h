// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostList.h"
#include "core/service/cluster/HostReport.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

class QComboBox;
class QGridLayout;
class QLineEdit;

namespace quorate::ui {

class TextLabel;

/// A system's settings, for all hosts or for one. A field holds only what the operator gave; the
/// value that applies otherwise is its placeholder.
class SettingsForm final : public QWidget {
    Q_OBJECT

public:
    /// Starts with the settings of `given` that the definition has.
    SettingsForm(const Theme& theme, systems::DefinitionPtr definition, service::HostList given,
                 QWidget* parent);
    void setHosts(std::vector<ClusterFileNode> hosts);
    void showFindings(const std::vector<service::HostReport>& reports);
    void leadTo(const QString& id); ///< focuses that setting
    /// The list that it started with, with the current settings and secrets.
    [[nodiscard]] const service::HostList& given() const { return m_given; }

Q_SIGNALS:
    void changed();

private:
    struct Row {
        QLineEdit* field = nullptr;
        TextLabel* source = nullptr;
        bool isRequired = false;
    };

    QLineEdit* addField(const systems::Setting& setting);
    void addSetting(const systems::Setting& setting);
    void addSecret(const systems::Setting& setting);
    [[nodiscard]] Variables& edited(); ///< those of the selected scope
    [[nodiscard]] systems::HostSetting settingOn(const ClusterFileNode& host, const QString& id);
    void showScope();
    void showSource(const QString& id);

    const Theme& m_theme;
    systems::DefinitionPtr m_definition;
    service::HostList m_given;
    std::vector<ClusterFileNode> m_hosts;
    std::map<NodeId, systems::Findings> m_findings;
    QGridLayout* m_grid = nullptr;
    QComboBox* m_scope = nullptr; ///< all hosts, then each of m_hosts
    std::map<QString, Row> m_rows;
};

} // namespace quorate::ui
