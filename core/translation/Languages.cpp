// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/language/Languages.h"

#include "core/base/PlainFile.h"
#include "core/language/Translator.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QLibraryInfo>
#include <QLocale>

#include <algorithm>

namespace quorate::language {
namespace {

const QString kEnglish = QStringLiteral("en");

Catalogue catalogueOf(const QString& code)
{
    QFile file(QStringLiteral(":/quorate/translations/quorate_%1.ts").arg(code));
    if (!openPlainFile(file)) {
        return {};
    }
    return readCatalogue(file.readAll()).value_or(Catalogue{});
}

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
    const QDir folder(QStringLiteral(":/quorate/translations"));
    for (const QString& file : folder.entryList({QStringLiteral("quorate_*.ts")})) {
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
    if (spoken == kEnglish) {
        return;
    }
    auto* ofQt = new QTranslator(app); // for Qt's own dialogs, if installed
    if (ofQt->load(QStringLiteral("qtbase_") + spoken,
                   QLibraryInfo::path(QLibraryInfo::TranslationsPath))) {
        QCoreApplication::installTranslator(ofQt);
    }
    QCoreApplication::installTranslator(new Translator(catalogueOf(spoken), app));
}

} // namespace quorate::language
