// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Command.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace quorate {
namespace act {
namespace {

/// One pass finds what mentionsVariable would for each name, because a plan binds thousands of long
/// scripts.
void addMentioned(const QString& text, const Variables& available, Variables& mentioned)
{
    const auto isOfName = [](QChar c) {
        return c == u'_' || (c.unicode() < 128 && c.isLetterOrNumber());
    };
    for (qsizetype at = text.indexOf(u'$'); at >= 0; at = text.indexOf(u'$', at + 1)) {
        QStringView rest = QStringView(text).sliced(at + 1);
        rest = rest.sliced(rest.startsWith(u'{') ? 1 : 0);
        const QStringView name(rest.begin(), std::ranges::find_if_not(rest, isOfName));
        if (const auto found = available.find(name.toString()); found != available.end()) {
            mentioned.insert(*found);
        }
    }
}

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
        addMentioned(*text, available, mentioned);
    }
    variables = std::move(mentioned);
}

} // namespace act

bool mentionsVariable(const QString& text, const QString& name)
{
    return text.contains(
        QRegularExpression(QStringLiteral("\\$\\{?%1\\b").arg(QRegularExpression::escape(name))));
}

QString variableName(QString id) { return id.replace(u'-', u'_'); }

} // namespace quorate
