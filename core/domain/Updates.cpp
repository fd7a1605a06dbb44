// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Updates.h"

#include "core/base/HostOutput.h"

#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>

namespace quorate {
namespace {

constexpr qsizetype kUpdateFactMax = 400; ///< characters

/// In the order of PackageUpdate::State.
QStringList updateStateWords() { return QStringLiteral("ready held blocked").split(u' '); }

/// `line` is "ID deb|rpm NAME INSTALLED OFFERED…", or "ID - REASON".
HostPackage hostPackageFrom(const QString& line)
{
    const QStringList words = line.split(u' ', Qt::SkipEmptyParts);
    HostPackage found{.component = {.id = words.value(0)}};
    if (words.value(1) == u"-" || !isPackageVersion(words.value(3))) {
        found.problem = hostOutput(line.section(u' ', 2).left(kUpdateFactMax));
        return found;
    }
    found.format = words.at(1) == u"rpm" ? PackageFormat::Rpm : PackageFormat::Deb;
    found.name = words.at(2);
    found.installed = words.at(3);
    std::ranges::copy_if(words.mid(4), std::back_inserter(found.offered), isPackageVersion);
    return found;
}

} // namespace

PackageUpdates HostUpdates::withState(PackageUpdate::State state) const
{
    PackageUpdates some = updates;
    std::erase_if(some, [state](const PackageUpdate& update) { return update.state != state; });
    return some;
}

HostUpdates parseHostUpdates(const NodeId& node, const QString& output, bool hasSucceeded)
{
    HostUpdates host{.node = node};
    const QStringList states = updateStateWords();
    const QMap<QString, QStringList*> lists{{QStringLiteral("unclassified"), &host.unclassified},
                                            {QStringLiteral("lifted"), &host.lifted},
                                            {QStringLiteral("behind"), &host.behind}};
    QMap<QString, QString> facts;
    QString fault = hasSucceeded ? QString() : output.trimmed().section(u'\n', -1);
    for (const QString& line : output.split(u'\n')) {
        const QString key = line.section(u'=', 0, 0);
        const QString value = line.mid(key.size() + 1);
        if (key == u"installed") {
            host.installed[value.section(u' ', 0, 0)] = value.section(u' ', 1, 1);
        } else if (key == u"component") {
            host.packages.push_back(hostPackageFrom(value));
        } else if (key == u"tie" && !host.packages.empty()) {
            host.packages.back().ties.append(value.left(kUpdateFactMax));
        } else if (key == u"passed" && !host.packages.empty()) {
            host.packages.back().passedOver[value.section(u' ', 0, 0)] = value.section(u' ', 1, 1);
        } else if (key == u"series" && !host.packages.empty() && isPackageVersion(value)) {
            host.packages.back().newerSeries.append(value);
        } else if (key == u"cause") {
            host.causes[value.section(u' ', 0, 0)] = value.section(u' ', 1).left(kUpdateFactMax);
        } else if (lists.contains(key)) {
            lists.value(key)->append(value.left(kUpdateFactMax));
        } else if (!states.contains(key)) {
            facts[key] = value.left(kUpdateFactMax);
        } else if (const PackageUpdates one = parseUpdateLines(value); !one.empty()) {
            host.updates.emplace_back(one.front()).state =
                PackageUpdate::State(states.indexOf(key));
        } else {
            fault = line;
        }
    }
    const auto fact = [&facts](const char* key) { return facts.value(QLatin1String(key)); };
    host.product = fact("product");
    host.os = fact("os");
    host.kernel = fact("kernel");
    host.needsRestart = !fact("restart").isEmpty();
    host.isFiltered = !fact("filtered").isEmpty();
    if (facts.contains(QStringLiteral("reboot"))) {
        host.rebootReason = fact("reboot");
    }
    if (const uint seconds = fact("indexed").toUInt(); seconds > 0) {
        host.indexedAt = TimePoint(Seconds(seconds));
    }
    if (!fact("stale").isEmpty()) {
        host.problem =
            Text::tr("The package index could not be refreshed: %1").arg(hostOutput(fact("stale")));
    } else if (!fault.isEmpty()) {
        host.problem = Text::tr("The updates could not be listed: %1")
                           .arg(hostOutput(fault.left(kUpdateFactMax)));
    } else if (host.installed.isEmpty() && host.packages.empty()) {
        host.problem = Text::tr("The host listed no packages");
    }
    return host;
}

QString updateLines(const PackageUpdates& updates)
{
    QStringList lines;
    for (const PackageUpdate& update : updates) {
        lines.append(QStringList{update.name, update.from, update.to}.join(u' ')
                     + QLatin1String(update.isSecurity ? " security" : ""));
    }
    return lines.join(u'\n');
}

PackageUpdates parseUpdateLines(const QString& text, const QString& prefix)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(\w[\w.+:-]*) ([\w.+:~^-]+) ([\w.+:~^-]+)( security)?$)"));
    PackageUpdates updates;
    for (const QString& line : text.split(u'\n')) {
        const QRegularExpressionMatch match = form.match(line.mid(prefix.size()));
        if (line.startsWith(prefix) && match.hasMatch()) {
            updates.push_back(
                {match.captured(1), match.captured(2), match.captured(3), match.hasCaptured(4)});
        }
    }
    return updates;
}

std::vector<SharedUpdate> sharedUpdates(const UpdatesByNode& updates)
{
    std::map<std::tuple<bool, QString, PackageUpdate::State>, SharedUpdate> sorted;
    for (const auto& [node, own] : updates) {
        for (const PackageUpdate& update : own) {
            SharedUpdate& shared =
                sorted[{!update.isSecurity, updateLines({update}), update.state}];
            shared.update = update;
            shared.nodes.append(node.value);
        }
    }
    std::vector<SharedUpdate> all;
    std::ranges::transform(sorted, std::back_inserter(all),
                           [](const auto& entry) { return entry.second; });
    return all;
}

Text kindText(const PackageUpdate& update)
{
    switch (update.state) {
    case PackageUpdate::State::Held:
        return update.isSecurity ? Text::tr("Security, held back") : Text::tr("Held back");
    case PackageUpdate::State::Blocked:
        return update.isSecurity ? Text::tr("Security, not installable")
                                 : Text::tr("Not installable");
    case PackageUpdate::State::Ready: break;
    }
    return update.isSecurity ? Text::tr("Security") : Text();
}

QJsonArray updatesJson(const UpdatesByNode& updates)
{
    const auto version = [](const QString& text) {
        return text == u"-" ? QJsonValue() : QJsonValue(text);
    };
    QJsonArray list;
    for (const auto& [update, nodes] : sharedUpdates(updates)) {
        QJsonObject entry{{QStringLiteral("package"), update.name},
                          {QStringLiteral("from"), version(update.from)},
                          {QStringLiteral("to"), version(update.to)},
                          {QStringLiteral("security"), update.isSecurity},
                          {QStringLiteral("nodes"), QJsonArray::fromStringList(nodes)}};
        if (update.state != PackageUpdate::State::Ready) {
            entry[updateStateWords().at(int(update.state))] = true;
        }
        list.append(entry);
    }
    return list;
}

} // namespace quorate
