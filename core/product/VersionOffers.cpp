// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/VersionOffers.h"

#include "core/base/VisibleText.h"

#include <algorithm>

namespace quorate::product {
namespace {

using PackagesByHost = std::map<QString, HostPackage>;

bool isOlderPackage(PackageFormat format, const QString& left, const QString& right)
{
    return std::is_lt(comparePackageVersions(format, left, right));
}

void sortVersions(QStringList& versions, PackageFormat format)
{
    versions.removeDuplicates();
    std::ranges::sort(versions, std::bind_front(isOlderPackage, format));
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
        if (!offer.lacking.contains(version)) {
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

Error notAvailable(const VersionOffer& offer, const Text& why)
{
    return makeError(
        ErrorKind::Precondition, QStringLiteral("version-not-available"), why,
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
    for (const auto& [version, nodes] : offer.lacking) {
        if (!bestMatch({version}, prefix).isEmpty()) {
            return fail(notInRepository(offer, prefix, nodes,
                                        Text::tr("The repositories of %1 do not offer %2 %3")
                                            .arg(Text::list(nodes), offer.package, version)));
        }
    }
    if (wanted == kLatest || !bestMatch({newest}, prefix).isEmpty()) {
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
