// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/LanguageMenu.h"

#include "core/translation/Languages.h"
#include "ui/common/dialog/Dialogs.h"

#include <QActionGroup>
#include <QSettings>

#include <algorithm>

namespace quorate::ui {
namespace {

const QString kSetting = QStringLiteral("language"); ///< read in app/quorate, too

} // namespace

LanguageMenu::LanguageMenu(const UiContext& context, QWidget* parent)
    : QMenu(tr("La&nguage"), parent)
    , m_context(context)
{
    menuAction()->setObjectName(QStringLiteral("languageMenu"));
    menuAction()->setVisible(m_context.settings != nullptr);
    if (m_context.settings == nullptr) {
        return;
    }
    auto all = language::languages();
    const auto ofSystem =
        std::ranges::find(all, language::languageOfSystem(), &language::Language::code);
    all.insert(all.begin(), {QString(), tr("&System language (%1)").arg(ofSystem->name)});
    const QString chosen = m_context.settings->value(kSetting).toString();
    auto* group = new QActionGroup(this);
    for (const auto& [code, name] : all) {
        QAction* action = group->addAction(addAction(name));
        action->setObjectName(QStringLiteral("language-%1").arg(code));
        action->setCheckable(true);
        action->setChecked(code == chosen);
        connect(action, &QAction::triggered, this, [this, chosen = code] { choose(chosen); });
    }
}

void LanguageMenu::choose(const QString& code)
{
    if (m_context.settings->value(kSetting).toString() == code) {
        return;
    }
    m_context.settings->setValue(kSetting, code);
    m_context.dialogs.showMessage(
        {.title = tr("Language saved"),
         .text = tr("The new language applies the next time you start Quorate.")},
        [] {});
}

} // namespace quorate::ui
