# SPDX-License-Identifier: GPL-3.0-or-later
# Runs one action on a node, detached from the connection: job.sh FOLDER BOOT-ID BYTES. The folder holds:
#   environment  a pipe with BYTES of shell code and a full stop. That code may contain secrets, which a pipe keeps
#              off the disk.
#   claim      a link to BOOT-ID:PID. Only one process can create it, and nothing runs before it is on disk.
#   result.N   the exit status of run.sh, or "check" or "package" if one of those failed. It is made by renaming an
#              empty file, which also works on a full disk.
#   output     what the job printed. At 4 MiB it becomes output.previous; the very first part stays as output.first.
# Its variables start with q_, which those of a definition cannot. Its search path and language come from session.sh.
# shellcheck shell=sh disable=SC2154 # variables.sh sets the rest
q_job=$1
q_gave_up=215 # the exit status of give_up
cd "$q_job" || exit
q_environment=.
if [ "$3" -gt 0 ]; then
  # Opening it for writing first keeps this from blocking if the connection has ended. The job then does not start.
  # shellcheck disable=SC2094
  q_environment=$(exec 7<>environment <environment 7>&- && head -c $(($3 + 1)))
fi
# The folder stays locked until the job ends, so that q_status can wait for that.
exec 6<.
flock -n 6 2>/dev/null
[ -n "$q_environment" ] && ln -s "$2:$$" claim || exit
flush() { sync "$q_job" "$q_job/.." "$q_job/../.." 2>/dev/null || sync; }
flush
QUORATE_DIR=${q_job%/jobs/*}
[ -n "${HOME-}" ] || HOME=~root
export QUORATE_DIR HOME
umask 022

perform() {
  # shellcheck source=/dev/null
  . "$q_job/variables.sh"
  eval "${q_environment%.}"
  cd / || return
  if [ -n "$q_staged" ] && ! (cd "$q_staged" && sha256sum -c .sha256sums); then
    q_result=package
    return
  fi
  # Two instances of a system keep their backups in one folder.
  case ${backup-} in "$QUORATE_DIR"/backups/*) echo "${unit-}" >"${backup%/*}/.${backup##*/}.unit" ;; esac
  sh -e "$q_job/run.sh"
  q_result=$?
  [ "$q_result" = 0 ] || return
  q_deadline=$(($(date +%s) + q_check_seconds))
  q_limit=
  ! command -v timeout >/dev/null || q_limit="timeout $q_check_seconds"
  until q_said=$($q_limit sh -e "$q_job/check.sh" 2>&1); do
    if [ $? = "$q_gave_up" ] || [ "$(date +%s)" -ge "$q_deadline" ]; then
      q_result=check
      break
    fi
    sleep 0.2 2>/dev/null || sleep 1
  done
  [ -z "$q_said" ] || printf '%s\n' "$q_said"
}

# dd passes on what it reads at once, so the output can be shown live. When the disk is full, the rest is discarded, and
# the action goes on. The dd of uutils must write to a pipe: it empties a file when nothing more comes, or with notrunc
# holds the last read back.
record() {
  while before=$(wc -c <output) && dd bs=65536 count=64 | cat >>output; do
    size=$(wc -c <output)
    [ "$size" -gt "$before" ] || break
    if [ "$size" -ge 4194304 ]; then
      ln output output.first
      mv output output.previous && touch output
    fi
  done
  cat >/dev/null
}

{
  exec 6<&- # a daemon that the action starts must not inherit the lock
  q_result=1
  perform </dev/null 2>&1
  exec >/dev/null # the end of the output must not wait for a slow disk
  mv "$q_job/result" "$q_job/result.$q_result"
  flush &
} | record 2>/dev/null
