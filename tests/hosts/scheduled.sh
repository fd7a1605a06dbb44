#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A scheduled run, as its owner and a colleague see it.
source "$(dirname "$0")/lib.sh"

readonly day_seconds=120 evening_seconds=75 # for the work before each start; beside another lab, the preflight alone takes 30 s

plan_for_later() { plan etcd-restart --earliest-start "$(date -d "$1 seconds" +%FT%T)"; }
run_is() { run_json | jq -e "$1"; }
colleague_sees() { { colleague ctl status || true; } && grep -i "$1" "$output"; }
alerts() { jq -r .kind alerts.log | xargs; }

# Starts the run as the guide does, from a session that then hangs up.
schedule_and_log_out() {
  # shellcheck disable=SC2016
  lab in setsid --fork --wait sh -c 'setsid nohup "$@" >driver.log 2>&1 </dev/null &
    echo $! >pid
    until [ -s driver.log ]; do sleep 0.1; done
    kill -HUP 0' - "$quoratectl" --home "$home" upgrade --plan plan.yaml --yes || true
  driver=$(<pid)
}
has_driver_ended() { ! grep -s '^State:.[^Z]' "/proc/$driver/status"; }

case_overnight() {
  local leader
  start_lab 3 etcd
  trace restart systemctl '*restart*'
  connect etcd
  colleague connect etcd
  refused no-alerts alerts test
  export QUORATE_ALERT_COMMAND="sh -c \"sleep 1; cat >>$folder/alerts.log\""
  ctl alerts test
  expect_equal "the alerts" "$(alerts)" other
  : >alerts.log

  plan_for_later "$day_seconds"
  schedule_and_log_out
  await "the colleague to see the run" colleague_sees scheduled
  cat "$output"
  colleague exits 2 ctl node reboot "host-$(followers | head -n 1)"
  expect_output 'has scheduled'
  colleague ctl backup create --yes
  ctl backup create --yes
  leader=$(lab leader)
  on "$leader" 'systemctl stop etcd; systemctl start etcd' # the leader changes during the day
  ctl run list
  expect_output 'Scheduled for'
  expect_equal "restarts before the start" "$(events restart)" ''
  await "the run to end" has_driver_ended
  driver=
  cat driver.log alerts.log
  expect_phase succeeded
  expect_once_each restart
  expect_equal "the alerts" "$(alerts)" 'run-started run-ended'

  : >alerts.log
  plan_for_later "$evening_seconds"
  ctl_start upgrade --plan plan.yaml --yes
  await "the run to be scheduled" run_is '.phase == "scheduled"'
  ctl_kill
  await "the start to be missed" run_is '.attention.code == "start-missed"'
  expect_stop start-missed 'Quorate was not running'
  on "$leader" 'systemctl stop etcd'
  exits 1 ctl run resume
  expect_stop start-refused "host-$leader"
  on "$leader" 'systemctl start etcd'
  await_healthy
  colleague ctl status
  colleague ctl backup create --yes
  ctl run cancel
  expect_once_each restart
  expect_equal "the alerts" "$(alerts)" 'run-waits run-ended'
}

run_case "$@"
