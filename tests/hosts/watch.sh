#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What Quorate says about a service, compared with what the lab's independent writer experiences.
# QUORATE_CALM_SECONDS sets how long the "calm" cases watch.
source "$(dirname "$0")/lib.sh"

readonly calm_seconds=${QUORATE_CALM_SECONDS:-90}
readonly frozen_seconds=6 cut_off_seconds=20
readonly notice_seconds=20 # A pulse, two polls that wait 4 s for PostgreSQL, a rest between them and a discovery take up to 17 s.

# Every status that is published for a busy, healthy cluster is green. A service that then hangs is noticed.
stays_calm() { # hosts system
  start_lab "$1" "$2"
  connect "$2"
  lab load
  await_status 0
  ctl_start --json status --watch
  sleep "$calm_seconds"
  expect_equal "the verdicts" "$(grep '^{' driver.log | jq -sc 'map(.service | [.state, .verified, .problems[].text]) | unique')" \
    '[["serving",true]]'
  expect_unharmed 0
  local began=$SECONDS log=$home/logs/quoratectl-polls.log lines
  on 1 "systemctl kill --signal STOP $(service_of "$2")"
  lines=$(wc -l <"$log")
  await "the hang to be noticed" watch_shows 1 false
  note "the hang was noticed after $((SECONDS - began)) s"
  ((SECONDS - began <= notice_seconds)) || fail "that is too late"
  sed "1,${lines}d" "$log" | grep ' host-1: ' | sed -n 1,3p | grep -v q_pulse || fail "no pulse noticed the hang"
  ctl_kill >/dev/null
}

case_calm_etcd() { stays_calm 3 etcd; }
case_calm_galera() { stays_calm 3 galera; }
case_calm_keepalived() { stays_calm 2 keepalived; }
case_calm_patroni() { stays_calm 3 patroni; }

has_no_probe() { on "$1" '! ls -d /run/quorate/probe.*'; }

# Starts a rolling restart under the writer, and holds it on its first node.
hold_restart() { # hosts system
  start_lab "$1" "$2"
  trace restart systemctl '*restart*'
  connect "$2"
  plan "$2-restart"
  hold restart
  lab load
  ctl_start upgrade --plan plan.yaml --yes
  await_event restart
  await "the probe" availability '.spans != []'
}

freeze() { # unit
  on_each "$hosts" "systemctl kill --signal STOP $1"
  sleep "$frozen_seconds"
  on_each "$hosts" "systemctl kill --signal CONT $1"
  await_healthy
}

expect_agreement() {
  local probe writer host
  ctl run pause
  release restart
  ctl_wait || expect_phase paused
  availability .spans | jq -c '.[]'
  expect_output ' from a test client on host-.* were interrupted; the longest interruption was'
  lab verdict || true # the freeze has broken its rule
  probe=$(availability .longestInterruptionMs)
  writer=$(jq '.longestPause * 1000 | round' lab/load.json)
  note "the longest interruption: $probe ms by the probe, $writer ms by the writer"
  ((writer >= frozen_seconds * 1000)) || fail "the writer was not interrupted"
  ((probe - writer <= difference_max_ms && writer - probe <= difference_max_ms)) || fail "they disagree"
  for host in $hosts; do await "the probe on host-$host to end" has_no_probe "$host"; done
}

case_probe_agrees() {
  QUORATE_ETCD_WRITE_TIMEOUT=0.3 hold_restart 3 etcd
  freeze etcd
  expect_agreement
  availability "first(.spans[] | select(.served | not)).source != \"host-$(events restart | cut -c 1)\"" ||
    fail "the probe ran on the host that was being worked on"
  ctl run report --report report
  # The time without data, which follows the verdict, grows while the paused run has no driver.
  grep -qF "$(availability .sentence | jq -r 'split(" There is no data")[0]')" report/*.html || fail "the report lacks the sentence"
  expect_outage_comes_first
}

# Needs a paused run on etcd.
expect_outage_comes_first() {
  on_each "$hosts" 'systemctl stop etcd'
  QUORATE_ALERT_COMMAND="tee -a $folder/alerts.json" exits 1 ctl run resume
  expect_output '^Users are not served\. '
  jq -se 'any(.kind == "run-waits" and .severity == "error" and (.title | test("Users are not served")))' alerts.json ||
    fail "no alert says that users are not served"
  ctl run show
  expect_output '^Users were not served when the run last checked'
  ctl recover etcd-start --param 'stabilisation=1 s' --yes
}

# The balancer keeps choosing an API server whose etcd member hangs, while the others serve.
case_probe_kubeadm() {
  local follower
  needs_kubeadm
  hold_restart 3 kubeadm
  read -r follower < <(followers)
  for _ in 1 2 3; do on "$follower" "pkill -STOP -x etcd; sleep $frozen_seconds; pkill -CONT -x etcd; sleep 3"; done
  on_each "$hosts" 'pkill -STOP -x etcd'
  sleep "$frozen_seconds"
  on_each "$hosts" 'pkill -CONT -x etcd'
  await_healthy
  expect_agreement
  expect_equal "the number of interruptions" "$(availability '[.spans[] | select(.served | not)] | length')" 1
}

# Only SSH is cut, so clients notice nothing.
case_lost_connection_is_a_gap() {
  hold_restart 2 keepalived
  on_each "$hosts" 'ip rule add ipproto tcp sport 22 blackhole'
  sleep "$cut_off_seconds"
  on_each "$hosts" 'ip rule del ipproto tcp sport 22 blackhole'
  release restart
  ctl_wait
  expect_output 'There is no data for'
  expect_unharmed
  expect_no_false_interruption
}

run_case "$@"
