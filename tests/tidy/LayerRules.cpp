// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/tidy/Tidy.h"

#include "core/domain/PlatformFacts.h"

#include <QRegularExpression>

namespace quorate::tidy {
namespace {

struct Layer {
    const char* folder;
    int rank;
};

/// A folder may include folders of a lower rank, and itself. Two folders of one
/// rank do not know each other. What is not listed may not exist: a new folder finds its place here
/// first.
constexpr Layer kLayers[] = {
    {"core/base", 0},        {"core/domain", 1},     {"core/language", 1}, {"core/quorum", 2},
    {"core/certificate", 2}, {"core/metering", 2},   {"core/product", 2},  {"core/package", 2},
    {"core/procedure", 3},   {"core/net", 3},        {"core/secret", 3},   {"core/ssh", 3},
    {"core/system", 4},      {"core/run", 5},        {"core/platform", 5}, {"core/simulate", 6},
    {"core/store", 6},       {"core/report", 6},     {"core/service", 7},  {"ui/common", 8},
    {"ui/connect", 9},       {"ui/cluster", 9},      {"ui/shell", 11},     {"app/sandbox", 12},
    {"app/helper", 12},      {"app/quoratectl", 12}, {"app/quorate", 12},  {"app/screenshots", 12},
};

constexpr int kPaneRank = 10; ///< of every other folder of ui

int rankOf(const QString& folder)
{
    for (const Layer& layer : kLayers) {
        if (folder == QLatin1String(layer.folder)) {
            return layer.rank;
        }
    }
    return folder.startsWith(QLatin1String("ui/")) ? kPaneRank : -1;
}

QString judge(const SourceText& source, const QString& included)
{
    const QString target = included.section(QLatin1Char('/'), 0, 1);
    if (target == source.folder() || source.area() == QStringLiteral("tests")) {
        return {};
    }
    if (target.startsWith(QStringLiteral("tests/"))) {
        return QStringLiteral("%1 includes %2: the program does not know its tests")
            .arg(source.folder(), included);
    }
    if (target.startsWith(QStringLiteral("ui/")) && source.area() == QStringLiteral("app")
        && source.folder() != QStringLiteral("app/quorate")
        && source.folder() != QStringLiteral("app/screenshots")) {
        return QStringLiteral("%1 includes %2: it is a program without a window")
            .arg(source.folder(), included);
    }
    const int own = rankOf(source.folder());
    const int other = rankOf(target);
    if (own >= 0 && other >= 0 && other < own) {
        return {};
    }
    return QStringLiteral("%1 includes %2: dependencies run app → ui → core/service → … → "
                          "core/base (tests/tidy/LayerRules.cpp)")
        .arg(source.folder(), included);
}

/// Only its own folder knows a platform by its name: all else asks PlatformFacts, its registration
/// or what it can do.
void checkPlatformNames(const SourceText& source, Findings& findings)
{
    if (source.area() == QStringLiteral("tests")) {
        return;
    }
    for (const QString& name : platformNames()) {
        if (source.path.startsWith(QStringLiteral("core/platform/%1/").arg(name))) {
            continue;
        }
        const auto add = [&](int line) {
            findings.push_back({source.path, line, QStringLiteral("platform-name"),
                                QStringLiteral("only core/platform/%1 may name this platform: ask "
                                               "factsOf, accessOf or Capabilities")
                                    .arg(name)});
        };
        if (source.path.contains(name, Qt::CaseInsensitive)) {
            add(0);
        }
        for (int at = 0; at < source.uncommented.size(); ++at) {
            if (source.uncommented.at(at).contains(name, Qt::CaseInsensitive)) {
                add(at + 1);
            }
        }
    }
}

} // namespace

Findings checkLayers(const SourceText& source)
{
    static const QRegularExpression own(QStringLiteral("^\\s*#\\s*include\\s+\"([^\"]+)\""));
    static const QRegularExpression widgets(QStringLiteral(
        "^\\s*#\\s*include\\s+<(Qt(Widgets|Gui|Charts|Svg|OpenGL|PrintSupport)(/[^>]*)?|"
        "Q(Widget|Application|GuiApplication|Dialog|MainWindow|Pixmap|Image|Painter|Color|Icon|"
        "Font|"
        "Palette|Action|Clipboard|Cursor|Screen|Window)[^>]*)>"));
    Findings findings;
    checkPlatformNames(source, findings);
    const bool windowless = source.area() == QStringLiteral("core")
                            || source.folder() == QStringLiteral("app/sandbox")
                            || source.folder() == QStringLiteral("app/quoratectl");
    if (source.area() != QStringLiteral("tests") && rankOf(source.folder()) < 0) {
        findings.push_back(
            {source.path, 0, QStringLiteral("layer"),
             QStringLiteral("%1 has no place in tests/tidy/LayerRules.cpp").arg(source.folder())});
    }
    for (int at = 0; at < source.uncommented.size(); ++at) {
        const QString& line = source.uncommented.at(at);
        if (const auto match = own.match(line); match.hasMatch()) {
            const QString included = match.captured(1);
            const bool fromRoot = included.contains(QLatin1Char('/'));
            const bool generated = included.endsWith(QStringLiteral(".moc"))
                                   || included.startsWith(QStringLiteral("ui_"));
            const QString verdict = fromRoot ? judge(source, included) : QString();
            if (!verdict.isEmpty()) {
                findings.push_back({source.path, at + 1, QStringLiteral("layer"), verdict});
            }
            if (!fromRoot && !generated) {
                findings.push_back({source.path, at + 1, QStringLiteral("include-root"),
                                    QStringLiteral("write \"%1\" from the root of the source tree")
                                        .arg(included)});
            }
        }
        if (windowless && widgets.match(line).hasMatch()) {
            findings.push_back({source.path, at + 1, QStringLiteral("no-widgets"),
                                QStringLiteral("Qt Widgets and Gui stay in ui/")});
        }
    }
    return findings;
}

} // namespace quorate::tidy
