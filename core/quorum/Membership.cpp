// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Membership.h"

#include <algorithm>

namespace quorate::quorum {
namespace {

constexpr int kVotersMax = 7; ///< etcd's advice; more voters only cost

MemberMoment momentOf(const QString& when, int voters, int ready)
{
    MemberMoment moment{.when = when, .voters = voters, .ready = ready};
    moment.majority = majorityOf(voters);
    const QString rest = moment.margin() < 0    ? Text::tr("The cluster has stopped.")
                         : moment.margin() == 0 ? Text::tr("One failure stops the cluster.")
                         : moment.margin() == 1
                             ? Text::tr("One node may fail without stopping the cluster.")
                             : Text::tr("%1 nodes may fail without stopping the cluster.")
                                   .arg(moment.margin());
    moment.sentence = Text::tr("%1 of %2 voters ready, %3 needed. %4")
                          .arg(ready)
                          .arg(voters)
                          .arg(moment.majority)
                          .arg(rest);
    return moment;
}

/// Collects the check results in display order.
class Cautions {
public:
    explicit Cautions(std::vector<MemberCheck>& out)
        : m_out(out)
    {}
    void add(const QString& title, Verdict verdict, const QString& text)
    {
        m_out.push_back({title, verdict, text});
    }
    /// Adds Yes with `good` or No with `bad`, depending on `isGood`.
    void decide(const QString& title, bool isGood, const QString& good, const QString& bad)
    {
        add(title, isGood ? Verdict::Yes : Verdict::No, isGood ? good : bad);
    }

private:
    std::vector<MemberCheck>& m_out;
};

QString notReadyNames(const Assessment& assessment, const std::optional<NodeId>& leaving)
{
    QStringList names;
    for (const VoterVerdict& verdict : assessment.verdicts) {
        if (verdict.state != VoterState::Ready && verdict.node != leaving) {
            names.append(verdict.name.isEmpty() ? verdict.node.value : verdict.name);
        }
    }
    return names.join(QStringLiteral(", "));
}

void checkLeaving(Cautions cautions, const MemberMoment& after, const QString& name, bool isKnown,
                  bool isReady)
{
    cautions.decide(Text::tr("It is a member"), isKnown,
                    Text::tr("%1 is a voter").arg(name),
                    Text::tr("%1 is not a voter of this cluster").arg(name));
    cautions.decide(
        Text::tr("The majority stays"), after.voters > 0 && after.margin() >= 0,
        Text::tr("%1 of %2 would be ready, %3 needed")
            .arg(after.ready)
            .arg(after.voters)
            .arg(after.majority),
        Text::tr("Without %1 only %2 of %3 voters would be ready, and %4 are needed")
            .arg(name)
            .arg(after.ready)
            .arg(after.voters)
            .arg(after.majority));
    cautions.add(QStringLiteral("Data"), Verdict::Unknown,
                 isReady
                     ? Text::tr("What only %1 holds is lost, and it must be reset before it "
                                      "can be used again")
                           .arg(name)
                     : Text::tr("%1 must not come back as it is: reset it before it is "
                                      "switched on again")
                           .arg(name));
}

void checkNewcomer(Cautions cautions, const Candidate& newcomer, const QString& notReady)
{
    const QString name = newcomer.name.isEmpty() ? newcomer.id.value : newcomer.name;
    cautions.decide(Text::tr("All members are healthy"), notReady.isEmpty(),
                    Text::tr("Every member that stays is ready"),
                    Text::tr("Not ready: %1").arg(notReady));
    cautions.decide(Text::tr("The newcomer answers"), newcomer.ready,
                    Text::tr("%1 is ready").arg(name),
                    Text::tr("%1 is not ready").arg(name));
    if (newcomer.learns) {
        cautions.add(QStringLiteral("Data"), Verdict::Yes,
                     Text::tr("%1 is a learner: it gets the cluster's data, and votes once "
                                    "it has all of it")
                         .arg(name));
        return;
    }
    if (newcomer.sameProducts) {
        cautions.decide(Text::tr("Same products"), *newcomer.sameProducts,
                        Text::tr("%1 has the same products and version").arg(name),
                        Text::tr("%1 has other products or another version; install the same "
                                       "ones there first")
                            .arg(name));
    } else {
        cautions.add(
            Text::tr("Same products"), Verdict::Unknown,
            Text::tr("Nobody here can tell what %1 has; it must be the same").arg(name));
    }
    cautions.add(QStringLiteral("Data"), Verdict::Unknown,
                 Text::tr("%1 loses its own data and gets the cluster's").arg(name));
    cautions.add(
        QStringLiteral("Time"), Verdict::Yes,
        Text::tr("It votes after 5 to 15 minutes; until then it counts for nothing"));
}

} // namespace

QString MemberForecast::refusal() const
{
    QStringList texts;
    for (const MemberCheck& check : checks) {
        if (check.verdict == Verdict::No) {
            texts.append(check.text);
        }
    }
    return texts.join(QStringLiteral(". "));
}

MemberForecast forecastMembers(const ClusterSnapshot& snapshot, TimePoint now,
                               const std::optional<NodeId>& leaving,
                               const std::optional<Candidate>& newcomer, const Policy& policy)
{
    const Assessment assessment = assess(snapshot, now, policy);
    MemberForecast forecast;
    Cautions cautions(forecast.checks);
    int voters = assessment.voters;
    int ready = assessment.ready;
    forecast.moments.push_back(momentOf(QStringLiteral("now"), voters, ready));
    if (!assessment.proofMissing.isEmpty()) {
        cautions.add(
            Text::tr("Who votes"), Verdict::No,
            Text::tr("Nothing proves who votes: %1 is needed").arg(assessment.proofMissing));
    }
    if (leaving) {
        const VoterVerdict* verdict = assessment.verdictOf(*leaving);
        const bool isReady = verdict != nullptr && verdict->state == VoterState::Ready;
        const QString name =
            verdict == nullptr || verdict->name.isEmpty() ? leaving->value : verdict->name;
        voters -= verdict == nullptr ? 0 : 1;
        ready -= isReady ? 1 : 0;
        forecast.moments.push_back(
            momentOf(Text::tr("after %1 was removed").arg(name), voters, ready));
        checkLeaving(cautions, forecast.moments.back(), name, verdict != nullptr, isReady);
    }
    if (newcomer) {
        checkNewcomer(cautions, *newcomer, notReadyNames(assessment, leaving));
        forecast.moments.push_back(
            momentOf(Text::tr("after %1 has joined")
                         .arg(newcomer->name.isEmpty() ? newcomer->id.value : newcomer->name),
                     ++voters, ++ready));
    }
    const bool isOdd = voters % 2 == 1;
    cautions.add(
        Text::tr("Odd number"), isOdd ? Verdict::Yes : Verdict::Unknown,
        isOdd
            ? Text::tr("%1 voters at the end").arg(voters)
            : Text::tr(
                  "%1 voters at the end are no safer than %2: add or remove another one afterwards")
                  .arg(voters)
                  .arg(voters - 1));
    if (voters > kVotersMax) {
        cautions.add(QStringLiteral("Size"), Verdict::No,
                     Text::tr("More than %1 voters only cost time").arg(kVotersMax));
    }
    return forecast;
}

} // namespace quorate::quorum
