// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/yaml/Yaml.h"

#include "core/base/TextDecoder.h"
#include "core/procedure/yaml/YamlMerge.h"

#include <QRegularExpression>
#include <QStringDecoder>

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <cstring>
#include <istream>
#include <map>
#include <optional>
#include <set>

namespace quorate::procedure::yaml {
namespace {

/// Thrown to abort parsing; never escapes this file.
struct Refusal {
    int line;
    int column;
    Text text;
};

struct Place {
    int line;
    int column;
};

Place placeOf(const YAML::Mark& mark)
{
    return mark.is_null() ? Place{1, 1} : Place{mark.line + 1, mark.column + 1};
}

int nodesOf(const Node& node)
{
    int nodes = 1;
    for (const Node& item : node.items) {
        nodes += nodesOf(item);
    }
    for (const Entry& entry : node.entries) {
        nodes += 1 + nodesOf(entry.value);
    }
    return nodes;
}

int depthOf(const Node& node)
{
    int below = 0;
    for (const Node& item : node.items) {
        below = std::max(below, depthOf(item));
    }
    for (const Entry& entry : node.entries) {
        below = std::max(below, depthOf(entry.value));
    }
    return node.kind == Kind::Map || node.kind == Kind::Sequence ? below + 1 : 0;
}

/// The short name of a standard YAML tag ("binary" for !!binary). Other tags are unchanged.
QString ownTag(const std::string& tag)
{
    const QString text = QString::fromStdString(tag);
    const QLatin1String own("tag:yaml.org,2002:");
    return text.startsWith(own) ? text.mid(own.size()) : text;
}

QByteArray decodedBinary(const Node& node)
{
    QByteArray base64 = node.text.toLatin1();
    base64.removeIf([](char c) { return c == '\n' || c == '\r' || c == ' '; });
    const auto out =
        QByteArray::fromBase64Encoding(base64, QByteArray::AbortOnBase64DecodingErrors);
    if (!out) {
        throw Refusal{node.line, node.column, Text::tr("the !!binary value is not valid base64")};
    }
    return out.decoded;
}

/// Builds the tree from parser events, and aborts at the first unsupported construct.
class Builder final : public YAML::EventHandler {
public:
    explicit Builder(const Limits& limits)
        : m_limits(limits)
    {}
    [[nodiscard]] Node take() { return std::move(m_root); }
    [[nodiscard]] int valueCount() const { return m_count; }

    void OnDocumentStart(const YAML::Mark& mark) override { m_root.line = placeOf(mark).line; }
    void OnDocumentEnd() override {}
    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override
    {
        Node node = makeNode(Kind::Null, mark, {}, anchor);
        remember(anchor, node, mark);
        put(std::move(node));
    }
    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override
    {
        const auto found = m_anchors.find(anchor);
        if (!m_limits.aliases) {
            refuse(mark, Text::tr("aliases (*name) are not allowed; write the value in full"));
        }
        if (found == m_anchors.end()) {
            refuse(mark, Text::tr("an alias (*name) cannot be used inside its own anchor"));
        }
        if (int(m_levels.size()) + found->second.depth > m_limits.depthMax) {
            refuse(mark, Text::tr("nested deeper than %1 levels").arg(m_limits.depthMax));
        }
        count(found->second.nodes, mark);
        refuseKeyKind(found->second.node);
        put(Node(found->second.node));
    }
    void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  const std::string& value) override
    {
        Node node = makeNode(Kind::Scalar, mark, tag, anchor);
        node.text = textOf(QByteArrayView(value.data(), qsizetype(value.size())), mark);
        if (ownTag(tag) == QLatin1String("binary")) {
            node.text = textOf(decodedBinary(node), mark);
        }
        node.quoted = !tag.empty() && tag != "?";
        if (!node.quoted) {
            refuseOddSpace(node);
            node.text = node.text.trimmed(); // YAML trims only ordinary spaces
        }
        remember(anchor, node, mark);
        put(std::move(node));
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override
    {
        open(makeNode(Kind::Sequence, mark, tag, anchor), mark, anchor);
    }
    void OnSequenceEnd() override { close(); }
    void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override
    {
        open(makeNode(Kind::Map, mark, tag, anchor), mark, anchor);
    }
    void OnMapEnd() override { close(); }

private:
    struct Level {
        Node node;
        bool haveKey = false;
        std::set<QString> keys;
        std::optional<std::size_t> mergeAt{}; ///< index of the `<<` entry
        YAML::anchor_t anchor = YAML::NullAnchor;
    };
    struct Anchored {
        Node node;
        int nodes = 0;
        int depth = 0;
    };

    [[noreturn]] static void refuse(const YAML::Mark& mark, const Text& text)
    {
        const Place place = placeOf(mark);
        throw Refusal{place.line, place.column, text};
    }

    [[nodiscard]] static QString textOf(QByteArrayView utf8, const YAML::Mark& mark)
    {
        QStringDecoder decode(QStringDecoder::Utf8);
        const QString text = decode(utf8);
        if (decode.hasError()) {
            refuse(mark, Text::tr("the text is not valid UTF-8"));
        }
        return text;
    }

    void checkTag(Kind kind, const YAML::Mark& mark, const std::string& tag) const
    {
        if (tag.empty() || tag == "?" || tag == "!") {
            return;
        }
        if (!m_limits.tags) {
            refuse(mark, Text::tr("tags (!name) are not allowed"));
        }
        const QString own = ownTag(tag);
        const bool fits = kind == Kind::Map ? own == QLatin1String("map")
                          : kind == Kind::Sequence
                              ? own == QLatin1String("seq")
                              : own == QLatin1String("str") || own == QLatin1String("binary");
        if (!fits) {
            refuse(mark,
                   Text::tr("the tag \"%1\" is not allowed here; remove it").arg(own.left(60)));
        }
    }

    Node makeNode(Kind kind, const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor)
    {
        if (anchor != YAML::NullAnchor && !m_limits.aliases) {
            refuse(mark, Text::tr("anchors (&name) are not allowed"));
        }
        checkTag(kind, mark, tag);
        count(1, mark);
        Node node;
        node.kind = kind;
        node.line = placeOf(mark).line;
        node.column = placeOf(mark).column;
        return node;
    }

    void count(int nodes, const YAML::Mark& mark)
    {
        m_count += nodes; // each at most nodesMax, so it cannot overflow
        if (m_count > m_limits.nodesMax) {
            refuse(mark, Text::tr("the file has more than %1 values").arg(m_limits.nodesMax));
        }
    }

    void remember(YAML::anchor_t anchor, const Node& node, const YAML::Mark& mark)
    {
        if (anchor != YAML::NullAnchor) {
            const int nodes = nodesOf(node);
            count(nodes, mark); // the stored copy uses memory too
            m_anchors[anchor] = {node, nodes, depthOf(node)};
        }
    }

    void open(Node node, const YAML::Mark& mark, YAML::anchor_t anchor)
    {
        if (int(m_levels.size()) >= m_limits.depthMax) {
            refuse(mark, Text::tr("nested deeper than %1 levels").arg(m_limits.depthMax));
        }
        refuseKeyKind(node);
        m_levels.push_back(Level{std::move(node), false, {}, {}, anchor});
    }

    void close()
    {
        Node node = std::move(m_levels.back().node);
        const auto mergeAt = m_levels.back().mergeAt;
        const YAML::anchor_t anchor = m_levels.back().anchor;
        m_levels.pop_back();
        if (mergeAt) {
            const int line = node.entries[*mergeAt].line;
            const int column = node.entries[*mergeAt].column;
            if (const Text wrong = mergeMaps(node, *mergeAt); !wrong.isEmpty()) {
                throw Refusal{line, column, wrong};
            }
        }
        remember(anchor, node, YAML::Mark::null_mark());
        put(std::move(node));
    }

    [[nodiscard]] bool expectsKey() const
    {
        return !m_levels.empty() && m_levels.back().node.kind == Kind::Map
               && !m_levels.back().haveKey;
    }

    /// YAML takes such a character for text, so what was meant as structure becomes a name or a
    /// value. `parse` says which character it is.
    void refuseOddSpace(const Node& node) const
    {
        static const QRegularExpression indented(QStringLiteral("^[\\p{Z}\\p{Cf}]"));
        static const QRegularExpression glued(
            QStringLiteral("^[\\p{Z}\\p{Cf}]*(-|[\\w-]+:)(?! )[\\p{Z}\\p{Cf}]"));
        if (glued.match(node.text).hasMatch()
            || (expectsKey() && indented.match(node.text).hasMatch())) {
            throw Refusal{node.line, node.column,
                          Text::tr("only ordinary spaces are allowed here")};
        }
    }

    void refuseKeyKind(const Node& node) const
    {
        if (expectsKey() && node.kind != Kind::Scalar) {
            throw Refusal{node.line, node.column, Text::tr("a field name must be a string")};
        }
    }

    void put(Node node)
    {
        if (m_levels.empty()) {
            m_root = std::move(node);
            return;
        }
        Level& level = m_levels.back();
        if (level.node.kind == Kind::Sequence) {
            level.node.items.push_back(std::move(node));
        } else if (level.haveKey) {
            level.node.entries.back().value = std::move(node);
            level.haveKey = false;
        } else {
            refuseKeyKind(node);
            if (!level.keys.insert(node.text).second) {
                throw Refusal{node.line, node.column,
                              Text::tr("\"%1\" appears more than once").arg(node.text.left(60))};
            }
            if (m_limits.aliases && !node.quoted && node.text == QLatin1String("<<")) {
                level.mergeAt = level.node.entries.size();
            }
            level.node.entries.push_back(Entry{node.text, node.line, node.column, {}});
            level.haveKey = true;
        }
    }

    Limits m_limits;
    Node m_root;
    std::vector<Level> m_levels;
    std::map<YAML::anchor_t, Anchored> m_anchors;
    int m_count = 0;
};

/// The parser reads all of a `[…]` or `{…}` before it reports any of it, and keeps hundreds of
/// bytes for each bracket and comma. So the builder's limits alone would apply too late.
class MeteredText final : public std::streambuf {
public:
    MeteredText(QByteArray text, const Builder& builder)
        : m_text(std::move(text))
        , m_builder(builder)
    {
        setg(m_text.data(), m_text.data(), m_text.data());
    }

private:
    int_type underflow() override
    {
        constexpr std::ptrdiff_t kChunkBytes = 4096;
        constexpr int kMarksAheadMax = 200'000;
        char* const end = gptr() + std::min(kChunkBytes, m_text.end() - gptr());
        if (std::exchange(m_seen, m_builder.valueCount()) != m_builder.valueCount()) {
            m_marks = 0;
        }
        m_marks += std::count_if(gptr(), end, [](char c) { return std::strchr("[]{},:?-", c); });
        if (m_marks > kMarksAheadMax) {
            throw Refusal{1 + int(std::count(eback(), gptr(), '\n')), 1,
                          Text::tr("one value has more than %1 parts").arg(kMarksAheadMax)};
        }
        setg(eback(), gptr(), end);
        return gptr() == end ? traits_type::eof() : traits_type::to_int_type(*gptr());
    }

    QByteArray m_text;
    const Builder& m_builder;
    int m_seen = 0;
    std::ptrdiff_t m_marks = 0;
};

class Silent final : public YAML::EventHandler {
public:
    void OnDocumentStart(const YAML::Mark&) override {}
    void OnDocumentEnd() override {}
    void OnNull(const YAML::Mark&, YAML::anchor_t) override {}
    void OnAlias(const YAML::Mark&, YAML::anchor_t) override {}
    void OnScalar(const YAML::Mark&, const std::string&, YAML::anchor_t,
                  const std::string&) override
    {}
    void OnSequenceStart(const YAML::Mark&, const std::string&, YAML::anchor_t,
                         YAML::EmitterStyle::value) override
    {}
    void OnSequenceEnd() override {}
    void OnMapStart(const YAML::Mark&, const std::string&, YAML::anchor_t,
                    YAML::EmitterStyle::value) override
    {}
    void OnMapEnd() override {}
};

Node build(const QByteArray& text, const Limits& limits)
{
    Builder builder(limits);
    MeteredText source(text, builder);
    std::istream stream(&source);
    stream.exceptions(std::ios::badbit); // passes a Refusal on
    YAML::Parser parser(stream);
    if (!parser.HandleNextDocument(builder)) {
        throw Refusal{1, 1, Text::tr("the file is empty")};
    }
    Node root = builder.take();
    if (root.kind != Kind::Map) {
        throw Refusal{root.line, root.column,
                      Text::tr("the file must contain fields (name: value)")};
    }
    Silent rest;
    if (!limits.moreDocuments && parser.HandleNextDocument(rest)) {
        throw Refusal{1, 1, Text::tr("the file has more than one document")};
    }
    return root;
}

/// "a no-break space", for a character that looks like a space or like nothing. Otherwise empty.
Text oddSpaceName(QChar character)
{
    const char16_t code = character.unicode();
    if (code == 0xa0 || code == 0x202f || code == 0x2007) {
        return Text::tr("a no-break space");
    }
    const bool isOdd =
        code > 0x7f && (character.isSpace() || character.category() == QChar::Other_Format);
    return isOdd ? Text::tr("an invisible character (U+%1)")
                       .arg(QString::number(code, 16).toUpper().rightJustified(4, u'0'))
                 : Text();
}

/// Blames a tab or an unusual space in the indentation or after a name, on the line of the refusal
/// or up to `reach` lines from it. The parser's own message would not mention it.
Refusal explained(Refusal refusal, const QByteArray& text, int reach)
{
    static const QRegularExpression structure(
        QStringLiteral("^([\\t\\p{Z}\\p{Cf}-]*)([\\w-]+:[\\p{Z}\\p{Cf}]?)?"));
    const QList<QByteArray> lines = text.split('\n');
    for (const int line : {refusal.line, refusal.line - reach, refusal.line + reach}) {
        const QString head = structure.match(QString::fromUtf8(lines.value(line - 1))).captured();
        for (int at = 0; at < head.size(); ++at) {
            const Text name = head[at] == u'\t' ? Text::tr("a tab") : oddSpaceName(head[at]);
            if (!name.isEmpty()) {
                return {line, at + 1,
                        Text::tr("%1 is not allowed here; use ordinary spaces").arg(name)};
            }
        }
    }
    return refusal;
}

} // namespace

const Node* Node::find(const QString& key) const
{
    for (const Entry& entry : entries) {
        if (entry.key == key) {
            return &entry.value;
        }
    }
    return nullptr;
}

const Node* Node::findPath(const QString& keys) const
{
    const Node* node = this;
    for (const QString& key : keys.split(u'/')) {
        node = node != nullptr ? node->find(key) : nullptr;
    }
    return node;
}

Result<Node> parse(const QByteArray& text, const QString& fileName, const QString& code,
                   const Limits& limits)
{
    const auto refused = [&](int line, int column, const Text& why) {
        return fail(ErrorKind::Validation, code,
                    Text::layout("%1:%2:%3: %4").arg(fileName).arg(line).arg(column).arg(why),
                    Text::tr("Correct the file and try again"));
    };
    if (text.size() > limits.bytesMax) {
        return refused(1, 1,
                       Text::tr("the file is larger than %1").arg(toLimitText(limits.bytesMax)));
    }
    const auto decoded = decodeText(text);
    if (!decoded) {
        const TextFault& fault = decoded.error();
        auto refusal = refused(int(fault.line), int(fault.column), fault.what);
        refusal.value().cure = Text::tr("Save the file as UTF-8");
        return refusal;
    }
    const QByteArray plain = decoded->toUtf8();
    const auto refusedFor = [&](const Refusal& cause, int reach) {
        const Refusal refusal = explained(cause, plain, reach);
        return refused(refusal.line, refusal.column, refusal.text);
    };
    try {
        return build(plain, limits);
    } catch (const Refusal& refusal) {
        return refusedFor(refusal, 0);
    } catch (const YAML::Exception& error) {
        const Place place = placeOf(error.mark);
        return refusedFor({place.line, place.column,
                           Text::tr("not valid YAML: %1").arg(QString::fromStdString(error.msg))},
                          1);
    } catch (const std::exception& error) {
        return refused(1, 1, Text::tr("cannot be read: %1").arg(QString::fromUtf8(error.what())));
    }
}

QByteArray scalar(const QString& text)
{
    static const QRegularExpression plain(QRegularExpression::anchoredPattern(
        QStringLiteral("[A-Za-z](?:[A-Za-z0-9 ._/()+-]*[A-Za-z0-9._/()+-])?")));
    static const QRegularExpression keyword(
        QRegularExpression::anchoredPattern(QStringLiteral("y|n|yes|no|on|off|true|false|null")),
        QRegularExpression::CaseInsensitiveOption);
    if (plain.match(text).hasMatch() && !keyword.match(text).hasMatch()) {
        return text.toUtf8();
    }
    QString out = QStringLiteral("\"");
    for (const QChar c : text) {
        const ushort code = c.unicode();
        if (c == QLatin1Char('"') || c == QLatin1Char('\\')) {
            out += QLatin1Char('\\');
            out += c;
        } else if (c == QLatin1Char('\n')) {
            out += QStringLiteral("\\n");
        } else if (code < 0x20 || (code >= 0x7f && code < 0xa0) || code == 0x2028 || code == 0x2029
                   || code == 0xfeff) {
            out += QStringLiteral("\\u%1").arg(code, 4, 16, QLatin1Char('0'));
        } else {
            out += c;
        }
    }
    return (out + QLatin1Char('"')).toUtf8();
}

} // namespace quorate::procedure::yaml
