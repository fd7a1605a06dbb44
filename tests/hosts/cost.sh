#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# How many processes a poll, the preflight checks and the list of updates start on the hosts.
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

# On a slow machine, the command waits longer, and polls meanwhile. So this counts only what its rounds of checks start:
# all that descends from the process which has made their pipes.
processes_of_rounds() { # host
  on "$1" 'cat /run/forks' | awk '
    /^[0-9]+ +(v?fork|clone3?)\(/ && !/CLONE_THREAD/ { parent[$NF] = $1 }
    / execve\(.*"mkfifo", "\/run\/quorate-checks/ { pipes[$1] }
    / execve\(.*\["(sleep|flock)", / { waits[$1] }
    END {
      for (id in pipes) round[parent[id]]
      for (id in parent) for (at = id; at in parent && !(id in waits); at = parent[at]) if (at in round) { ++count; break }
      print count + 0
    }'
}

expect_cheap_round() { # host, limit, arguments of quoratectl…
  local count
  on "$1" 'rm -f /run/forks'
  ctl "${@:3}" >/dev/null
  count=$(processes_of_rounds "$1")
  note "processes for '${*:3}' on host-$1: $count"
  ((count > 0 && count <= $2)) || fail "'${*:3}' starts $count processes; the limit is $2"
}

case_etcd() {
  start_lab 1 etcd
  expect_cheap_poll etcd 1 30
}

case_patroni() {
  local host
  start_lab 3 patroni
  for host in $(lab leader) $(followers | head -n 1); do
    expect_cheap_poll patroni "$host" 55
  done
  connect patroni
  lab repository "$(update_of small 1)"
  ctl updates --refresh
  expect_cheap_round "$(lab leader)" 580 preflight
  expect_cheap_round "$host" 520 preflight
  expect_cheap_round "$host" 270 updates
}

run_case "$@"
