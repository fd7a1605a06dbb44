// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/client/KubeList.h"

#include "core/base/Background.h"
#include "core/platform/kubernetes/client/Slim.h"

namespace quorate::platform::kubernetes {
namespace {

constexpr qsizetype kPeekMax = 8192; ///< a token is a few hundred bytes

QString continueOf(const QJsonObject& page)
{
    return page.value(QStringLiteral("metadata"))
        .toObject()
        .value(QStringLiteral("continue"))
        .toString();
}

[[nodiscard]] Result<QJsonObject> parsed(const KubeAnswer& answer, bool slim, const QString& label)
{
    auto object = parseJsonObject(slim ? withoutBulk(answer.body) : answer.body, kKubeJson);
    if (!object) {
        object.error().endpoint = answer.endpoint;
        object.error().httpStatus = answer.status;
        return fail(object.error().withContext(label));
    }
    return object;
}

/// Walks the pages of a list; its pending callbacks keep it alive. Prefetches only one page, so
/// that a slow reader is not overwhelmed.
class ListWalk final : public std::enable_shared_from_this<ListWalk> {
public:
    ListWalk(KubeClient* client, QString path, KubeListOptions options, KubePage page,
             std::stop_token stop)
        : m_client(client)
        , m_path(std::move(path))
        , m_options(std::move(options))
        , m_page(std::move(page))
        , m_stop(std::move(stop))
        , m_cursor(m_options.itemsMax)
    {}

    [[nodiscard]] Async<KubeListEnd> start()
    {
        auto future = m_out.future();
        makeCurrent(fetch({}));
        awaitCurrent();
        return future;
    }

private:
    struct Fetch {
        QString token;     ///< the continue token sent for this page
        QString following; ///< the next page's token; empty: not known yet, or none
        Async<QJsonObject> page;
    };
    using FetchPtr = std::shared_ptr<Fetch>;

    [[nodiscard]] KubeRequest request(const QString& token) const
    {
        KubeRequest out;
        out.path = m_path;
        out.accept = m_options.accept;
        out.expectedBytes = m_pageBytes;
        out.limits = m_client->options().limits;
        out.limits->bodyBytesMax = m_options.pageBytesMax;
        out.limits->total = m_options.pageLimit;
        const auto add = [&out](const QString& key, const QString& value) {
            if (!value.isEmpty()) {
                out.query.addQueryItem(key, QString::fromLatin1(QUrl::toPercentEncoding(value)));
            }
        };
        add(QStringLiteral("labelSelector"), m_options.labelSelector);
        add(QStringLiteral("fieldSelector"), m_options.fieldSelector);
        // A cache ignores the limit. A server whose cache is down would ask etcd instead, and hang.
        if (m_options.pageSize > 0
            && (!token.isEmpty() || m_options.resourceVersion != QLatin1String("0"))) {
            add(QStringLiteral("limit"), QString::number(m_options.pageSize));
        }
        if (token.isEmpty()) {
            add(QStringLiteral("resourceVersion"), m_options.resourceVersion);
        }
        add(QStringLiteral("continue"), token);
        return out;
    }

    [[nodiscard]] FetchPtr fetch(const QString& token)
    {
        auto made = std::make_shared<Fetch>();
        made->token = token;
        made->page = m_client ? andThen(m_client->send(request(token), m_stop),
                                        [self = shared_from_this(), made](KubeAnswer answer) {
                                            return self->read(made, std::move(answer));
                                        })
                              : ready<QJsonObject>(fail(cancelledError()));
        return made;
    }

    /// Called when a page's body has arrived.
    [[nodiscard]] Async<QJsonObject> read(const FetchPtr& of, KubeAnswer answer)
    {
        if (!m_client) {
            return ready<QJsonObject>(fail(cancelledError()));
        }
        m_pageBytes =
            answer.body.size()
            + answer.body.size() / 16; // pages are similar in size; servers send no length
        of->following = answer.isOk() ? ListCursor::peek(answer.body) : QString();
        lookAhead();
        return parseAnswer(*m_client, std::move(answer), m_options.slim);
    }

    void lookAhead()
    {
        if (m_current && !m_ahead && !m_current->following.isEmpty()) {
            m_ahead = fetch(m_current->following);
        }
    }

    void makeCurrent(FetchPtr fetched)
    {
        m_current = std::move(fetched);
        lookAhead();
    }

    /// If the page has already arrived, it is processed immediately.
    void awaitCurrent()
    {
        detail::onAnswer<QJsonObject>(
            m_current->page,
            [self = shared_from_this()](Result<QJsonObject> read) { self->take(std::move(read)); });
    }

    void take(Result<QJsonObject> page)
    {
        m_current.reset();
        if (!page) {
            Error error = page.error();
            if (error.httpStatus == 410 && !m_cursor.next().isEmpty()) {
                error.code = QStringLiteral("list-expired");
            }
            end(fail(std::move(error)));
            return;
        }
        if (m_stop.stop_requested() || !m_client) {
            end(fail(cancelledError()));
            return;
        }
        if (auto step = m_cursor.take(*page); !step) {
            end(fail(step.error().withContext(m_client->options().label)));
            return;
        }
        const QString next = m_cursor.next();
        if (!next.isEmpty()) {
            const FetchPtr ahead = std::exchange(m_ahead, nullptr);
            makeCurrent(ahead && ahead->token == next ? ahead : fetch(next));
        }
        if (auto taken = m_page(*page); !taken) {
            m_current.reset();
            end(fail(taken.error()));
        } else if (next.isEmpty()) {
            end(m_cursor.end());
        } else {
            awaitCurrent();
        }
    }

    void end(Result<KubeListEnd> result)
    {
        m_ahead.reset(); // its response is discarded
        m_out.resolve(std::move(result));
    }

    QPointer<KubeClient> m_client;
    QString m_path;
    KubeListOptions m_options;
    KubePage m_page;
    std::stop_token m_stop;
    ListCursor m_cursor;
    qint64 m_pageBytes = 0; ///< expected page size
    FetchPtr m_current;     ///< the page that is read next
    FetchPtr m_ahead;       ///< the prefetched page after it, if any
    Resolver<KubeListEnd> m_out;
};

} // namespace

Result<void> ListCursor::take(const QJsonObject& page)
{
    const QJsonObject metadata = page.value(QStringLiteral("metadata")).toObject();
    m_end.resourceVersion = metadata.value(QStringLiteral("resourceVersion")).toString();
    const qsizetype more = page.value(QStringLiteral("items")).toArray().size();
    const QString before = std::exchange(m_next, continueOf(page));
    const bool isEndless = (!m_next.isEmpty() && m_next == before) || ++m_pages > kPagesMax;
    if (isEndless || more > m_itemsMax - m_end.items) {
        return fail(ErrorKind::Protocol, QStringLiteral("answer-too-large"),
                    Text::tr("The list has more than %1 objects or does not end").arg(m_itemsMax));
    }
    m_end.items += static_cast<int>(more);
    return {};
}

QString ListCursor::peek(const QByteArray& body)
{
    const auto items = body.left(kPeekMax).indexOf("\"items\":[");
    const auto head = items < 0 ? Result<QJsonObject>(QJsonObject())
                                : parseJsonObject(body.left(items) + "\"items\":[]}");
    return head ? continueOf(*head) : QString();
}

Async<QJsonObject> parseAnswer(KubeClient& client, KubeAnswer answer, bool slim)
{
    if (!answer.isOk()) {
        return ready<QJsonObject>(fail(client.explained(answer)));
    }
    const QString label = client.options().label;
    if (answer.body.size() <= kParseHereMax) {
        return ready<QJsonObject>(parsed(answer, slim, label));
    }
    return inBackground<QJsonObject>(
        &client, [answer = std::move(answer), slim, label] { return parsed(answer, slim, label); });
}

Async<KubeListEnd> listPages(KubeClient& client, QString path, KubeListOptions options,
                             KubePage page, std::stop_token stop)
{
    return std::make_shared<ListWalk>(&client, std::move(path), std::move(options), std::move(page),
                                      std::move(stop))
        ->start();
}

} // namespace quorate::platform::kubernetes
