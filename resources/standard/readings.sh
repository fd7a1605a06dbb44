# SPDX-License-Identifier: GPL-3.0-or-later
# What one check has read, the other checks of its round need not read again. resources/node/inspect.sh gives each round
# the folder $q_readings, which is in memory and ends with the round. Polls and actions have none, and so always read
# afresh.
# shellcheck shell=sh

# 'VARIABLE…' FUNCTION [ARGUMENT…]. Calls a function that sets these variables, unless this round has their values from
# a call with the same arguments. A failure is never kept, so each check meets it for itself.
read_once() {
  reading_locate "$@"
  if [ -n "$q_reading" ] && [ -e "$q_reading.whole" ]; then
    # shellcheck source=/dev/null
    . "$q_reading"
    return 0
  fi
  reading_call "$@"
  set -- "$?" "$@"
  [ "$1" = 0 ] || return "$1"
  shift
  [ -s "${q_unknowns-}" ] || reading_keep "$@" 2>/dev/null || true
}

# COMMAND… The same for its output. Like a substitution, it may print nothing of a command that fails.
print_once() {
  [ -n "${q_readings-}" ] || {
    "$@"
    return
  }
  read_once q_output read_output "$@"
  set -- "$?"
  print_line "$q_output"
  return "$1"
}

# For a check that waits for a change: the rest of this shell neither uses nor keeps readings.
read_afresh() { unset q_readings; }

read_output() { q_output=$("$@"); }

reading_call() {
  shift
  "$@"
}

# Sets $q_reading to the file of this call, or empties it. No two calls may get the same name.
reading_locate() {
  q_reading='' q_rest=''
  [ -n "${q_readings-}" ] || return 0
  for q_argument; do
    case $q_argument in *[\|\\]*) return 0 ;; esac
    q_rest=$q_rest$q_argument'|'
  done
  until [ "$q_rest" = "${q_rest%%/*}" ]; do
    q_reading=$q_reading${q_rest%%/*}\\
    q_rest=${q_rest#*/}
  done
  q_reading=$q_readings/$q_reading$q_rest
}

# Of two checks that have read the same at once, only the first can create the file.
reading_keep() {
  reading_locate "$@"
  [ -n "$q_reading" ] || return
  q_assignments=''
  eval "set -- $1"
  for q_variable; do
    eval "q_rest=\${$q_variable-}"
    q_assignments="$q_assignments $q_variable='"
    while case $q_rest in *\'*) ;; *) false ;; esac do
      q_assignments="$q_assignments${q_rest%%\'*}'\\''"
      q_rest=${q_rest#*\'}
    done
    q_assignments="$q_assignments$q_rest'"
  done
  case $- in *C*) set -- -C ;; *) set -- +C ;; esac
  set -C
  printf '%s\n' "$q_assignments" >"$q_reading" && true >"$q_reading.whole"
  set "$1"
}
