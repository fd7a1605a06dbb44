// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/client/KubeClient.h"

namespace quorate::platform::kubernetes {

/// Larger bodies are parsed on the thread pool so that the UI never blocks. Our budget is 16 ms per
/// frame, and a 2015 processor parses about 50 MB/s.
constexpr qsizetype kParseHereMax = 256 * 1024;

/// Parses the body of a 2xx response as one JSON object, limited by kKubeJson; `slim` applies
/// `withoutBulk` first. Any other status becomes an error. Errors carry the client's label as
/// context. Completes on the client's thread.
[[nodiscard]] Async<QJsonObject> parseAnswer(KubeClient& client, KubeAnswer answer, bool slim);

/// The position in a paged list. Pure.
class ListCursor {
public:
    static constexpr int kPagesMax =
        10'000; ///< our own limit: pages may be empty and tokens may form a cycle

    explicit ListCursor(int itemsMax)
        : m_itemsMax(itemsMax)
    {}

    /// Protocol error "answer-too-large" for too many objects or pages, or a page that points to
    /// itself.
    [[nodiscard]] Result<void> take(const QJsonObject& page);
    /// The continue token of the next page; empty after the last page.
    [[nodiscard]] const QString& next() const { return m_next; }
    /// Extracts the continue token from a raw page without parsing the items, which API servers
    /// write after it. Empty if the token is absent or cannot be found reliably.
    [[nodiscard]] static QString peek(const QByteArray& body);
    [[nodiscard]] const KubeListEnd& end() const { return m_end; }

private:
    int m_itemsMax;
    int m_pages = 0;
    QString m_next;
    KubeListEnd m_end;
};

} // namespace quorate::platform::kubernetes
