// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/Journal.h"

#include "core/procedure/plan/Planner.h"
#include "core/run/Replay.h"

#include <QJsonDocument>

#include <openssl/evp.h>

namespace quorate::run {
namespace {

constexpr qsizetype kHashBytes = 32; // SHA-256
constexpr qsizetype kHashShown = 12; ///< hash digits in messages; enough to tell plans apart

Error broken(qint64 sequence, const Text& what)
{
    return makeError(ErrorKind::Storage, QStringLiteral("journal-broken"),
                     Text::tr("The journal is damaged or was modified: %1").arg(what.arg(sequence)),
                     Text::tr("Do not resume this run. Inspect the nodes and create a new plan"));
}

/// Old journals do not name their plan.
Result<void> checkPlan(const procedure::Plan& plan, const RunEvent& happened)
{
    const auto* started = std::get_if<event::Started>(&happened.body);
    if (started == nullptr || started->planHash.isEmpty()) {
        return {};
    }
    const QString here = procedure::planHash(plan);
    if (started->planHash == here) {
        return {};
    }
    return fail(ErrorKind::Storage, QStringLiteral("journal-of-another-plan"),
                Text::tr("The run was started with plan %1, but its saved plan is %2")
                    .arg(started->planHash.left(kHashShown), here.left(kHashShown)),
                Text::tr("Do not resume this run. Inspect the nodes and create a new plan"));
}

/// The state after applying the recorded events.
Result<RunState> fold(const procedure::Plan& plan, const RunId& id,
                      const std::vector<JournalRecord>& records)
{
    RunState state = initialState(plan, id);
    for (const JournalRecord& record : records) {
        if (record.kind != QLatin1String("event")) {
            continue;
        }
        Result<RunEvent> happened = eventFromJson(record.payload);
        if (!happened) {
            return fail(std::move(happened).error().withContext(
                Text::tr("journal record %1").arg(record.sequence)));
        }
        if (Result<void> same = checkPlan(plan, *happened); !same) {
            return fail(std::move(same).error());
        }
        Transition transition = step(plan, std::move(state), *happened);
        state = std::move(transition.state);
        if (!transition.accepted) {
            return fail(
                broken(record.sequence, Text::tr("record %1 does not belong to this plan")));
        }
    }
    return state;
}

} // namespace

QByteArray hashOf(const JournalRecord& record)
{
    // Fields are length-prefixed, so moving text from one field to the next changes the hash. Qt
    // sorts an object's keys, so compact JSON is canonical.
    QByteArray fields;
    const auto add = [&fields](const QByteArray& field) {
        fields.append(QByteArray::number(field.size())).append(':').append(field);
    };
    add(QByteArray::number(record.sequence));
    add(toIso(record.at).toUtf8());
    add(record.kind.toUtf8());
    add(QJsonDocument(record.payload).toJson(QJsonDocument::Compact));
    add(record.previousHash);
    QByteArray hash(kHashBytes, '\0'); // OpenSSL's is several times as fast as Qt's
    static const EVP_MD* const sha256 = EVP_MD_fetch(nullptr, "SHA256", nullptr);
    EVP_Digest(fields.constData(), std::size_t(fields.size()),
               reinterpret_cast<unsigned char*>(hash.data()), nullptr, sha256, nullptr);
    return hash;
}

Result<void> verifyChain(const std::vector<JournalRecord>& records)
{
    QByteArray previous(kHashBytes, '\0');
    qint64 expected = 1;
    for (const JournalRecord& record : records) {
        if (record.sequence != expected) {
            return fail(broken(expected, Text::tr("record %1 is missing")));
        }
        if (record.previousHash != previous) {
            return fail(
                broken(expected, Text::tr("record %1 does not follow the previous record")));
        }
        if (record.hash != hashOf(record)) {
            return fail(broken(expected, Text::tr("record %1 was changed")));
        }
        previous = record.hash;
        ++expected;
    }
    return {};
}

std::vector<JournalRecord> recordsFor(const JournalRecord* last, const RunEvent& happened,
                                      const std::vector<Effect>& effects)
{
    std::vector<JournalRecord> records;
    qint64 sequence = last != nullptr ? last->sequence : 0;
    QByteArray previous = last != nullptr ? last->hash : QByteArray(kHashBytes, '\0');
    const auto add = [&](const QString& kind, QJsonObject payload) {
        JournalRecord record{++sequence, happened.at, kind, std::move(payload), previous, {}};
        record.hash = hashOf(record);
        previous = record.hash;
        records.push_back(std::move(record));
    };
    add(QStringLiteral("event"), toJson(happened));
    for (const Effect& wanted : effects) {
        if (isIntent(wanted)) {
            add(QStringLiteral("intent"), toJson(wanted));
        }
    }
    return records;
}

Result<RunState> replay(const procedure::Plan& plan, const RunId& id,
                        const std::vector<JournalRecord>& records)
{
    if (Result<void> chain = verifyChain(records); !chain) {
        return fail(std::move(chain).error());
    }
    return fold(plan, id, records);
}

Result<RunState> ReplayCache::replay(const procedure::Plan& plan, const RunId& id,
                                     const std::vector<JournalRecord>& records)
{
    if (m_state && m_state->id == id && plan == m_plan && records == m_records) {
        return *m_state;
    }
    Result<RunState> state = run::replay(plan, id, records);
    if (state && !isEnded(state->phase)) { // a finished run is only read once
        m_plan = plan;
        m_records = records;
        m_state = *state;
    }
    return state;
}

} // namespace quorate::run
