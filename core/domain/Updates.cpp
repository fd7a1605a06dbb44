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

/// In the order of FixSeverity.
QStringList fixSeverityWords()
{
    return QStringLiteral(" low moderate important critical").split(u' ');
}

/// Amazon Linux says "medium", and Fedora's Bodhi "high" and "urgent".
FixSeverity fixSeverityFrom(const QString& word)
{
    const QString lower = word.toLower();
    const QStringList others = QStringLiteral(" low medium high urgent").split(u' ');
    return FixSeverity(
        std::max({fixSeverityWords().indexOf(lower), others.indexOf(lower), qsizetype(0)}));
}

std::optional<TimePoint> timeOnHost(const QString& seconds)
{
    const uint number = seconds.toUInt();
    return number > 0 ? std::optional(TimePoint(Seconds(number))) : std::nullopt;
}

/// `line` is "NAME VERSION [partly] [@SECONDS]".
void addInstalled(HostUpdates& host, const QString& line)
{
    const QStringList words = line.split(u' ');
    host.installed[words.first()] = words.value(1);
    if (words.value(2) == u"partly") {
        host.unfinished.append(words.first());
    } else if (const auto time = timeOnHost(words.value(2).mid(1))) {
        host.installedAt[words.first()] = *time;
    }
}

/// `fixes` are lines "PACKAGE VERSION ID SEVERITY", and `cves` lines "ID CVE…".
QMap<QString, Advisories> advisoriesFrom(QStringList fixes, const QStringList& cves)
{
    static const QRegularExpression fixForm(
        QStringLiteral(R"(^(\S+) (\S+) ([\w.:+-]{1,100})(?: (\S*))?$)"));
    static const QRegularExpression cveForm(QStringLiteral(R"(^CVE-\d{4}-\d{4,12}$)"));
    QHash<QString, QStringList> cvesById;
    for (const QString& line : cves) {
        cvesById[line.section(u' ', 0, 0)] += line.split(u' ').mid(1).filter(cveForm);
    }
    QMap<QString, Advisories> byPackage;
    fixes.removeDuplicates();
    for (const QString& line : std::as_const(fixes)) {
        if (const QRegularExpressionMatch match = fixForm.match(line); match.hasMatch()) {
            byPackage[match.captured(1)].push_back({match.captured(3), match.captured(2),
                                                    fixSeverityFrom(match.captured(4)),
                                                    cvesById.value(match.captured(3))});
        }
    }
    return byPackage;
}

/// `fault` is a line that shows that the list is incomplete; it may be empty.
void addUpdateFacts(HostUpdates& host, const QMap<QString, QString>& facts, const QString& fault)
{
    const auto fact = [&facts](const char* key) { return facts.value(QLatin1String(key)); };
    host.product = fact("product");
    host.os = fact("os");
    host.kernel = fact("kernel");
    host.needsRestart = !fact("restart").isEmpty();
    host.isFiltered = !fact("filtered").isEmpty();
    if (facts.contains(QStringLiteral("reboot"))) {
        host.rebootReason = fact("reboot");
    }
    host.indexedAt = timeOnHost(fact("indexed"));
    host.readAt = timeOnHost(fact("now"));
    host.bootedAt = timeOnHost(fact("booted"));
    host.format = fact("format") == u"rpm" ? PackageFormat::Rpm : PackageFormat::Deb;
    if (!fact("stale").isEmpty()) {
        host.problem =
            Text::tr("The package index could not be refreshed: %1").arg(hostOutput(fact("stale")));
    } else if (!fault.isEmpty()) {
        host.problem = Text::tr("The updates could not be listed: %1")
                           .arg(hostOutput(fault.left(kUpdateFactMax)));
    } else if (host.installed.isEmpty() && host.packages.empty()) {
        host.problem = Text::tr("The host listed no packages");
    }
}

} // namespace

QString toString(FixSeverity severity) { return fixSeverityWords().at(int(severity)); }

Advisories HostUpdates::advisoriesOf(const PackageUpdate& update) const
{
    Advisories some = update.isSecurity ? advisories.value(update.name) : Advisories();
    std::erase_if(some, [&](const Advisory& one) {
        return std::is_gt(comparePackageVersions(format, one.version, update.to))
               || (update.from != u"-"
                   && std::is_lteq(comparePackageVersions(format, one.version, update.from)));
    });
    return some;
}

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
    QStringList fixes;
    QStringList cves;
    const QMap<QString, QStringList*> lists{{QStringLiteral("advisory"), &fixes},
                                            {QStringLiteral("cve"), &cves},
                                            {QStringLiteral("unclassified"), &host.unclassified},
                                            {QStringLiteral("lifted"), &host.lifted},
                                            {QStringLiteral("behind"), &host.behind}};
    QMap<QString, QString> facts;
    QString fault = hasSucceeded ? QString() : output.trimmed().section(u'\n', -1);
    for (const QString& line : output.split(u'\n')) {
        const QString key = line.section(u'=', 0, 0);
        const QString value = line.mid(key.size() + 1);
        if (key == u"installed") {
            addInstalled(host, value);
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
    addUpdateFacts(host, facts, fault);
    host.advisories = advisoriesFrom(fixes, cves);
    for (const PackageUpdate& update : host.updates) {
        if (update.isSecurity) {
            host.unclassified.removeAll(update.name);
        }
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
