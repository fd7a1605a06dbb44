// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Command.h"

#include <QRegularExpression>

#include <array>

namespace quorate {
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
    variables = available;
    std::erase_if(variables, [this](const auto& variable) {
        return !mentionsVariable(run.text, variable.first)
               && !mentionsVariable(check.text, variable.first)
               && !mentionsVariable(host, variable.first);
    });
}

} // namespace act

bool mentionsVariable(const QString& text, const QString& name)
{
    return text.contains(
        QRegularExpression(QStringLiteral("\\$\\{?%1\\b").arg(QRegularExpression::escape(name))));
}

QString variableName(QString id) { return id.replace(u'-', u'_'); }

} // namespace quorate
