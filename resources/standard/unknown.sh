# SPDX-License-Identifier: GPL-3.0-or-later
# A read that fails is never an answer. The shell loses a failure in a pipeline, a condition or a substitution, so it is
# also noted in the file $q_unknowns. Whatever runs under unless_unknown, as every preflight check does, then ends as
# unknown.
# shellcheck shell=sh

# REASON
note_unknown() {
  printf '%s\n' "$*" >&2
  [ -z "${q_unknowns-}" ] || printf '%s\n' "$*" >>"$q_unknowns"
}

# REASON. core/system/HostChecks.h has the same exit status.
fail_unknown() {
  note_unknown "$@"
  exit 216
}

# COMMAND… For a command whose output may be empty.
observe_list() {
  { q_error=$(exec 2>&1 >&5 5>&- && "$@"); } 5>&1 && return
  (fail_unknown "$(printf '%.80s failed with status %s. %.200s' "$*" "$?" "$q_error" | head -n 1)")
}

# COMMAND… Prints its output, which must not be empty.
observe() { read_observed "$@" && printf '%s\n' "$q_observed"; }

# The same in $q_observed.
read_observed() {
  q_observed=$(observe_list "$@") || return
  [ -n "$q_observed" ] || (fail_unknown "$(printf %.80s "$*") returned nothing.")
}

# SECONDS GRACE COMMAND… Ends with 124 if the time ran out. timeout itself then also ends with 137, or
# with 125 in uutils.
with_timeout() {
  q_limit=$1 q_grace=$2 q_from=0 q_until=0 q_ending=0
  shift 2
  [ ! -r /proc/uptime ] || read -r q_from _ </proc/uptime
  timeout -k "$q_grace" "$q_limit" "$@" || q_ending=$?
  [ ! -r /proc/uptime ] || read -r q_until _ </proc/uptime
  case $q_ending in 125 | 137) [ $((${q_until%.*} - ${q_from%.*})) -lt "$q_limit" ] || return 124 ;; esac
  return "$q_ending"
}

# Every script reads the host through these programs, in too many places to watch each call.
need_basic_tools() (
  [ -d /run/systemd/system ] || exit 0
  set -f
  for command in 'awk 1' 'basename /' cat 'cut -c 1' 'dirname /' 'env echo /' 'find / -prune' 'grep /' 'head -n 1' \
    'ls -d /' 'paste -s' 'readlink -f /' 'realpath /' 'sed s/x//' sort 'stat -c %n /' 'tail -n 1' 'timeout 9 echo /' \
    'tr x y' uniq 'xargs echo' 'date +%s' 'id -u' 'uname -n' 'wc -l' \
    'findmnt -n /proc' 'getent passwd root' 'mountpoint /proc' 'systemctl show -p Version'; do
    # shellcheck disable=SC2086 # a program and its arguments
    { reply=$($command); } 2>/dev/null <<INPUT && [ -n "$reply" ] && continue
/
INPUT
    # Other users may be unable to reach systemd.
    case $command in systemctl*) [ "$(id -u)" = 0 ] || continue ;; esac
    fail_unknown "The program ${command%% *} is missing or does not work."
  done
)

# STATUS. Returns it, unless something has been noted.
status_unless_unknown() {
  [ -s "$q_unknowns" ] || return "$1"
  read -r q_first <"$q_unknowns"
  (fail_unknown "$q_first")
}

# FILE COMMAND… Passes on the command's exit status, unless something was noted in the file meanwhile.
watch_unknowns() (
  export q_unknowns="$1"
  shift
  set +e
  (
    set -e
    "$@"
  )
  status_unless_unknown $?
)

# COMMAND… For an action that reads a value or decides. Do not call it in a condition, which turns "set -e" off.
unless_unknown() (
  need_basic_tools || exit
  notes=$(mktemp /dev/shm/quorate.XXXXXX 2>/dev/null || mktemp) || fail_unknown "No temporary file can be created."
  trap 'rm -f "$notes"' EXIT
  watch_unknowns "$notes" "$@"
)
