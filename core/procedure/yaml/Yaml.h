// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QByteArray>
#include <QString>

#include <vector>

namespace quorate::procedure::yaml {

/// Limits for a YAML file. Our own bounds: the largest shipped procedure has 300 values, depth 8.
struct Limits {
    qint64 bytesMax = 256 * 1024;
    int depthMax = 16;
    int nodesMax = 20'000;
    /// Accept anchors, aliases and merge keys (<<). Their expansion counts towards the limits.
    bool aliases = false;
    /// Accept the tags !!str, !!seq, !!map and !!binary (base64-encoded text).
    bool tags = false;
    bool moreDocuments = false; ///< ignore everything after the first document
};

enum class Kind { Null, Scalar, Sequence, Map };

struct Entry;

/// A value and its 1-based position in the file. Plain data: aliases are expanded into copies.
struct Node {
    Kind kind = Kind::Null;
    QString text; ///< for a scalar
    bool quoted = false;
    int line = 1;
    int column = 1;
    std::vector<Entry> entries; ///< for a map, in file order
    std::vector<Node> items;    ///< for a sequence

    [[nodiscard]] const Node* find(const QString& key) const;
    [[nodiscard]] const Node* findPath(const QString& keys) const; ///< separated by slashes
};

struct Entry {
    QString key;
    int line = 1;
    int column = 1;
    Node value;
};

/// Parses one YAML document whose root is a map. Rejects anchors, aliases, tags and a second
/// document (unless `limits` allows them), non-string or duplicate keys, and anything over the
/// limits. Nothing is silently dropped. Validation error "FILE:LINE:COLUMN: …" with `code`.
[[nodiscard]] Result<Node> parse(const QByteArray& text, const QString& fileName,
                                 const QString& code, const Limits& limits = {});

/// `text` as a YAML scalar: plain if every YAML parser would read it as a string, otherwise
/// double-quoted.
QByteArray scalar(const QString& text);

} // namespace quorate::procedure::yaml
