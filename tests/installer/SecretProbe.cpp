// SPDX-License-Identifier: GPL-3.0-or-later
// secret_probe write: stores standard input in the system's credential store.
// secret_probe read: prints it.
#include "core/base/Async.h"
#include "core/os/Os.h"
#include "core/secret/SecretStore.h"

#include <QCoreApplication>
#include <QFile>

int main(int argc, char** argv)
{
    using namespace quorate;
    os::prepareProcess();
    QCoreApplication app(argc, argv);
    const auto store = secret::makeKeychainStore();
    const QString key = QStringLiteral("test/probe");
    const bool writes = QCoreApplication::arguments().contains(u"write");
    QFile stream;
    if (!stream.open(writes ? stdin : stdout, writes ? QFile::ReadOnly : QFile::WriteOnly)) {
        return 1;
    }
    if (writes) {
        deliver(store->write(key, Secret(stream.readAll())), &app,
                [](const Result<bool>& done) { QCoreApplication::exit(done ? 0 : 1); });
    } else {
        deliver(store->read(key), &app, [&stream](const auto& read) {
            QCoreApplication::exit(read && stream.write((*read)->reveal()) > 0 ? 0 : 1);
        });
    }
    return QCoreApplication::exec();
}
