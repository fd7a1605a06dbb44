// SPDX-License-Identifier: GPL-3.0-or-later
// Every text that people read is in every language of translations/. After a change of texts:
//     QUORATE_REWRITE=1 build/dev/tests/tidy_translations
// runs lupdate on the files, which adds new texts as unfinished and removes those that are gone.
#include "core/base/PlainFile.h"
#include "tests/support/Languages.h"
#include "tests/support/Test.h"
#include "tests/tidy/Texts.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/procedure/load/Loader.h"
#include "core/system/Folders.h"

#include <QDir>
#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <set>

namespace quorate::tidy {
namespace {

const QStringList kTranslatedAreas{QStringLiteral("core"), QStringLiteral("ui"),
                                   QStringLiteral("app/quorate"), QStringLiteral("app/quoratectl")};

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

void addBlock(const procedure::Block& block, TextList& texts)
{
    for (const procedure::StepTemplate& step : block.steps) {
        texts << step.title << step.phase << step.guide.lookFor;
        if (const auto* manual = step.act ? std::get_if<act::Manual>(&*step.act) : nullptr) {
            texts << manual->instructions << manual->question;
        }
    }
    for (const procedure::Block& inner : block.blocks) {
        addBlock(inner, texts);
    }
}

TextList textsOf(const procedure::Procedure& each)
{
    TextList texts{each.title, each.userImpact, each.undo, each.requirements.reason,
                   each.noReturn.text};
    for (const auto& path : each.paths) {
        texts << path.notice;
    }
    for (const auto& parameter : each.parameters) {
        texts << parameter.title;
    }
    for (const auto& obligation : each.obligations) {
        texts << obligation.title << obligation.ifConnectionLost;
    }
    for (const auto& value : each.values) {
        texts << value.title;
    }
    for (const auto& check : each.checks) {
        texts << check.title << check.cure;
    }
    for (const procedure::Block& block : each.blocks) {
        addBlock(block, texts);
    }
    return texts;
}

/// Also finds the texts that no shipped procedure uses.
void addProse(const procedure::yaml::Node& node, TextList& texts)
{
    static const QStringList keys =
        test::text("title label phase cure impact undo text").split(u' ');
    for (const procedure::yaml::Entry& entry : node.entries) {
        if (keys.contains(entry.key)) {
            texts << Text::fromData(entry.value.text.trimmed());
        }
        addProse(entry.value, texts);
    }
    for (const procedure::yaml::Node& item : node.items) {
        addProse(item, texts);
    }
}

/// The texts of the shipped procedures and system definitions, as a source that lupdate can read.
QByteArray dataTexts()
{
    TextList texts;
    const auto shipped = procedure::loadProcedures();
    for (const auto& each : shipped.value()) {
        texts += textsOf(each);
    }
    for (const QFileInfo& file :
         QDir(test::text(":/quorate/standard")).entryInfoList({test::text("*.yaml")})) {
        const auto bytes = readPlainFile(file.filePath(), procedure::yaml::Limits{}.bytesMax);
        addProse(procedure::yaml::parse(bytes.value(), {}, {}).value(), texts);
    }
    for (const auto& [id, folder] : systems::definitionFolders(QStringLiteral(":/none"))) {
        const systems::DefinitionPtr definition = systems::readDefinition(folder).value();
        texts += definition->certificateSteps;
        const QRegularExpression figure(
            test::text(R"re((?|\{title: "([^"]+)", value:|\{serving: "([^"]+)"))re"));
        for (const auto& match : figure.globalMatch(definition->jq)) {
            texts << Text::fromData(match.captured(1));
        }
        for (const AvailabilityRule& rule : definition->rules) {
            texts << Text::fromData(rule.role);
        }
        for (const systems::TaskSpec& task : definition->tasks) {
            texts << task.steps << task.warning << task.elsewhere;
        }
        for (const procedure::yaml::Entry& section : definition->source.entries) {
            addProse(section.value, texts);
        }
        for (const systems::Setting& setting : definition->settings) {
            texts << setting.title;
        }
        for (const auto& each : systems::readProcedures(*definition)) {
            texts += textsOf(each.value());
        }
    }
    QByteArray code;
    for (const Text& text : texts) {
        QByteArray source = text.toJson()[u"text"].toString().toUtf8();
        source.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
        code +=
            source.isEmpty() ? QByteArray() : "QT_TRANSLATE_NOOP(\"Text\", \"" + source + "\");\n";
    }
    return code;
}

void runLupdate(const QString& ts, const QString& dataFile)
{
    QProcess lupdate;
    lupdate.setWorkingDirectory(test::sourcePath(QString()));
    const QStringList options =
        test::text("-silent -no-obsolete -locations none -I . -tr-function-alias "
                   "Q_DECLARE_TR_FUNCTIONS+=QUORATE_TR_CONTEXT")
            .split(u' ');
    lupdate.start(test::text(QUORATE_LUPDATE),
                  options + kTranslatedAreas + QStringList{dataFile, test::text("-ts"), ts});
    ASSERT_TRUE(lupdate.waitForFinished());
    ASSERT_EQ(lupdate.exitCode(), 0) << lupdate.readAllStandardError().toStdString();
}

std::set<QString> placeholdersOf(const QString& text)
{
    static const QRegularExpression placeholder(QStringLiteral("%[0-9]|\\{[a-z-]*\\}"));
    std::set<QString> found;
    for (const auto& match : placeholder.globalMatch(text)) {
        found.insert(match.captured());
    }
    return found;
}

void expectComplete(const test::Catalogue& catalogue)
{
    EXPECT_GT(catalogue.size(), 3000U);
    for (const test::Translation& each : catalogue) {
        const std::string source = each.source.toStdString();
        EXPECT_FALSE(each.texts.isEmpty() || each.texts.contains(QString()))
            << "not translated: " << source;
        EXPECT_TRUE(!each.source.contains(u"%n") || !each.singular.isEmpty())
            << "no English singular: " << source;
        for (const QString& text : each.texts) {
            EXPECT_EQ(placeholdersOf(text), placeholdersOf(each.source)) << text.toStdString();
        }
    }
}

TEST(Translations, HaveEveryText)
{
    const QTemporaryDir temp;
    const QString dataFile = temp.filePath(QStringLiteral("data.cpp"));
    ASSERT_TRUE(saveFile(dataFile, dataTexts()).has_value());
    const QDir folder(test::sourcePath(QStringLiteral("translations")));
    const QStringList names = folder.entryList({QStringLiteral("quorate_*.ts")}, QDir::Files);
    ASSERT_FALSE(names.isEmpty());
    for (const QString& name : names) {
        if (qEnvironmentVariableIsSet("QUORATE_REWRITE")) {
            runLupdate(folder.filePath(name), dataFile);
        }
        ASSERT_TRUE(QFile::copy(folder.filePath(name), temp.filePath(name)));
        runLupdate(temp.filePath(name), dataFile);
        const test::Catalogue updated = test::readCatalogue(test::textOfFile(temp.filePath(name)));
        EXPECT_EQ(updated.size(),
                  test::readCatalogue(test::textOfFile(folder.filePath(name))).size())
            << name.toStdString() << " is out of date: run this test with QUORATE_REWRITE=1";
        expectComplete(updated);
    }
}

TEST(Translations, NoSentenceBypassesThem)
{
    for (const QString& area : kTranslatedAreas) {
        for (const QString& path : sourcesBelow(area)) {
            EXPECT_EQ(untranslatedIn(readSource(path, test::textOfSource(path))), QStringList())
                << path.toStdString();
        }
    }
}

TEST(Translations, ABareSentenceIsFound)
{
    const auto textsIn = [](const char* path, const char* code) {
        return untranslatedIn(readSource(QLatin1String(path), QString::fromUtf8(code)));
    };
    EXPECT_EQ(textsIn("ui/cluster/A.cpp",
                      "f(tr(\"One text\")); // \"a comment\"\n g(\"Two \"\n\"parts\");"),
              QStringList{QStringLiteral("Two parts")});
    EXPECT_EQ(textsIn("core/run/A.cpp", "#include \"a b.h\"\nf(\"key\", Text::tr(\"%n runs\", \"%n "
                                        "run\", 1), \"The run ended\");"),
              QStringList{QStringLiteral("The run ended")});
    EXPECT_EQ(textsIn("core/store/A.cpp", "f(\"SELECT a FROM b\");"), QStringList());
}

} // namespace
} // namespace quorate::tidy
