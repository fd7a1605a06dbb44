// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/metering/Postgres.h"

#include "tests/support/Environment.h"
#include "tests/support/Test.h"

#include <QDir>
#include <QFile>

namespace quorate::test {
namespace {

const QString kUser = QStringLiteral("quorate");

/// Where Debian has the newest server; empty: nowhere.
QString programs()
{
    const QDir all(QStringLiteral("/usr/lib/postgresql"));
    const QStringList versions = all.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    return versions.isEmpty() ? QString() : all.filePath(versions.last()) + QStringLiteral("/bin/");
}

bool isRoot() { return runProgram(QStringLiteral("id"), {QStringLiteral("-u")}).output == "0\n"; }

/// The server refuses to run as root.
QStringList asNobodyImportant(const QStringList& command)
{
    return isRoot()
               ? QStringList{QStringLiteral("setpriv"), QStringLiteral("--reuid=postgres"),
                             QStringLiteral("--regid=postgres"), QStringLiteral("--clear-groups")}
                     + command
               : command;
}

} // namespace

bool Postgres::isInstalled() { return QFile::exists(programs() + QStringLiteral("initdb")); }

Postgres::Postgres()
    : m_port(freePort())
{
    const QString data = m_folder.path(QStringLiteral("data"));
    if (isRoot()) {
        QDir().mkpath(data);
        EXPECT_EQ(runProgram(QStringLiteral("chown"),
                             {QStringLiteral("-R"), QStringLiteral("postgres"), m_folder.path()})
                      .exitCode,
                  0);
    }
    const QStringList make = asNobodyImportant(
        {programs() + QStringLiteral("initdb"), QStringLiteral("--no-sync"), QStringLiteral("-A"),
         QStringLiteral("trust"), QStringLiteral("-U"), kUser, QStringLiteral("-D"), data});
    const auto made = runProgram(make.first(), make.mid(1));
    EXPECT_EQ(made.exitCode, 0) << made.errors.toStdString();
    const QStringList serve = asNobodyImportant(
        {programs() + QStringLiteral("postgres"), QStringLiteral("-D"), data, QStringLiteral("-p"),
         QString::number(m_port), QStringLiteral("-k"), m_folder.path(), QStringLiteral("-c"),
         QStringLiteral("listen_addresses=127.0.0.1"), QStringLiteral("-c"),
         QStringLiteral("fsync=off")});
    EXPECT_TRUE(m_server.start(serve.first(), serve.mid(1)));
    EXPECT_TRUE(waitUntil(
        [&] {
            return runProgram(programs() + QStringLiteral("pg_isready"),
                              {QStringLiteral("-h"), QStringLiteral("127.0.0.1"),
                               QStringLiteral("-p"), QString::number(m_port)})
                       .exitCode
                   == 0;
        },
        Seconds(20)))
        << m_server.errors().toStdString();
}

QString Postgres::address() const
{
    return QStringLiteral("postgresql://%1@127.0.0.1:%2/postgres").arg(kUser).arg(m_port);
}

} // namespace quorate::test
