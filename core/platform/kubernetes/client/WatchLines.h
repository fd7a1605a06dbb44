// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QByteArrayList>
#include <QJsonObject>

#include <vector>

namespace quorate::platform::kubernetes {

/// One line of a watch.
struct WatchLine {
    QByteArray type; ///< ADDED, MODIFIED, DELETED, BOOKMARK, ERROR
    QJsonObject object;
};

/// Decodes complete lines; `slim` applies `withoutBulk`. Protocol error if a line is not a watch
/// event. Pure.
[[nodiscard]] Result<std::vector<WatchLine>> decodeWatchLines(const QByteArrayList& texts,
                                                              bool slim);

/// Splits a watch stream into lines, regardless of chunk boundaries. Drops blank lines.
class WatchLines {
public:
    // etcd accepts objects up to 1.5 MB; JSON with managed fields is at most a few times that.
    static constexpr qsizetype kLineMax = 16 * 1024 * 1024;
    static constexpr qsizetype kPendingMax = 64 * 1024 * 1024; ///< backlog of lines not yet taken

    /// Protocol error "answer-too-large" beyond these bounds.
    [[nodiscard]] Result<void> add(const QByteArray& part);
    /// Returns the complete lines received since the last call.
    [[nodiscard]] QByteArrayList take();
    [[nodiscard]] bool isEmpty() const { return m_lines.isEmpty(); }
    [[nodiscard]] qsizetype bytes() const { return m_bytes; } ///< size of the complete lines
    void clear();
    void dropPart() { m_part.clear(); } ///< call for each new connection

private:
    QByteArray m_part; ///< an incomplete line
    QByteArrayList m_lines;
    qsizetype m_bytes = 0;
};

} // namespace quorate::platform::kubernetes
