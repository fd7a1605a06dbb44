// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Command.h"

#include <algorithm>
#include <array>

namespace quorate {
namespace {

/// The names after `$` and `${`. No regular expression is used, because a plan of many nodes has
/// thousands of scripts, and every view of its run asks again.
std::vector<QStringView> mentionedNames(QStringView text)
{
    const auto isOfName = [](QChar c) {
        return c == u'_' || (c.unicode() < 128 && c.isLetterOrNumber());
    };
    std::vector<QStringView> names;
    for (qsizetype at = text.indexOf(u'$'); at >= 0; at = text.indexOf(u'$', at + 1)) {
        QStringView rest = text.sliced(at + 1);
        rest = rest.sliced(rest.startsWith(u'{') ? 1 : 0);
        names.emplace_back(rest.begin(), std::ranges::find_if_not(rest, isOfName));
    }
    return names;
}

} // namespace

namespace act {
namespace {

constexpr std::array<std::pair<const char*, bool Command::*>, 6> kCommandFlags{
    {{"job", &Command::isJob},
     {"takes-node-away", &Command::takesNodeAway},
     {"repeatable", &Command::repeatable},
     {"installs", &Command::installs},
     {"hands-over", &Command::handsOver},
     {"parallel", &Command::isParallel}}};
constexpr QLatin1String kRestartsService("restarts-service");
constexpr QLatin1String kRestartsHost("restarts-host");

} // namespace

bool Command::affectsHost() const
{
    return host.isEmpty()
           && (restarts == Restarts::Host || action == QLatin1String("patch-os")
               || run.text.contains(kSharedPackages));
}

QStringList Command::traits() const
{
    QStringList words;
    for (const auto& [word, flag] : kCommandFlags) {
        if (this->*flag) {
            words.append(QLatin1String(word));
        }
    }
    if (restarts != Restarts::Nothing) {
        words.append(restarts == Restarts::Host ? kRestartsHost : kRestartsService);
    }
    return words;
}

bool Command::setTraits(const QStringList& words)
{
    for (const auto& [word, flag] : kCommandFlags) {
        this->*flag = words.contains(QLatin1String(word));
    }
    restarts = words.contains(kRestartsHost)      ? Restarts::Host
               : words.contains(kRestartsService) ? Restarts::Service
                                                  : Restarts::Nothing;
    return traits().size() == words.size();
}

void Command::bind(const Variables& available)
{
    Variables mentioned;
    for (const QString* text : {&run.text, &check.text, &host}) {
        for (const QStringView name : mentionedNames(*text)) {
            if (const auto found = available.find(name.toString()); found != available.end()) {
                mentioned.insert(*found);
            }
        }
    }
    variables = std::move(mentioned);
}

} // namespace act

bool mentionsVariable(const QString& text, const QString& name)
{
    return std::ranges::count(mentionedNames(text), QStringView(name)) > 0;
}

QString variableName(QString id) { return id.replace(u'-', u'_'); }

} // namespace quorate
