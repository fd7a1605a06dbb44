#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# How many processes a poll starts on a host. The count depends neither on the machine nor on its load.
source "$(dirname "$0")/lib.sh"

readonly polls=9

# Records each fork of what Quorate runs on the host, and of nothing else.
trace_forks() { # host
  lab install "$1" strace
  lab run "$1" sh -es <<'SCRIPT'
cat >/usr/local/bin/sudo <<'PROGRAM'
#!/bin/sh
exec /usr/bin/sudo strace -fqq --seccomp-bpf -e trace=execve,fork,vfork,clone,clone3 -e signal=none \
  -e status=successful -A -o /run/forks /usr/bin/sudo "$@"
PROGRAM
chmod 755 /usr/local/bin/sudo
SCRIPT
}

# Prints how many processes each of the last polls has started. q_facts runs "df -Pk" once in every poll.
processes_of_polls() { # host
  on "$1" 'cat /run/forks' | awk '/ execve\(.*"df", "-Pk",/ { print count; count = 0 }
    /^[0-9]+ +(v?fork|clone3?)\(/ && !/CLONE_THREAD/ { ++count }' | tail -n "$polls"
}

# The median leaves out the comparison of etcd's data, which one poll a minute starts.
expect_cheap_poll() { # system host limit
  local counts median
  trace_forks "$2"
  ctl_json system test "$1" "host-$2" --ssh-config lab/ssh_config --repeat "$polls" >"$output"
  jq -e '.ready and all(.answers[]; .ok)' "$output" >/dev/null || fail "a part of the poll failed: $(<"$output")"
  counts=$(processes_of_polls "$2")
  note "processes in the polls of $1 on host-$2: $(xargs <<<"$counts")"
  expect_equal "the number of polls" "$(wc -l <<<"$counts")" "$polls"
  median=$(sort -n <<<"$counts" | sed -n "$((polls / 2 + 1))p")
  ((median > 0 && median <= $3)) || fail "a poll starts $median processes; the limit is $3"
}

case_etcd() {
  start_lab 1 etcd
  expect_cheap_poll etcd 1 30
}

case_patroni() {
  local host
  start_lab 3 patroni
  for host in $(lab leader) $(followers | head -n 1); do
    expect_cheap_poll patroni "$host" 60
  done
}

run_case "$@"
