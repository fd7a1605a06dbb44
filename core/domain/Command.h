// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <map>

namespace quorate {

/// Values that a command refers to as `$name`.
using Variables = std::map<QString, QString>;

/// The variable with the packages of other clusters on a host, which an OS patch holds back.
inline constexpr QLatin1String kSharedPackages("shared_packages");

/// A command for a node, or an HTTP request from this computer.
struct Instruction {
    QString text{}; ///< a script; of a request: "METHOD URL", then the body from the second line on
    bool isRequest = false;
    bool operator==(const Instruction&) const = default;

    [[nodiscard]] bool isEmpty() const { return text.isEmpty(); }
};

namespace act {

/// An action of a system definition (docs/guide/systems.md). It is complete in itself, so a run
/// executes exactly what its plan shows.
struct Command {
    enum class Restarts { Nothing, Service, Host };
    static constexpr int kCheckSeconds = 60;

    QString action{};
    Instruction run{}; ///< empty for a health gate
    Instruction check{};
    int checkSeconds = kCheckSeconds;
    Variables variables{};
    bool isJob = true; ///< false where there is no shell to keep its status on the node
    bool takesNodeAway = true;
    bool repeatable = false;
    bool installs = false;
    bool handsOver = false;
    Restarts restarts = Restarts::Nothing;
    QString backup{}; ///< the name of the file that it writes; empty: it is not a backup
    QString folder{}; ///< on this computer, for the backup; not part of a plan's hash
    QString host{};   ///< the SSH host that runs it, or a variable with one; empty: the node
    /// If set, the ID of a cluster on the same host. That one runs it, on its node `$node`.
    QString cluster{};
    bool isParallel = false; ///< the nodes of an `on-nodes` block may run it at the same time
    bool operator==(const Command&) const = default;

    /// Whether it can interrupt everything on the host: a reboot or an OS patch.
    [[nodiscard]] bool affectsHost() const;
    /// The flags and `restarts` as words: "takes-node-away", "restarts-host".
    [[nodiscard]] QStringList traits() const;
    /// The inverse of `traits`. Returns false if a word is unknown.
    [[nodiscard]] bool setTraits(const QStringList& words);
    /// Sets `variables` to those of `available` that the command or its check mentions.
    void bind(const Variables& available);
};

} // namespace act

/// Whether `text` refers to `$name` or `${name}`.
[[nodiscard]] bool mentionsVariable(const QString& text, const QString& name);
/// The variable of a setting or parameter: "key-file" becomes "key_file".
[[nodiscard]] QString variableName(QString id);

} // namespace quorate
