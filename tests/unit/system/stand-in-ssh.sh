#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A stand-in for ssh: every host is a folder below $STAND_IN_HOSTS, and commands run on this machine. tests/hosts uses the
# real client against real servers. Files in the host's folder switch on its behaviour.
[ "$1" != -V ] || { echo OpenSSH_9.2p1 >&2; exit; }
for word; do host=$command command=$word; done
case " $* " in *" -G "*) echo "hostname $command"; exit ;; esac
folder=$STAND_IN_HOSTS/$host
echo login >>"$folder/logins"
case " $* " in *" -p 2222 "*) server=second- ;; esac
if [ -e "$folder/${server}refusal" ]; then
  cat "$folder/${server}refusal" >&2
  exit 255
fi
if [ -e "$folder/notice" ]; then
  SSH_ASKPASS_PROMPT=none "$SSH_ASKPASS" "$(cat "$folder/notice")" </dev/null &
  while [ -e "$folder/notice" ]; do sleep 0.02; done
  kill $!
fi
if [ -e "$folder/prompt" ]; then
  until [ "$answer" = right ]; do answer=$("$SSH_ASKPASS" "$(cat "$folder/prompt")" </dev/null) || exit 255; done
fi
echo $$ >"$folder/pid"
[ "$command" != sh ] || printf 'A banner without a line end'
# The stand-in for id keeps Quorate's files out of the system's folders.
export XDG_STATE_HOME="$folder" HOST="$folder" PATH="$STAND_IN_HOSTS/remote:$PATH"
exec sh -c "exec $command"
