// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/connect/ConnectController.h"

#include <QPointer>
#include <QWidget>

class QComboBox;
class QFormLayout;
class QLineEdit;
class QPushButton;

namespace quorate::ui {

class CodeView;
class KeyValueList;
class NoticeBar;
class SettingsForm;

/// Asks for a system and its hosts, and shows what a test of them found.
class HostsPage final : public QWidget {
    Q_OBJECT

public:
    HostsPage(const UiContext& context, QWidget* parent);
    /// Reads the definitions again; keeps what was entered.
    void loadSystems();
    /// Replaces what was entered. With HostList::before, the system and the name are fixed.
    void fill(const QString& system, const service::HostList& list);
    void showTests(const std::vector<service::HostReport>& tests);
    void leadTo(const Error& error);      ///< focuses the field that it is about, if there is one
    [[nodiscard]] QString system() const; ///< its id
    [[nodiscard]] service::HostList hostList() const;
    [[nodiscard]] bool isComplete() const;

Q_SIGNALS:
    void changed();

private:
    QLineEdit* makeField(const QString& label, const QString& name);
    void addSetting(const QString& title, QWidget* field);
    void addFields(const systems::Definition& chosen);
    void listSystems(const QString& chosen);
    void showSystem(const service::HostList& given);
    void showHosts();
    [[nodiscard]] systems::DefinitionPtr definition() const; ///< null if it is invalid
    [[nodiscard]] bool hasSsh() const;

    const UiContext& m_context;
    std::vector<service::Systems::Entry> m_entries;
    QFormLayout* m_form = nullptr;
    QComboBox* m_system = nullptr;
    NoticeBar* m_invalid = nullptr;
    CodeView* m_hosts = nullptr;
    KeyValueList* m_tests = nullptr;
    QLineEdit* m_name = nullptr;
    QLineEdit* m_config = nullptr;
    QFormLayout* m_settingsForm = nullptr;
    QPointer<SettingsForm> m_settings; ///< null if the definition is invalid
    QPointer<QLineEdit> m_apiUser;     ///< null if the system has no account
    QPointer<QLineEdit> m_caFile;      ///< null if it has no HTTPS
    QPushButton* m_showAnswers = nullptr;
    CodeView* m_answers = nullptr;
};

} // namespace quorate::ui
