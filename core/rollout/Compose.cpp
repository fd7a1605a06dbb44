// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/rollout/Compose.h"

#include "core/rollout/Waves.h"

#include <algorithm>
#include <array>
#include <tuple>

namespace quorate::rollout {
namespace {

constexpr std::array kWaveOrder{Environment::Practice, Environment::Test, Environment::Staging,
                                Environment::Production};

Environment waveOf(Environment environment)
{
    return environment == Environment::Untagged ? Environment::Production : environment;
}

bool isLeftOut(const Request& request, const Candidate& candidate)
{
    return std::ranges::count(request.leftOut, candidate.cluster) > 0;
}

bool isInChosenWave(const Request& request, const Candidate& candidate)
{
    return request.environments.empty()
           || std::ranges::count(request.environments, waveOf(candidate.environment), waveOf) > 0;
}

Text whyAbsent(const Request& request, const Candidate& candidate)
{
    if (isLeftOut(request, candidate)) {
        return Text::tr("It was left out");
    }
    if (candidate.environment == Environment::Practice && !request.isPractice()) {
        return Text::tr("A practice cluster takes part only in a rollout of its own");
    }
    if (!isInChosenWave(request, candidate)) {
        return Text::tr("Its environment was not chosen");
    }
    if (request.kind == Request::Kind::Upgrade && candidate.system != request.system) {
        return Text::tr("It does not run %1").arg(request.system);
    }
    return candidate.cannotTakePart;
}

/// Decides who works on which host.
class Arranger {
public:
    Arranger(const Request& request, const std::vector<Candidate>& candidates)
        : m_rollout{.request = request}
    {
        for (const Candidate& candidate : candidates) {
            m_sorted.push_back(&candidate);
        }
        std::ranges::stable_sort(m_sorted, {}, &Candidate::name);
    }

    Rollout arrange() &&
    {
        for (const Environment environment : kWaveOrder) {
            addWave(environment);
        }
        if (m_rollout.waves.empty()) {
            m_rollout.blockers.push_back(
                makeError(ErrorKind::Precondition, u"no-clusters"_s,
                          Text::tr("No cluster can take part in this rollout")));
        } else {
            m_rollout.waves.back().soak = {};
        }
        return std::move(m_rollout);
    }

private:
    using Candidates = std::vector<const Candidate*>;

    [[nodiscard]] Environment waveFor(const Candidate& candidate) const
    {
        if (candidate.environment != Environment::Practice || !takesPart(candidate)) {
            return waveOf(candidate.environment);
        }
        const Candidate* first = *std::ranges::find_if(
            m_sorted, [this](const Candidate* each) { return takesPart(*each); });
        return &candidate == first ? Environment::Test : Environment::Production;
    }

    [[nodiscard]] std::ptrdiff_t rankOf(const Candidate& candidate) const
    {
        return std::ranges::find(kWaveOrder, waveFor(candidate)) - kWaveOrder.begin();
    }

    void addWave(Environment environment)
    {
        const Request& request = m_rollout.request;
        Wave wave{.environment = environment,
                  .soak = request.soak,
                  .needsApproval =
                      std::ranges::count(request.pauseBefore, environment, waveOf) > 0};
        for (const Candidate* candidate : m_sorted) {
            if (waveFor(*candidate) == environment) {
                add(*candidate, wave);
            }
        }
        if (!wave.members.empty()) {
            m_rollout.waves.push_back(std::move(wave));
        }
    }

    void add(const Candidate& candidate, Wave& wave)
    {
        Text reason = whyAbsent(m_rollout.request, candidate);
        if (reason.isEmpty()) {
            reason = leaveOutHosts(candidate);
        }
        if (!reason.isEmpty()) {
            m_rollout.absent.push_back(
                {candidate.cluster, candidate.name, candidate.environment, reason});
            return;
        }
        wave.members.push_back(memberOf(candidate));
    }

    /// Tells of the hosts that nobody patches. If these are all, the result says so.
    Text leaveOutHosts(const Candidate& candidate)
    {
        QStringList nodes;
        QStringList keepers;
        for (const CandidateHost& host : candidate.hosts) {
            if (const Candidate* keeper = ownerOf(candidate, host); !takesPart(*keeper)) {
                nodes.append(host.node.value);
                keepers.append(keeper->name);
            }
        }
        if (nodes.isEmpty()) {
            return {};
        }
        keepers.removeDuplicates();
        if (nodes.size() == std::ssize(candidate.hosts)) {
            return Text::tr("Its hosts are shared with %1, which this rollout must not touch")
                .arg(Text::list(keepers));
        }
        m_rollout.warnings.push_back(
            {.id = u"hosts-left-out"_s,
             .text = Text::tr("%1: %2 are left out, because they are shared with %3",
                              "%1: %2 is left out, because it is shared with %3", nodes.size())
                         .arg(candidate.name, Text::list(nodes), Text::list(keepers)),
             .needsConsent = false});
        return {};
    }

    [[nodiscard]] Member memberOf(const Candidate& candidate) const
    {
        Member member{.cluster = candidate.cluster,
                      .name = candidate.name,
                      .environment = candidate.environment};
        QStringList owners;
        for (const CandidateHost& host : candidate.hosts) {
            member.hostKeys.append(host.key);
            member.keyOf[host.node] = host.key;
            member.releaseOf[host.node] = host.release;
            const Candidate* owner = ownerOf(candidate, host);
            if (owner == &candidate) {
                member.hosts.push_back(
                    {.node = host.node, .key = host.key, .release = host.release});
            } else if (takesPart(*owner) && !owners.contains(owner->name)) {
                owners.append(owner->name);
            }
        }
        for (const Candidate* other : m_sorted) {
            const auto isShared = [other](const Host& host) { return uses(*other, host.key); };
            if (other != &candidate && std::ranges::any_of(member.hosts, isShared)) {
                member.with.append(other->name);
                member.sharers.push_back(other->cluster);
            }
        }
        if (member.hosts.empty() && !owners.isEmpty()) {
            member.outcome = Text::tr("Its hosts go with %1").arg(Text::list(owners));
        }
        return member;
    }

    /// The cluster whose run patches the host, or the absent one that keeps it from being patched.
    [[nodiscard]] const Candidate* ownerOf(const Candidate& user, const CandidateHost& host) const
    {
        if (m_rollout.request.kind == Request::Kind::Upgrade) {
            return &user;
        }
        // A cluster of an environment that was not chosen yields to a later one. Otherwise a host
        // of test and production could be patched neither with the one nor with the other.
        const auto claim = [this](const Candidate* each) {
            const Request& request = m_rollout.request;
            const bool isPassedOver =
                each->environment == Environment::Practice || !isInChosenWave(request, *each);
            const bool keepsHosts =
                !takesPart(*each) && (isLeftOut(request, *each) || !isPassedOver);
            return std::tuple(keepsHosts, rankOf(*each), each->hosts.size());
        };
        return std::ranges::max(m_sorted | std::views::filter([&host](const Candidate* each) {
                                    return uses(*each, host.key);
                                }),
                                {}, claim);
    }

    [[nodiscard]] bool takesPart(const Candidate& candidate) const
    {
        return whyAbsent(m_rollout.request, candidate).isEmpty();
    }

    [[nodiscard]] static bool uses(const Candidate& candidate, const QString& key)
    {
        return std::ranges::count(candidate.hosts, key, &CandidateHost::key) > 0;
    }

    Rollout m_rollout;
    Candidates m_sorted;
};

std::vector<CandidateHost> hostsOf(const Member& member, const std::vector<Candidate>& candidates)
{
    const auto found = std::ranges::find(candidates, member.cluster, &Candidate::cluster);
    return found == candidates.end() ? std::vector<CandidateHost>() : found->hosts;
}

/// What the host will have once `wave` is done.
QMap<QString, QString> installedAfter(const Wave& wave, const CandidateHost& host)
{
    QMap<QString, QString> installed = host.installed;
    for (const Member& member : wave.members) {
        const auto planned = std::ranges::find(member.hosts, host.key, &Host::key);
        if (planned == member.hosts.end()) {
            continue;
        }
        for (const PackageUpdate& update : planned->updates) {
            if (update.state == PackageUpdate::State::Ready) {
                installed.insert(update.name, update.to);
            }
        }
    }
    installed.removeIf([](auto each) { return each.value() == u"-"; });
    return installed;
}

/// What other members install on its hosts is left to them, because they may yet be skipped.
std::set<QString> versionsRunBy(const Member& member, const Wave& wave,
                                const std::vector<Candidate>& candidates)
{
    std::set<QString> versions = detail::versionsOf(member);
    for (const CandidateHost& host : hostsOf(member, candidates)) {
        if (!member.to.isEmpty()) {
            versions.insert(detail::versionName({}, member.to, host.release));
        }
        const QMap<QString, QString> after = installedAfter(wave, host);
        for (const auto& [package, version] : after.asKeyValueRange()) {
            if (host.installed.value(package) == version) {
                versions.insert(detail::versionName(package, version, host.release));
            }
        }
    }
    return versions;
}

} // namespace

Rollout arrange(const Request& request, const std::vector<Candidate>& candidates)
{
    return Arranger(request, candidates).arrange();
}

QMap<QString, QString> versionsBefore(const Rollout& rollout, std::size_t wave,
                                      const QString& release,
                                      const std::vector<Candidate>& candidates)
{
    QMap<QString, QString> newest;
    const auto add = [&newest](const QMap<QString, QString>& installed) {
        for (const auto& [package, version] : installed.asKeyValueRange()) {
            // Each of them will have been run, so it does no harm where rpm would order them
            // differently.
            QString& kept = newest[package];
            if (kept.isEmpty()
                || std::is_lt(comparePackageVersions(PackageFormat::Deb, kept, version))) {
                kept = version;
            }
        }
    };
    for (const Wave& earlier : rollout.waves | std::views::take(wave)) {
        for (const Member& member : earlier.members) {
            for (const CandidateHost& host : hostsOf(member, candidates)) {
                if (host.release == release) {
                    add(installedAfter(earlier, host));
                }
            }
        }
    }
    return newest;
}

void addUntested(Rollout& rollout, const std::vector<Candidate>& candidates)
{
    std::set<QString> wantedLater;
    for (Wave& wave : rollout.waves | std::views::reverse) {
        for (Member& member : wave.members) {
            member.tests.clear();
            std::ranges::set_intersection(versionsRunBy(member, wave, candidates), wantedLater,
                                          std::back_inserter(member.tests));
        }
        for (const Member& member : wave.members) {
            wantedLater.merge(detail::versionsOf(member));
        }
    }
    if (const auto versions = detail::untestedVersions(rollout); !versions.empty()) {
        rollout.warnings.push_back({.id = kUntested, .text = detail::untestedText(versions)});
    }
}

} // namespace quorate::rollout
