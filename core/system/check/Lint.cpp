// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/system/check/Lint.h"

namespace quorate::systems::check {
namespace {

/// At most one letter is added, missing or wrong, or two are swapped.
bool differBySlip(QStringView a, QStringView b)
{
    if (std::min(a.size(), b.size()) < 3) {
        return false;
    }
    while (!a.isEmpty() && b.startsWith(a.front())) {
        a = a.sliced(1);
        b = b.sliced(1);
    }
    while (!a.isEmpty() && b.endsWith(a.back())) {
        a.chop(1);
        b.chop(1);
    }
    return std::max(a.size(), b.size()) <= 1
           || (a.size() == 2 && std::equal(a.begin(), a.end(), b.rbegin(), b.rend()));
}

} // namespace

const yaml::Node* SourceFile::find(const QString& field) const
{
    const yaml::Node* node = &root;
    for (const QString& key : field.split(u'.', Qt::SkipEmptyParts)) {
        node = key.toUInt() < node->items.size() ? &node->items[key.toUInt()] : node->find(key);
        if (node == nullptr) {
            break;
        }
    }
    return node;
}

QString SourceFile::text(const QString& field) const
{
    const yaml::Node* node = find(field);
    return node != nullptr ? node->text : QString();
}

Text SourceFile::at(const QString& field, const Text& message, const QString& excerpt) const
{
    const yaml::Node* node = find(field);
    for (QString outer = field; node == nullptr; node = find(outer)) {
        outer.truncate(outer.lastIndexOf(u'.'));
    }
    const qsizetype offset = excerpt.isEmpty() ? -1 : node->text.indexOf(excerpt);
    const bool isInBlock = offset >= 0 && node->text.contains(u'\n');
    return Text::layout("%1:%2:%3: %4: %5")
        .arg(path, node->line + (isInBlock ? node->text.left(offset).count(u'\n') + 1 : 0),
             isInBlock ? 1 : node->column,
             QString(field).replace(regex(R"(\.(\d+))"), word("[\\1]")), message);
}

QRegularExpression regex(const char* pattern)
{
    return QRegularExpression(word(pattern), QRegularExpression::MultilineOption);
}

QStringList captures(const QString& text, const char* pattern)
{
    QStringList found;
    for (const QRegularExpressionMatch& match : regex(pattern).globalMatch(text)) {
        found.append(match.captured(1));
    }
    found.removeDuplicates();
    return found;
}

bool hasWord(const QString& text, const QString& wanted)
{
    return text.contains(QRegularExpression(
        word(R"((?<![\w-])%1(?![\w-]))").arg(QRegularExpression::escape(wanted))));
}

QString nearest(const QString& name, const QStringList& known)
{
    const auto found = std::ranges::find_if(known, [&name](const QString& each) {
        return differBySlip(name.toLower(), each.toLower());
    });
    return found == known.end() || known.contains(name) ? QString() : *found;
}

Text withSuggestion(const Text& message, const QString& name, const QStringList& known)
{
    const QString meant = nearest(name, known);
    return meant.isEmpty() ? message : Text::tr("%1. Did you mean \"%2\"?").arg(message, meant);
}

QStringList commonVariables(const Definition& definition)
{
    QStringList names{word("discovered"), word("node"), word("nodes")};
    for (const Setting& setting : definition.settings) {
        if (!setting.isSecret) {
            names.append(variableName(setting.id));
        }
    }
    return names;
}

} // namespace quorate::systems::check
