// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

#include <QDir>

namespace quorate::test {

/// The hosts a, b and c behind the stand-in for ssh, and a home folder with the systems "demo" and
/// "other". A host runs a system if it has a file of that name, from which discovery reads.
class StandInHosts {
public:
    StandInHosts()
    {
        write("remote/id", "#!/bin/sh\necho 1000\n");
        write("local/config", "");
        QFile::copy(sourcePath(u"tests/unit/system/stand-in-ssh.sh"_s), path("local/ssh"));
        for (const char* program : {"local/ssh", "remote/id"}) {
            QFile::setPermissions(path(program), QFile::ReadOwner | QFile::ExeOwner);
        }
        // The shipped systems would examine this machine.
        for (const QString& id : QDir(sourcePath(u"resources/systems"_s))
                                     .entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            define(id.toUtf8(), "poll: {answers: {up: {run: 'true'}}, jq: '{ready: false}'}\n");
        }
        for (const QByteArray id : {"demo", "other"}) {
            define(id, QByteArray(kSystem).replace("@ID@", id));
        }
        write("a/demo", R"({"settings": {"port": "1001"}})");
        write("b/demo", R"({"settings": {"port": "1002"}})");
        write("c/demo", R"({"settings": {"port": "1003"}})");
        write("a/members", R"(["b", "c"])");
        qputenv("STAND_IN_HOSTS", m_folder.path().toUtf8());
        qputenv("PATH", path("local").toUtf8() + QDir::listSeparator().toLatin1() + m_searchPath);
    }
    ~StandInHosts() { qputenv("PATH", m_searchPath); }

    [[nodiscard]] QString path(const char* name) const { return m_folder.path(text(name)); }
    void write(const QByteArray& name, const QByteArray& bytes) const
    {
        m_folder.write(QString::fromUtf8(name), bytes);
    }
    /// Empty if there is no such file.
    [[nodiscard]] QByteArray read(const QByteArray& name) const
    {
        return m_folder.readIfPresent(QString::fromUtf8(name));
    }
    [[nodiscard]] qsizetype logins(const QByteArray& host) const
    {
        return read(host + "/logins").count('\n');
    }

private:
    void define(const QByteArray& id, const QByteArray& rest) const
    {
        write("home/systems/" + id + "/system.yaml",
              "format: 2\nid: " + id + "\ntitle: " + id
                  + "\nssh: {sudo: false}\nrules: [{at-least: 1}]\n" + rest);
    }

    /// The poll reports its port and the length of its PIN as a role. The files "more" and "once"
    /// add to its output, the latter for one poll.
    static constexpr const char* kSystem = R"yaml(
settings: [{id: port, default: "80"}, {id: pin, secret: true, optional: true}]
kinds: {witness: {title: Witness, upgrade: false}}
discover:
  answers: {file: {run: 'cat "$HOST/@ID@"'}}
  jq: '{found: .file.ok} + (.file.json // {})'
poll:
  answers:
    used: {run: 'printf %s "$port/${#pin}"; : "$pin"'}
    members: {run: 'cat "$HOST/members"'}
    more: {run: 'cat "$HOST/once" && rm "$HOST/once" || cat "$HOST/more"'}
  jq: |
    if $settings.port == "0" then {unknown: "Check the setting port"}
    else {ready: true, version: "1.0", member: $node, roles: [.used.text], members: (.members.json // [])} + .more.json end
actions:
  restart:
    takes-node-away: true
    restarts: service
    run: 'touch "$HOST/../busy"; while [ -e "$HOST/../busy" ]; do sleep 0.1; done; exit 1'
    check: 'false'
)yaml";

    TempDir m_folder;
    QByteArray m_searchPath = qgetenv("PATH");
};

} // namespace quorate::test
