# SPDX-License-Identifier: GPL-3.0-or-later
# Runs preflight checks in the background, because polls share the connection and must not wait for a slow check.
# shellcheck shell=sh disable=SC2154,SC2016,SC2034 # Inspector.cpp sets q_seconds and defines q_checks

q_check() { # MARKER NAME SCRIPT; like q_answer in session.sh
  exec 5<&0
  {
    q_run_check "$2" "$3" </dev/null 2>&1 3>&- 5<&- 6<&-
    printf '\n%s=%s' "$1" "$?"
  } | q_print_in_turn "$1" "$2"
}

# NAME SCRIPT. It uses resources/standard/unknown.sh.
q_run_check() {
  [ -z "$q_broken" ] || (fail_unknown "$q_broken") || return
  export q_unknowns="${q_folder:+$q_folder/unknown.$1}" q_request_seconds=6 # a poll's requests get 2 s
  set -- sh -ec "$2"
  [ -z "$q_nice" ] || set -- nice "$@"
  ! command -v timeout >/dev/null || set -- with_timeout "$q_seconds" 2 "$@"
  "$@"
  status_unless_unknown $?
}

# FOLDER. Waits a moment, then prints the answers or "pending FOLDER". The folder is locked while the checks run.
q_inspected() {
  [ -d "$1" ] || return
  flock -w 0.5 6 2>/dev/null 6<"$1"
  [ -e "$1/answers" ] || q_nap # BusyBox's flock cannot wait
  if [ -e "$1/answers" ]; then
    cat "$1/answers" && rm -f "$1/answers" "$1"/unknown.* && rmdir "$1"
  else
    printf 'pending %s' "$1"
  fi
}

# The answers wait in memory, so this works on a full disk. They are deleted if nobody fetches them.
q_inspect() {
  cd / || return
  [ -f "$package_dir/.staged" ] || package='' package_dir=''
  q_broken=$(need_basic_tools 2>&1)
  unit_save_properties
  q_nice=$(nice echo works 2>/dev/null) # all checks start at once, and must not starve the service or its polls
  q_folder=$(mktemp -d /run/quorate-checks.XXXXXX 2>/dev/null ||
    mktemp -d /dev/shm/quorate-checks.XXXXXX 2>/dev/null) || {
    q_checks
    return
  }
  exec 6<"$q_folder"
  flock 6 2>/dev/null
  (
    exec </dev/null >/dev/null 2>&1
    q_checks >"$q_folder/part" && mv "$q_folder/part" "$q_folder/answers"
    exec 6<&-
    while [ -d "$q_folder" ] && [ $((q_seconds -= 1)) -gt 0 ]; do sleep 1; done
    rm -rf "$q_folder"
  ) &
  exec 6<&-
  q_inspected "$q_folder"
}
