// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/translation/Languages.h"

#include <QCoreApplication>
#include <QDir>
#include <QLocale>
#include <QTranslator>

#include <algorithm>

namespace quorate::language {
namespace {

const QString kEnglish = QStringLiteral("en");
const QString kFolder = QStringLiteral(":/quorate/translations");

QStringList wishesOfSystem()
{
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        if (const QString value = qEnvironmentVariable(name); !value.isEmpty()) {
            return {value};
        }
    }
    return QLocale::system().uiLanguages();
}

} // namespace

std::vector<Language> languages()
{
    std::vector<Language> all{{kEnglish, QStringLiteral("English")}};
    for (const QString& file : QDir(kFolder).entryList({QStringLiteral("quorate_*.qm")})) {
        const QString code = file.section(QLatin1Char('_'), 1).section(QLatin1Char('.'), 0, 0);
        all.push_back({code, QLocale(code).nativeLanguageName()});
    }
    return all;
}

QString languageOfSystem()
{
    const auto all = languages();
    for (const QString& wish : wishesOfSystem()) {
        const auto found =
            std::ranges::find(all, wish.left(2), [](const Language& each) { return each.code; });
        if (found != all.end()) {
            return found->code;
        }
    }
    return kEnglish;
}

void speak(const QString& code)
{
    const QString spoken = code.isEmpty() ? languageOfSystem() : code;
    const QLocale system = QLocale::system(); // keep its formats if the language matches
    const auto wanted = QLocale(spoken).language();
    const bool fits =
        system.language() == wanted || (spoken == kEnglish && system.language() == QLocale::C);
    QLocale::setDefault(fits ? system : QLocale(wanted, system.territory()));
    auto* app = QCoreApplication::instance();
    qDeleteAll(app->findChildren<QTranslator*>(QString(), Qt::FindDirectChildrenOnly));
    for (const QString& prefix : {QStringLiteral("qtbase_"), QStringLiteral("quorate_")}) {
        auto* translator = new QTranslator(app);
        if (translator->load(prefix + spoken, kFolder)) {
            QCoreApplication::installTranslator(translator);
        }
    }
}

} // namespace quorate::language
