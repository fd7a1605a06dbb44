# SPDX-License-Identifier: GPL-3.0-or-later
# Runs preflight checks in the background, because polls share the connection and must not wait for a slow check.
# shellcheck shell=sh disable=SC2154,SC2016,SC2034 # Inspector.cpp sets q_seconds and defines q_checks

q_check() { # MARKER NAME SCRIPT
  q_script=$3 q_number=$2
  q_answer "$1" "$2" 'q_run_check 2>&1'
}

# It uses resources/standard/unknown.sh.
q_run_check() {
  q_limit=
  [ -z "$q_broken" ] || fail_unknown "$q_broken"
  ! command -v timeout >/dev/null || q_limit="timeout -k 2 $q_seconds"
  # shellcheck disable=SC2086 # a program and its options
  watch_unknowns "${q_folder:+$q_folder/unknown.$q_number}" $q_limit sh -ec "$q_script"
}

# FOLDER. Waits a moment, then prints the answers or "pending FOLDER".
q_inspected() {
  q_naps_left=20
  while [ $((q_naps_left -= 1)) -ge 0 ]; do
    [ -d "$1" ] || return
    if [ -e "$1/answers" ]; then
      cat "$1/answers" && rm -f "$1/answers" "$1"/unknown.* && rmdir "$1"
      return
    fi
    sleep 0.025 2>/dev/null || { sleep 1; break; }
  done
  printf 'pending %s' "$1"
}

# The answers wait in memory, so this works on a full disk. They are deleted if nobody fetches them.
q_inspect() {
  cd / || return
  [ -f "$package_dir/.staged" ] || package='' package_dir=''
  q_broken=$(need_basic_tools 2>&1)
  q_folder=$(mktemp -d /run/quorate-checks.XXXXXX 2>/dev/null || mktemp -d /dev/shm/quorate-checks.XXXXXX 2>/dev/null) || { q_checks; return; }
  (
    exec </dev/null >/dev/null 2>&1
    q_checks >"$q_folder/part" && mv "$q_folder/part" "$q_folder/answers"
    while [ -d "$q_folder" ] && [ $((q_seconds -= 1)) -gt 0 ]; do sleep 1; done
    rm -rf "$q_folder"
  ) &
  q_inspected "$q_folder"
}
