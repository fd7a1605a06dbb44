// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

/// The scripts that start a connection. They report their progress as a marker and one letter.
namespace quorate::ssh {

inline constexpr char kSudoStarts = 'S';
inline constexpr char kSudoIsLimited = 'L';
inline constexpr char kPasswordWanted = 'P';
inline constexpr char kShellReady = 'R';

/// Starts the shell, unless sudo would prompt: PAM counts an unanswered prompt as a failed login.
[[nodiscard]] QByteArray startupScript(const QByteArray& marker, bool sudo);

/// Follows kPasswordWanted, and passes sudo's prompts on. Each answer is kAnswerFollows and one
/// line. kShellReady must be acknowledged with an empty line and a line with the marker.
[[nodiscard]] QByteArray promptingSudoScript(const QByteArray& marker);
inline constexpr char kAnswerFollows[] = "answer\n";

/// The prompt at which sudo is waiting, if its output so far ends in one.
[[nodiscard]] QString sudoPromptIn(const QByteArray& output);

/// For `sh -c` on this computer, followed by a control socket and the command of ssh. When its
/// input closes, even because Quorate was killed, ssh ends and the socket's folder is removed.
[[nodiscard]] QString sharingScript();

} // namespace quorate::ssh
