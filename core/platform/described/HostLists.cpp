// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/HostLists.h"

#include "core/base/VisibleText.h"
#include "core/platform/described/WebClient.h"

namespace quorate::platform::described {
namespace {

using LiveSessions = std::vector<LiveSession>;

constexpr qsizetype kCellMax = 200;
constexpr qsizetype kPoolsMax = 100;
constexpr Millis kClockSkewMax = std::chrono::minutes(10);

QString cellText(const QString& text) { return visibleText(text.simplified().left(kCellMax)); }

/// Accepts an ISO 8601 time, or a date, which stands for its start in UTC.
TimePoint timeIn(JsonReader& in, const char* key)
{
    const QString text = in.string(key);
    const auto time = fromIso(text.contains(u'T') ? text : text + QLatin1String("T00:00:00Z"));
    if (!time) {
        in.reject(key, Text::tr("a date or a time such as 2027-01-31T10:00:00Z"));
    }
    return time.value_or(TimePoint{});
}

template <typename T, typename Read>
Result<std::vector<T>> itemsOf(const QJsonObject& list, Read read)
{
    JsonReader in(list);
    std::vector<T> items;
    for (JsonReader& item : in.objects("items")) {
        items.push_back(read(item));
        in.absorb(item);
    }
    if (in.error()) {
        return fail(
            ErrorKind::Protocol, QStringLiteral("bad-list"),
            Text::tr("The output of the jq program is not valid: %1").arg(in.error()->message));
    }
    return items;
}

product::Licence licenceFrom(JsonReader& in)
{
    product::Licence licence{.name = cellText(in.string("name")), .isValid = in.boolean("valid")};
    const QString expires = in.stringOr("expires", {});
    licence.isPerpetual = expires == QLatin1String("never");
    if (!expires.isEmpty() && !licence.isPerpetual) {
        licence.expires = timeIn(in, "expires");
    }
    licence.count = in.optionalInteger("count");
    licence.note = cellText(in.stringOr("note", {}));
    return licence;
}

void addLicences(product::LicenceList& list, const std::vector<product::Licence>& licences,
                 const QString& node)
{
    for (const product::Licence& licence : licences) {
        const auto same = std::ranges::find_if(list.licences, [&](product::Licence listed) {
            return !std::exchange(listed.nodes, {}).contains(node) && listed == licence;
        });
        (same != list.licences.end() ? *same : list.licences.emplace_back(licence))
            .nodes.append(node);
    }
}

} // namespace

Async<QJsonObject> HostLists::ask(const NodeId& node, const systems::Query& query)
{
    // A failed command may be the finding, but an HTTP error must not pass for an empty list.
    const auto judge = [this, node, query](const Answer& answer) {
        if (!answer.failure.isEmpty()) {
            return ready<QJsonValue>(
                fail(ErrorKind::Server, QStringLiteral("list-failed"), answer.failure));
        }
        const QString program = QStringLiteral(
            "(%1\n) | map(if (.since | type) == \"number\" then .since |= todate else . end)");
        return m_hosts.web().jq().evaluate(program.arg(query.jq), answer.toJson(),
                                           m_hosts.variables(node));
    };
    return andThen(
        andThen(m_hosts.execute(node, query.source, m_hosts.variables(node), kRequestTimeout),
                judge),
        [](const QJsonValue& items) -> Result<QJsonObject> {
            if (!items.isArray()) {
                return fail(ErrorKind::Protocol, QStringLiteral("bad-list"),
                            Text::tr("The jq program did not return a list"));
            }
            return QJsonObject{{QStringLiteral("items"), items}};
        });
}

Async<QJsonObject> HostLists::askAny(const systems::Query& query, std::size_t index)
{
    const Resolver<QJsonObject> out;
    deliver(ask(m_hosts.file().nodes[index].id, query), &m_hosts,
            [this, out, query, index](const Result<QJsonObject>& list) {
                const bool isLast = list || index + 1 == m_hosts.file().nodes.size();
                deliver(isLast ? ready<QJsonObject>(list) : askAny(query, index + 1), &m_hosts,
                        [out](const Result<QJsonObject>& found) { out.resolve(found); });
            });
    return out.future();
}

Async<product::LicenceList> HostLists::licences()
{
    std::vector<Async<QJsonObject>> asked;
    asked.reserve(m_hosts.file().nodes.size());
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        asked.push_back(ask(node.id, m_hosts.definition()->licences));
    }
    return m_hosts.thenAll<product::LicenceList>(
        std::move(asked),
        [this](const std::vector<Result<QJsonObject>>& lists) -> Result<product::LicenceList> {
            product::LicenceList all;
            for (std::size_t index = 0; index < lists.size(); ++index) {
                const QString& node = m_hosts.file().nodes[index].id.value;
                const auto read = lists[index].and_then([](const QJsonObject& list) {
                    return itemsOf<product::Licence>(list, licenceFrom);
                });
                if (read) {
                    addLicences(all, *read, node);
                } else if (all.problems.size() + 1 == std::ssize(lists)) {
                    return fail(read.error());
                } else {
                    all.problems.append(Text::tr("Cannot read the licences on %1: %2")
                                            .arg(node, read.error().message));
                }
            }
            return all;
        });
}

Async<LiveSessions> HostLists::sessionsNow(std::stop_token)
{
    return andThen(askAny(m_hosts.definition()->sessions, 0), [this](const QJsonObject& list) {
        return itemsOf<LiveSession>(list, [this](JsonReader& in) {
            const QString& product = m_hosts.definition()->title;
            const QString address = cellText(in.stringOr("address", {}));
            return LiveSession{.id = cellText(in.string("id")),
                               .user = cellText(in.string("user")),
                               .machine = cellText(in.stringOr("machine", address)),
                               .address = address,
                               .host = cellText(in.stringOr("host", {})),
                               .product = product,
                               .pool = cellText(in.stringOr("pool", product)),
                               .since = timeIn(in, "since"),
                               .lastSeen = m_hosts.now()};
        });
    });
}

Async<UsageNews> HostLists::newsSince(QString cursor, std::stop_token stop)
{
    namespace field = metering::field;
    return andThen(
        sessionsNow(std::move(stop)),
        [cursor, now = m_hosts.now()](const LiveSessions& sessions) -> Result<UsageNews> {
            UsageNews news;
            news.reading.kind = QStringLiteral("cluster");
            news.reading.isPoolList = true;
            news.reading.seenAt = now.time_since_epoch().count();
            metering::detail::Collector into(news.reading);
            QStringList pools = cursor.split(u'\n', Qt::SkipEmptyParts);
            for (const LiveSession& session : sessions) {
                if (session.since > now + kClockSkewMax) {
                    return fail(
                        ErrorKind::Validation, QStringLiteral("session-in-future"),
                        Text::tr(
                            "A session has a start time in the future, so no usage was recorded"),
                        Text::tr("Check the appliance's clock, or reconnect the cluster with the "
                                 "correct time zone"));
                }
                metering::Session row{.start = session.since.time_since_epoch().count(),
                                      .end = metering::kNever};
                const auto put = [&](int name, const QString& text) {
                    row.names[std::size_t(name)] = into.idOf(name, text.toStdString());
                };
                put(field::User, session.user);
                put(field::Machine, session.machine);
                put(field::Address, session.address);
                put(field::Host, session.host);
                put(field::Product, session.product);
                put(field::Pool, session.pool);
                into.add(row);
                if (!pools.contains(session.pool) && pools.size() < kPoolsMax) {
                    pools.append(session.pool);
                }
            }
            for (const QString& pool : pools) {
                static_cast<void>(into.idOf(field::Pool, pool.toStdString()));
            }
            news.cursor = pools.join(u'\n');
            return news;
        });
}

} // namespace quorate::platform::described
