# SPDX-License-Identifier: GPL-3.0-or-later
# Runs a round of preflight checks in the background, because polls share the connection and must not wait for a slow
# check. A few workers take the checks from a queue, and a check's time starts when it is taken.
# Inspector.cpp sets q_seconds, q_count and q_queue_seconds, and defines q_checks, which calls q_check for each.
# With q_queue_seconds=0, the checks run one after another.
# shellcheck shell=sh disable=SC2154,SC2016,SC2034

# MARKER NUMBER SCRIPT. Writes an answer like that of q_answer in session.sh, unless another worker has taken the check.
q_check() {
  q_file=$q_folder/answer.$2 q_status=0
  { printf '\n%s:%s\n' "$1" "$2" >"$q_file"; } 2>/dev/null || return 0
  head -c 1048577 <"$q_folder/pipe.$2" >>"$q_file" 6<&- &
  q_run_check "$2" "$3" >"$q_folder/pipe.$2" 2>&1 6<&-
  set -- "$1" "$2" "$?"
  # A process that hangs on a file system survives its time limit, and keeps the pipe open.
  [ "$q_status" != 124 ] || { sleep 1 && kill "$!"; }
  wait "$!"
  printf '\n%s=%s' "$1" "$3" >>"$q_file" && true >"$q_folder/ended.$2"
}

# NUMBER SCRIPT. It uses resources/standard/unknown.sh.
q_run_check() {
  [ -z "$q_broken" ] || (fail_unknown "$q_broken") || return
  export q_unknowns="$q_folder/unknown.$1" q_request_seconds=6 # a poll's requests get 2 s
  set -- sh -ec "$2"
  ! command -v timeout >/dev/null || set -- with_timeout "$q_seconds" 2 "$@"
  "$@"
  q_status=$?
  status_unless_unknown "$q_status"
}

# The checks must not starve the service or its polls. With "set -C", only one worker can create a check's answer.
q_worker() {
  # shellcheck disable=SC2086 # the first field is the process, and the nineteenth its niceness
  read -r q_stat </proc/self/stat && set -- $q_stat && renice "$((${19} + 10))" -p "$1"
  set -C
  q_checks
}

q_has_idle_processor() { read -r _ _ _ q_running _ </proc/loadavg && [ "${q_running%/*}" -le "$q_processors" ]; }

# Checks that wait or hang must not hold up the rest. So another worker starts each second in which a processor is idle,
# and at the latest after $q_queue_seconds. In the end, this deletes answers that nobody has fetched.
q_supervise() {
  q_waited=0
  while sleep 1 && [ -d "$q_folder" ] && [ ! -e "$q_folder/answer.$((q_count - 1))" ]; do
    [ "$q_queue_seconds" != 0 ] || continue
    [ $((q_waited += 1)) -ge "$q_queue_seconds" ] || q_has_idle_processor || continue
    q_waited=0
    (exec 6<"$q_folder" && { flock -s 6 || true; } && q_worker) &
  done
  q_waited=0
  while [ -d "$q_folder" ] && [ $((q_waited += 3)) -lt $((q_seconds + 60)) ]; do sleep 3; done
  [ ! -d "$q_folder" ] || rm -rf "$q_folder"
}

# The answers wait in memory, so this works on a full disk. What the checks share may hold passwords, and is not
# written anywhere else.
q_make_folder() {
  if { q_folder=$(mktemp -d /run/quorate-checks.XXXXXX) ||
    q_folder=$(mktemp -d /dev/shm/quorate-checks.XXXXXX); } 2>/dev/null; then
    export q_readings="$q_folder"
  else
    q_folder=$(mktemp -d) || return
  fi
  set --
  while [ $# -lt "$q_count" ]; do set -- "$@" "$q_folder/pipe.$#"; done
  mkfifo "$@"
}

q_detach() { (exec </dev/null >/dev/null 2>&1 && "$1") & }

q_inspect() {
  cd / || return
  [ -f "$package_dir/.staged" ] || package='' package_dir=''
  q_broken=$(need_basic_tools 2>&1)
  q_make_folder || return
  q_processors=1 q_workers=1 q_workers_max=4
  if [ "$q_queue_seconds" != 0 ] && [ "$q_count" -gt 1 ]; then
    { q_processors=$(nproc) || q_processors=1; } 2>/dev/null
    q_workers=$((q_processors < q_workers_max ? q_processors : q_workers_max))
  fi
  exec 6<"$q_folder"
  flock -s 6 2>/dev/null
  while [ $((q_workers -= 1)) -ge 0 ]; do q_detach q_worker; done
  exec 6<&-
  q_detach q_supervise
  q_inspected "$q_folder" "$q_count"
}
