// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ssh/Shell.h"

/// Work that has a connection of its own, so that it does not hold up the polls. It is cancelled
/// when `owner` is destroyed.
namespace quorate::ssh {

struct Transfer {
    Login login;
    Prompts& prompts;
    QObject* owner = nullptr;
    std::stop_token stop{};
};

/// Runs `script`, which prints "offset N" on a line and then reads the file from that offset. The
/// shell exits after the script, so no byte of the file can be taken for a command. `progress`
/// receives the position in the file.
[[nodiscard]] Async<Output> upload(const Transfer& transfer, const QByteArray& script,
                                   const QString& path, std::function<void(qint64)> progress);

/// Runs `script`, which prints "file SIZE SHA256" on a line and then the content. The file appears
/// at `path`, readable only by its owner, once its SHA-256 is verified. Returns that in hex.
[[nodiscard]] Async<QString> download(const Transfer& transfer, const QByteArray& script,
                                      const QString& path);

/// Runs a command as it is, for hosts without a shell.
[[nodiscard]] Async<Output> runBare(const Transfer& transfer, const QString& command,
                                    Millis timeout);

/// The host name that ssh connects to, after applying the user's configuration.
[[nodiscard]] Async<QString> resolveHost(const Login& login, Prompts& prompts);

} // namespace quorate::ssh
