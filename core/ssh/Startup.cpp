// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Startup.h"

#include <QString>

namespace quorate::ssh {

// A shell reads ahead, so each script is one command, and nothing more is written until the shell
// that is to read it has spoken. sudo quotes a command that it refuses, so in those the marker (@)
// and its letter are apart.
QByteArray startupScript(const QByteArray& marker, bool sudo)
{
    if (!sudo) {
        return "printf " + marker + kShellReady + '\n';
    }
    // With a rule that needs no password, sudo also lists the user's rights without one.
    // sudo-rs counts a refused -n as a failed login, so it is started without, and killed at its
    // prompt. Any other sudo is asked for the shell at once, and q_try_sudo returns only a refusal.
    return QByteArray(R"sh(q_is_rs=; q_try_sudo() {
  if [ -n "$q_is_rs" ]; then said=$(q_try_sudo_rs); return; fi
  { said=$(LC_ALL=C sudo -n sh -c 'LC_ALL=$1; [ "$1" ] || unset LC_ALL; printf %s @ G >&2; printf %s @ R; exec sh 2>&1' \
    sh "${LC_ALL-}" 2>&1 >&3 3>&-); } 3>&1
  status=$?
  case $said in *@G*) exit "$status" ;; esac
  return 1
}; q_try_sudo_rs() {
  sh -c 'echo $$; exec sleep 600' | {
    read -r feeder
    LC_ALL=C sh -c 'echo $$; exec sudo -S sh -c "printf %s @ G"' 2>&1 | {
      read -r pid
      said=
      while part=$(dd bs=512 count=1 2>/dev/null; echo .); [ "$part" != . ]; do
        said=$said${part%.}
        case $said in *'[sudo:'*) kill -9 "$pid"; said='authentication is required'; break ;; esac
      done
      kill "$feeder"
      case $said in *@G*) ;; *) printf %s "$said"; exit 1 ;; esac
    }
  }
} 2>/dev/null; if [ "$(id -u)" = 0 ]; then
  printf @R
elif printf @S; case $(sudo -V 2>&1 </dev/null) in sudo-rs*) q_is_rs=yes ;; esac; q_try_sudo; then
  exec sudo -n sh -c 'printf %s @ R; exec sh' 2>&1
elif [ "${said#*password is required}" = "${said#*authentication is required}" ]; then
  printf %s "$said"
  exit 1
elif [ -z "$q_is_rs" ] && { sudo -n -l && ! sudo -n -l sh -c :; } >/dev/null 2>&1 </dev/null; then
  printf @L
else
  printf @P
fi
)sh")
        .replace('@', marker);
}

// If the connection ends at a prompt, sudo is killed before it can take the end of its input for a
// wrong password. The root shell discards what sudo has not read, so no answer runs as a command.
// sudo's -p is not used, because it also replaces the prompt for a second factor.
QByteArray promptingSudoScript(const QByteArray& marker)
{
    return QByteArray(R"sh(sh -c 'echo $$
  while read -r line; do [ "$line" = answer ] || exec cat; head -n 1; done
  kill -9 0' | {
  read -r feeder
  LC_ALL=C sudo -S sh -c 'LC_ALL=$1; [ "$1" ] || unset LC_ALL; printf %s @ R; while read -r line; do [ "$line" != @ ] || exec sh; done' sh "${LC_ALL-}" 2>&1
  status=$?
  kill "$feeder"
  exit "$status"
}; exit
)sh")
        .replace('@', marker);
}

QString sudoPromptIn(const QByteArray& output)
{
    const QByteArray line = output.mid(output.lastIndexOf('\n') + 1).trimmed();
    return line == "sudo" || line.startsWith("sudo:") ? QString() : QString::fromUtf8(line);
}

QString sharingScript()
{
    return QStringLiteral(R"sh(exec 3<&0
{ read -r line <&3; kill -0 $$ && rm -f "$0" && rmdir "${0%/*}"; kill -9 0; } >/dev/null 2>&1 &
exec "$@" </dev/null 3<&-)sh");
}

} // namespace quorate::ssh
