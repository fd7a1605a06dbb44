// SPDX-License-Identifier: GPL-3.0-or-later
// Every text that people read is in every language of translations/. After a change of texts:
//     QUORATE_REWRITE=1 build/dev/tests/tidy_translations
// puts the new ones into the files, marked as unfinished, and takes out those that are gone.
#include "tests/support/Environment.h"
#include "tests/support/Test.h"
#include "tests/tidy/Texts.h"

#include "core/base/PlainFile.h"
#include "core/language/Catalogue.h"
#include "core/procedure/Loader.h"
#include "core/system/Folders.h"
#include "tests/tidy/WriteCatalogue.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

#include <set>

namespace quorate::tidy {
namespace {

using language::Catalogue;
using language::Message;

constexpr qint64 kFileMax = 8'000'000;

QString readSourceFile(const QString& path)
{
    return QString::fromUtf8(
        readPlainFile(test::sourcePath(path), kFileMax).value_or(QByteArray()));
}

QStringList sourcesBelow(const QString& area)
{
    const QDir root(test::sourcePath(QString()));
    QStringList files;
    QDirIterator it(root.filePath(area), {QStringLiteral("*.h"), QStringLiteral("*.cpp")},
                    QDir::Files, QDirIterator::Subdirectories);
    while (it.hasNext()) {
        files.append(root.relativeFilePath(it.next()));
    }
    files.sort();
    return files;
}

void addBlock(const procedure::Block& block, QStringList& texts)
{
    for (const procedure::StepTemplate& step : block.steps) {
        texts.append(step.title);
        if (const auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr) {
            texts << manual->instructions << manual->question << step.guide.lookFor;
        }
    }
    for (const procedure::Block& inner : block.blocks) {
        addBlock(inner, texts);
    }
}

QStringList textsOf(const procedure::Procedure& each)
{
    QStringList texts{each.title, each.userImpact, each.undo};
    for (const auto& parameter : each.parameters) {
        texts << parameter.title << parameter.defaultValue;
    }
    for (const auto& obligation : each.obligations) {
        texts << obligation.title << obligation.ifConnectionLost;
    }
    for (const auto& value : each.values) {
        texts << value.title;
    }
    texts << each.requirements.reason;
    for (const auto& check : each.checks) {
        texts << check.title << check.cure;
    }
    for (const procedure::Block& block : each.blocks) {
        addBlock(block, texts);
    }
    texts.removeIf([](const QString& text) { return !text.contains(QLatin1Char(' ')); });
    return texts;
}

/// Without translations; each text once, where it stands first.
const Catalogue& wanted()
{
    static const Catalogue all = [] {
        Catalogue found;
        std::set<QString> known;
        const auto add = [&](const QString& context, const QStringList& texts) {
            for (const QString& text : texts) {
                if (!text.isEmpty() && known.insert(text).second) {
                    found.push_back({.context = context, .source = text});
                }
            }
        };
        add(QStringLiteral("whole sentences and words"),
            readSourceFile(QStringLiteral("translations/sentences.txt")).split(QLatin1Char('\n')));
        for (const char* area : {"ui", "app/quorate", "core", "app/quoratectl"}) {
            for (const QString& path : sourcesBelow(QLatin1String(area))) {
                const SourceText source = readSource(path, readSourceFile(path));
                add(source.folder(), textsFor(source));
            }
        }
        for (const auto& each :
             procedure::loadProcedures().value_or(std::vector<procedure::Procedure>{})) {
            add(QStringLiteral("procedures"), textsOf(each));
        }
        for (const auto& [id, folder] : systems::definitionFolders(QStringLiteral(":/none"))) {
            const systems::DefinitionPtr definition = systems::readDefinition(folder).value();
            for (const systems::Setting& setting : definition->settings) {
                add(QStringLiteral("systems"), {setting.title});
            }
            for (const auto& each : systems::readProcedures(*definition)) {
                add(QStringLiteral("systems"), textsOf(each.value()));
            }
        }
        return found;
    }();
    return all;
}

std::set<QString> gapsOf(const QString& text)
{
    static const QRegularExpression gap(QStringLiteral("%[0-9n]|\\{[a-z-]*\\}"));
    std::set<QString> gaps;
    for (const auto& match : gap.globalMatch(text)) {
        gaps.insert(match.captured());
    }
    return gaps;
}

/// What is wanted, with the texts that there are.
Catalogue updated(const Catalogue& present)
{
    QHash<QString, QStringList> texts;
    for (const Message& message : present) {
        texts.insert(message.source, message.texts);
    }
    Catalogue all = wanted();
    for (Message& message : all) {
        message.texts = texts.value(message.source);
    }
    return all;
}

QStringList catalogueFiles()
{
    return QDir(test::sourcePath(QStringLiteral("translations")))
        .entryList({QStringLiteral("quorate_*.ts")}, QDir::Files);
}

TEST(Translations, HaveEveryText)
{
    ASSERT_GT(wanted().size(), 3000U);
    ASSERT_FALSE(catalogueFiles().isEmpty());
    for (const QString& name : catalogueFiles()) {
        const QString path = test::sourcePath(QStringLiteral("translations/") + name);
        const auto present =
            language::readCatalogue(readPlainFile(path, kFileMax).value_or(QByteArray()));
        ASSERT_TRUE(present.has_value()) << describe(present.error()).toStdString();
        const Catalogue all = updated(*present);
        if (qEnvironmentVariableIsSet("QUORATE_REWRITE")) {
            const QString code = name.section(QLatin1Char('_'), 1).section(QLatin1Char('.'), 0, 0);
            ASSERT_TRUE(savePlainFile(path, language::writeCatalogue(all, code)).has_value());
        } else {
            EXPECT_EQ(all.size(), present->size())
                << name.toStdString() << " has other texts than the sources: QUORATE_REWRITE=1";
        }
        for (const Message& message : all) {
            EXPECT_FALSE(message.texts.isEmpty())
                << name.toStdString() << " does not translate: " << message.source.toStdString();
            for (const QString& text : message.texts) {
                EXPECT_EQ(gapsOf(text), gapsOf(message.source)) << text.toStdString();
            }
        }
    }
}

TEST(Translations, TextsAreFoundInSources)
{
    const auto textsIn = [](const char* path, const char* code) {
        return textsFor(readSource(QLatin1String(path), QString::fromUtf8(code)));
    };
    const QStringList two{QStringLiteral("One \"%1\""), QStringLiteral("Two parts")};
    EXPECT_EQ(
        textsIn(
            "ui/cluster/A.cpp",
            "f(tr(\"One \\\"%1\\\"\")); // tr(\"no\")\n g(\"not this\", tr(\"Two \"\n\"parts\"));"),
        two);
    EXPECT_EQ(textsIn("core/run/A.cpp", "#include \"a b.h\"\nf(\"key\", \"The run ended\");"),
              QStringList{QStringLiteral("The run ended")});
    EXPECT_EQ(textsIn("core/store/A.cpp", "f(\"SELECT a FROM b\");"), QStringList());
}

} // namespace
} // namespace quorate::tidy
