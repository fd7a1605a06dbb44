// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/VersionOffers.h"

#include "core/base/VisibleText.h"
#include "core/domain/ClusterSize.h"

#include <algorithm>

namespace quorate::product {
namespace {

using PackagesByHost = std::map<QString, HostPackage>;

constexpr QLatin1String kPreRelease("pre-release"); // resources/standard/versions-offered.sh
constexpr qsizetype kPassedNamedMax = 3;            ///< the newest for each reason

bool isOlderPackage(PackageFormat format, const QString& left, const QString& right)
{
    return std::is_lt(comparePackageVersions(format, left, right));
}

void sortVersions(QStringList& versions, PackageFormat format)
{
    versions.removeDuplicates();
    std::ranges::sort(versions, std::bind_front(isOlderPackage, format));
}

/// One host's reason is enough, because all hosts get the same version.
std::optional<PassedVersion> passedOn(const PackagesByHost& hosts, const QString& version)
{
    std::optional<PassedVersion> passed;
    for (const auto& [node, own] : hosts) {
        const QString reason = own.passedOver.value(version);
        if (!reason.isEmpty() && !passed) {
            passed = PassedVersion{version, reason};
        }
        if (passed && passed->reason == reason) {
            passed->nodes.append(node);
        }
    }
    return passed;
}

void fillOffer(VersionOffer& offer, const PackagesByHost& hosts)
{
    QStringList all;
    for (const auto& [node, own] : hosts) {
        if (!own.problem.isEmpty() || own.installed.isEmpty()) {
            offer.problem = Text::layout("%1: %2").arg(node, own.problem);
        }
        if (!own.installed.isEmpty()) {
            offer.ties[node] = own.ties;
            offer.package = own.name;
            offer.format = own.format;
            offer.installed.append(own.installed);
            all << own.offered << own.installed;
        }
    }
    offer.newerSeries = hosts.begin()->second.newerSeries;
    for (const auto& [node, own] : hosts) {
        offer.newerSeries.removeIf(
            [&there = own.newerSeries](const QString& one) { return !there.contains(one); });
    }
    sortVersions(offer.newerSeries, offer.format);
    sortVersions(offer.installed, offer.format);
    sortVersions(all, offer.format);
    for (const QString& version : offer.problem.isEmpty() ? all : QStringList()) {
        if (isOlderPackage(offer.format, version, offer.installed.last())
            || version == offer.installed.first()) {
            continue;
        }
        for (const auto& [node, own] : hosts) {
            if (own.installed != version && !own.offered.contains(version)) {
                offer.lacking[version].append(node);
            }
        }
        if (const auto passed = passedOn(hosts, version)) {
            offer.passedOver.push_back(*passed);
        } else if (!offer.lacking.contains(version)) {
            offer.available.append(version);
        }
    }
}

QString installedSeries(const VersionOffer& offer)
{
    return seriesOf(offer.installed.value(offer.installed.size() - 1),
                    offer.component.seriesNumbers);
}

/// The exact version, or else the newest that starts with it. A version that names a revision
/// stands only for itself.
QString bestMatch(const QStringList& versions, const QString& wanted)
{
    const auto found =
        std::find_if(versions.rbegin(), versions.rend(), [&wanted](const QString& version) {
            return wanted.contains(u'-') ? wanted == version || wanted == withoutEpoch(version)
                                         : startsWithVersion(version, wanted);
        });
    return found == versions.rend() ? QString() : *found;
}

/// The version that `wanted` asks for although it is passed over; may be empty. A series does not
/// ask for one while it is installed, and a number alone never asks for a pre-release.
QString passedMatch(const VersionOffer& offer, const QString& wanted)
{
    constexpr int kAllNumbers = 0;
    const QString number = seriesOf(wanted, kAllNumbers);
    const bool isInstalled = !bestMatch({offer.installed.last()}, wanted).isEmpty();
    QStringList versions;
    for (const PassedVersion& passed : offer.passedOver) {
        const bool isNamed = !isInstalled || seriesOf(passed.version, kAllNumbers) == number;
        if (isNamed && (passed.reason != kPreRelease || withoutEpoch(wanted) != number)) {
            versions.append(passed.version);
        }
    }
    return bestMatch(versions, wanted);
}

Error notAvailable(const VersionOffer& offer, const Text& why)
{
    const Text passed = offer.passedOverText();
    return makeError(
        ErrorKind::Precondition, QStringLiteral("version-not-available"),
        passed.isEmpty() ? why : Text::sentences({why, passed}),
        offer.available.isEmpty()
            ? Text::tr("No version above %1 is available on all hosts. Check their repositories")
                  .arg(offer.installed.first())
            : Text::tr("Choose one of these: %1").arg(offer.available.join(QStringLiteral(", "))));
}

/// Some products have a repository for each series. Empty `nodes` stands for all.
Error notInRepository(const VersionOffer& offer, const QString& wanted, const QStringList& nodes,
                      const Text& why)
{
    std::map<QString, QStringList> hostsByLine;
    for (const auto& [node, lines] : offer.ties) {
        for (const QString& line :
             nodes.isEmpty() || nodes.contains(node) ? lines : QStringList()) {
            hostsByLine[line].append(node);
        }
    }
    TextList places;
    for (const auto& [line, hosts] : hostsByLine) {
        places.append(Text::tr("line %1 of %2 on %3")
                          .arg(visibleText(line.section(u':', -1)),
                               visibleText(line.section(u':', 0, -2)), Text::list(hosts)));
    }
    constexpr int kTiedNumbers = 2; // as the hosts look for them in their sources
    const QString from = seriesOf(offer.installed.first(), kTiedNumbers);
    const QString to = seriesOf(wanted, kTiedNumbers);
    Error error = notAvailable(offer, why);
    if (!places.isEmpty() && from != to && bestMatch(offer.available, to).isEmpty()) {
        error.cure =
            Text::tr("Each series has its own repository. Change %1 to %2 in %3, then try again")
                .arg(from, to, Text::join(places, "; "));
    }
    return error;
}

} // namespace

Text PassedVersion::why() const
{
    if (reason == kPreRelease) {
        return Text::tr("it is a pre-release");
    }
    if (reason == u"pin") {
        return Text::tr("a pin on %1 keeps it out").arg(nodeList(nodes));
    }
    if (reason == u"vendor") {
        return Text::tr("it would change the package's vendor on %1").arg(nodeList(nodes));
    }
    return Text::tr("its repository has a lower priority on %1").arg(nodeList(nodes));
}

const PassedVersion* VersionOffer::passed(const QString& version) const
{
    const auto found = std::ranges::find(passedOver, version, &PassedVersion::version);
    return found == passedOver.end() ? nullptr : &*found;
}

Text VersionOffer::passedOverText(const QString& above) const
{
    TextList parts;
    QStringList reasons;
    const std::vector<PassedVersion> newestFirst(passedOver.rbegin(), passedOver.rend());
    for (const PassedVersion& one : newestFirst) {
        const bool isAbove = above.isEmpty() || isOlderPackage(format, above, one.version);
        if (isAbove && reasons.count(one.reason) < kPassedNamedMax) {
            reasons.append(one.reason);
            parts.append(
                Text::tr("%1 %2 is passed over, because %3").arg(package, one.version, one.why()));
        }
    }
    if (parts.isEmpty()) {
        return {};
    }
    parts.append(Text::tr("To install such a version, ask for it by its number"));
    return Text::sentences(parts);
}

QString VersionOffer::latest() const { return bestMatch(available, installedSeries(*this)); }

QString VersionOffer::beyondSeries() const
{
    return available.isEmpty() || available.last() == latest() ? QString() : available.last();
}

Text VersionOffer::sentence() const
{
    QStringList versions{latest(), beyondSeries()};
    versions.removeAll(QString());
    return versions.isEmpty()
               ? Text()
               : Text::tr("%1 %2 are available", "%1 %2 is available", versions.size())
                     .arg(component.title.isEmpty() ? Text(package) : component.title,
                          Text::list(versions));
}

std::vector<VersionOffer> versionOffers(const UpdateSurvey& hosts)
{
    std::vector<VersionOffer> offers;
    std::map<QString, PackagesByHost> packages;
    for (const HostUpdates& host : hosts) {
        for (const HostPackage& own : host.packages) {
            if (!packages.contains(own.component.id)) {
                offers.push_back({own.component});
            }
            packages[own.component.id][host.node.value] = own;
        }
    }
    for (VersionOffer& offer : offers) {
        fillOffer(offer, packages[offer.component.id]);
    }
    return offers;
}

Result<QString> chooseVersion(const VersionOffer& offer, const QString& wanted)
{
    if (!offer.problem.isEmpty()) {
        return fail(ErrorKind::Precondition, QStringLiteral("updates-unknown"), offer.problem,
                    Text::tr("Correct this, or upgrade from a package file"));
    }
    const QString series = installedSeries(offer);
    const QString prefix = wanted == kLatest ? series : wanted.mid(wanted.startsWith(u'v') ? 1 : 0);
    const QString& newest = offer.installed.last();
    if (!isPackageVersion(prefix)) {
        return fail(notAvailable(offer, Text::tr("\"%1\" is not a valid version").arg(wanted)));
    }
    if (!offer.component.otherSeries.isEmpty()
        && seriesOf(prefix, offer.component.seriesNumbers) != series) {
        return fail(ErrorKind::Precondition, QStringLiteral("other-series"),
                    offer.component.otherSeries);
    }
    if (QString found = bestMatch(offer.available, prefix); !found.isEmpty()) {
        return found;
    }
    QString asked = wanted == kLatest ? QString() : passedMatch(offer, prefix);
    if (!asked.isEmpty() && !offer.lacking.contains(asked)) {
        return asked;
    }
    for (const auto& [version, nodes] : offer.lacking) {
        const bool counts = version == asked || offer.passed(version) == nullptr;
        if (counts && !bestMatch({version}, prefix).isEmpty()) {
            return fail(notInRepository(offer, prefix, nodes,
                                        Text::tr("The repositories of %1 do not offer %2 %3")
                                            .arg(nodeList(nodes), offer.package, version)));
        }
    }
    if (wanted == kLatest || !bestMatch({newest}, prefix).isEmpty()) {
        if (offer.passed(newest) != nullptr) {
            return fail(notAvailable(
                offer, Text::tr("Only some hosts have %1 %2").arg(offer.package, newest)));
        }
        return newest;
    }
    if (isOlderPackage(offer.format, withoutEpoch(prefix), withoutEpoch(newest))) {
        return fail(
            ErrorKind::Precondition, QStringLiteral("package-not-newer"),
            Text::tr("%1 is older than the installed version, %2").arg(wanted, newest),
            Text::tr(
                "Choose a newer package. To go back, roll back the run that upgraded the cluster"));
    }
    return fail(
        notInRepository(offer, prefix, {},
                        Text::tr("No host's repositories offer %1 %2").arg(offer.package, wanted)));
}

} // namespace quorate::product
