// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/secret/SplitStore.h"

#include <QSet>

namespace quorate::secret {
namespace {

/// Refuses large entries as Windows does, and fails after `writesLeft` writes.
class SmallStore final : public SecretStore {
public:
    Async<SecretPtr> read(QString key) override { return m_memory->read(key); }
    Async<bool> write(QString key, Secret secret) override
    {
        if (secret.reveal().size() > kCredentialBytesMax || writesLeft-- <= 0) {
            return ready<bool>(fail(cancelledError()));
        }
        keys.insert(key);
        return m_memory->write(key, std::move(secret));
    }
    Async<bool> remove(QString key) override
    {
        keys.remove(key);
        return m_memory->remove(key);
    }

    QSet<QString> keys;
    int writesLeft = 100;

private:
    std::unique_ptr<SecretStore> m_memory = makeMemoryStore();
};

QByteArray bytesOfSize(qsizetype size)
{
    QByteArray bytes;
    while (bytes.size() < size) {
        bytes += QByteArray::number(bytes.size()) + '\0';
    }
    return bytes.left(size);
}

QByteArray stored(SecretStore& store, const QString& key)
{
    const auto read = test::waitFor(store.read(key));
    return read ? (*read)->reveal() : read.error().code.toLatin1();
}

TEST(SplitSecrets, AnySizeComesBackAndLeavesNoParts)
{
    const auto entries = std::make_shared<SmallStore>();
    const auto store = makeSplitStore(entries, kCredentialBytesMax);
    const QString key = QStringLiteral("cluster/1/password");
    for (const QByteArray& bytes :
         {bytesOfSize(6000), bytesOfSize(2049), QByteArray("quorate-parts:x:2"), bytesOfSize(4096),
          bytesOfSize(2048)}) {
        ASSERT_TRUE(test::waitFor(store->write(key, Secret(bytes))));
        EXPECT_EQ(stored(*store, key), bytes);
    }
    EXPECT_EQ(entries->keys.size(), 1);
    ASSERT_TRUE(test::waitFor(store->write(key, Secret(bytesOfSize(6000)))));
    ASSERT_TRUE(test::waitFor(store->remove(key)));
    EXPECT_TRUE(entries->keys.isEmpty());
}

TEST(SplitSecrets, AnInterruptedWriteKeepsThePreviousSecret)
{
    const auto entries = std::make_shared<SmallStore>();
    const auto store = makeSplitStore(entries, kCredentialBytesMax);
    const QString key = QStringLiteral("key");
    ASSERT_TRUE(test::waitFor(store->write(key, Secret(bytesOfSize(6000)))));
    entries->writesLeft = 2;
    EXPECT_FALSE(test::waitFor(store->write(key, Secret(QByteArray(7000, 'x')))));
    EXPECT_EQ(stored(*store, key), bytesOfSize(6000));
}

} // namespace
} // namespace quorate::secret
