// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/secret/SplitStore.h"

#include <QUuid>

namespace quorate::secret {
namespace {

constexpr QByteArrayView kIndexMark = "quorate-parts:"; ///< followed by "ID:COUNT"
constexpr int kPartsMax = 1000;

/// The keys of the parts that an entry names. Empty if it is a whole secret.
QStringList partKeys(const QString& key, const QByteArray& entry)
{
    const QByteArrayList fields =
        entry.startsWith(kIndexMark) ? entry.split(':') : QByteArrayList();
    QStringList keys;
    for (int part = 0; part < std::min(fields.value(2).toInt(), kPartsMax); ++part) {
        keys.append(QStringLiteral("%1/%2/%3")
                        .arg(key, QString::fromLatin1(fields[1]), QString::number(part)));
    }
    return keys;
}

/// The values in order, or the first error.
template <typename T>
Async<std::vector<T>> allValues(std::vector<Async<T>> futures)
{
    return all<T>(std::move(futures))
        .then([](const std::vector<Result<T>>& results) -> Result<std::vector<T>> {
            std::vector<T> values;
            for (const Result<T>& result : results) {
                if (!result) {
                    return fail(result.error());
                }
                values.push_back(*result);
            }
            return values;
        });
}

class SplitStore final : public SecretStore {
public:
    SplitStore(std::shared_ptr<SecretStore> entries, qsizetype entryBytesMax)
        : m_entries(std::move(entries))
        , m_bytesMax(entryBytesMax)
    {}

    Async<SecretPtr> read(QString key) override
    {
        return andThen(m_entries->read(key), [this, key](const SecretPtr& entry) {
            std::vector<Async<SecretPtr>> parts;
            for (const QString& part : partKeys(key, entry->reveal())) {
                parts.push_back(m_entries->read(part));
            }
            return parts.empty() ? ready<SecretPtr>(entry)
                                 : andThen(allValues<SecretPtr>(std::move(parts)), &joined);
        });
    }

    Async<bool> write(QString key, Secret secret) override
    {
        const auto whole = std::make_shared<const Secret>(std::move(secret));
        return replacing(key, [this, key, whole] {
            const QByteArray& bytes = whole->reveal();
            if (bytes.size() <= m_bytesMax && !bytes.startsWith(kIndexMark)) {
                return m_entries->write(key, whole->clone());
            }
            const QByteArray index =
                kIndexMark.toByteArray() + QUuid::createUuid().toByteArray(QUuid::Id128) + ':'
                + QByteArray::number((bytes.size() + m_bytesMax - 1) / m_bytesMax);
            std::vector<Async<bool>> parts;
            for (const QString& part : partKeys(key, index)) {
                const qsizetype from = qsizetype(parts.size()) * m_bytesMax;
                parts.push_back(m_entries->write(
                    part, Secret(QByteArrayView(bytes)
                                     .sliced(from, std::min(m_bytesMax, bytes.size() - from))
                                     .toByteArray())));
            }
            return andThen(allValues<bool>(std::move(parts)),
                           [this, key, index](const std::vector<bool>&) {
                               return m_entries->write(key, Secret(index));
                           });
        });
    }

    Async<bool> remove(QString key) override
    {
        return replacing(key, [this, key] { return m_entries->remove(key); });
    }

private:
    static Result<SecretPtr> joined(const std::vector<SecretPtr>& parts)
    {
        QByteArray bytes;
        bytes.reserve(qsizetype(parts.size())
                      * parts.front()->reveal().size()); // growing would leave copies
        for (const SecretPtr& part : parts) {
            bytes.append(QByteArrayView(part->reveal()));
        }
        return std::make_shared<const Secret>(std::move(bytes));
    }

    /// Runs `change`, and then deletes the parts of the secret that was there.
    Async<bool> replacing(const QString& key, const std::function<Async<bool>()>& change)
    {
        const Resolver<QStringList> before;
        quorate::detail::onAnswer<SecretPtr>(
            m_entries->read(key), [before, key](const Result<SecretPtr>& entry) {
                before.resolve(entry ? partKeys(key, (*entry)->reveal()) : QStringList());
            });
        return andThen(before.future(), [this, change](const QStringList& obsolete) {
            return andThen(change(), [this, obsolete](bool) -> Async<bool> {
                std::vector<Async<bool>> removed;
                for (const QString& part : obsolete) {
                    removed.push_back(m_entries->remove(part));
                }
                return all<bool>(std::move(removed)).then([](const std::vector<Result<bool>>&) {
                    return Result<bool>(true);
                });
            });
        });
    }

    std::shared_ptr<SecretStore> m_entries;
    qsizetype m_bytesMax;
};

} // namespace

std::unique_ptr<SecretStore> makeSplitStore(std::shared_ptr<SecretStore> entries,
                                            qsizetype entryBytesMax)
{
    return std::make_unique<SplitStore>(std::move(entries), entryBytesMax);
}

} // namespace quorate::secret
