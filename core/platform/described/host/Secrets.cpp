// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/host/Secrets.h"

#include "core/base/HiddenSecrets.h"
#include "core/platform/described/host/Substitution.h"

namespace quorate::platform::described {
namespace {

bool isNeededByPolls(const systems::Definition& definition, const systems::Setting& setting)
{
    const auto uses = [name = variableName(setting.id)](const auto& answer) {
        return mentionsVariable(answer.second.text, name);
    };
    return !setting.env.isEmpty() || std::ranges::any_of(definition.answers, uses)
           || std::ranges::any_of(definition.discover.answers, uses);
}

/// Nobody typed the secret. If that was needed only because the keychain failed, the error says so.
Error missingSecretError(const systems::Setting& setting, const Result<ssh::SecretPtr>& found,
                         Error declined)
{
    if (!found && found.error().kind == ErrorKind::Storage) {
        declined.message = Text::sentences(
            {Text::tr("The secret \"%1\" is needed, and was not entered").arg(setting.id),
             found.error().message});
    }
    return declined;
}

} // namespace

Async<ssh::SecretPtr> Secrets::value(const systems::Setting& setting)
{
    // A declined prompt must not return with every poll.
    if (const auto known = m_values.find(setting.id);
        known != m_values.end()
        && (known->second || isNeededByPolls(*m_hosts.definition(), setting))) {
        return ready<ssh::SecretPtr>(known->second);
    }
    Async<ssh::SecretPtr> out = m_waiting[setting.id].emplace_back().future();
    if (m_waiting[setting.id].size() > 1) {
        return out;
    }
    deliver(m_find ? m_find(setting.id) : ready<ssh::SecretPtr>(ssh::SecretPtr()), this,
            [this, setting](const Result<ssh::SecretPtr>& found) {
                if (found && *found) {
                    settle(setting.id, found);
                } else if (setting.isOptional) {
                    settle(setting.id, std::make_shared<const Secret>(QByteArray()));
                } else { // a prompt without a host is Quorate's own
                    deliver(m_hosts.around().prompter(
                                {.text = Text::layout("%1 (%2):").arg(setting.title, setting.id)}),
                            this, [this, setting, found](const Result<ssh::SecretPtr>& typed) {
                                settle(setting.id, typed.map_error([&](const Error& declined) {
                                    return missingSecretError(setting, found, declined);
                                }));
                            });
                }
            });
    return out;
}

void Secrets::settle(const QString& id, const Result<ssh::SecretPtr>& result)
{
    m_values[id] = result;
    const auto callers = m_waiting.extract(id);
    for (const Resolver<ssh::SecretPtr>& caller : callers.mapped()) {
        caller.resolve(result);
    }
}

Async<Variables> Secrets::with(const QString& text, Variables variables)
{
    Async<Variables> all = ready<Variables>(std::move(variables));
    for (const systems::Setting& setting : m_hosts.definition()->settings) {
        const QString name = variableName(setting.id);
        if (!setting.isSecret || !mentionsVariable(text, name)) {
            continue;
        }
        all = andThen(all, [this, setting, name](const Variables& known) {
            return andThen(value(setting), [known, name](const ssh::SecretPtr& secret) {
                Variables more = known;
                more[name] = QString::fromUtf8(secret->reveal());
                return Result<Variables>(more);
            });
        });
    }
    return all;
}

Async<QByteArray> Secrets::exportsFor(const QString& script, bool isOnNode)
{
    QString aliases;
    for (const systems::Setting& setting : m_hosts.definition()->settings) {
        if (isOnNode && !setting.env.isEmpty()) {
            aliases += QStringLiteral("[ -z \"$%2\" ] || export %1=\"$%2\"\n")
                           .arg(setting.env, variableName(setting.id));
        }
    }
    return andThen(with(aliases + script, {}),
                   [aliases](const Variables& secrets) -> Result<QByteArray> {
                       return assignments(secrets) + aliases.toLatin1();
                   });
}

QByteArray Secrets::redacted(QByteArray text) const
{
    for (const auto& [id, secret] : m_values) {
        if (secret && !(*secret)->reveal().isEmpty()) {
            for (const QString& form : spellingsOf(QString::fromUtf8((*secret)->reveal()))) {
                text.replace(form.toUtf8(), "***");
            }
        }
    }
    return text;
}

QString Secrets::hidden(const QByteArray& text) const
{
    return hiddenSecrets(QString::fromUtf8(redacted(text)));
}

} // namespace quorate::platform::described
