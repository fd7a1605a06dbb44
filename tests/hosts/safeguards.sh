#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What every run does when a host does not come back whole, or not at all.
source "$(dirname "$0")/lib.sh"

readonly cancel_now_max=5 unplanned_max=30 cancel_max=30 # seconds

within() { # seconds command…
  local start=${EPOCHREALTIME/./} took
  "${@:2}"
  took=$(((${EPOCHREALTIME/./} - start) / 1000))
  note "'${*:2}' took $took ms"
  ((took <= $1 * 1000)) || fail "that is more than $1 s"
}

# Leaves the first installation waiting on the host $first.
start_held_upgrade() {
  start_lab 3 etcd
  trace_install
  connect etcd
  stage "$(packages etcd)"
  plan etcd-upgrade --package "$(packages etcd)"
  hold install
  ctl_start upgrade --plan plan.yaml --yes
  await_event install
  first=$(events install)
}

case_service_does_not_come_back() {
  start_lab 3 etcd
  on_each "$(followers)" "cd /etc/systemd/system
    printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >exporter.service
    mkdir -p etcd.service.d
    printf '[Service]\nExecStopPost=+/bin/systemctl stop --no-block exporter\n' >etcd.service.d/exporter.conf
    systemctl daemon-reload; systemctl enable --now exporter"
  connect etcd
  plan etcd-restart
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop not-whole 'exporter.service is no longer running'
  refused not-offered run override quorum-margin
  ctl_start run override missing:exporter.service --report report
  # On the second host, the service is merely slow to start.
  await "the comparison on the second host" is_comparing_second_host
  on_each "$(run_json | jq -r '.inspections[2].node | ltrimstr("host-")')" 'systemctl start exporter'
  ctl_wait
  expect_equal "overrides in the report" "$(jq -c '[.overrides[].check]' report/report.json)" '["missing:exporter.service"]'
  grep -q 'Failed, overridden by' report/report.html || fail "the report hides the override"
}
is_comparing_second_host() { run_json | jq -e '(.inspections | length) == 3 and (.sentence | test("exporter"))'; }

case_power_cut_then_cancel_now() {
  start_held_upgrade
  lab off "$first"
  within "$unplanned_max" await "the warning" grep -q "host-$first has stopped responding" driver.log
  within "$cancel_now_max" ctl run cancel --now
  expect_output "installation on host-$first may be incomplete"
  exits 1 ctl_wait
}

case_cancel_now_without_driver_or_hosts() {
  start_held_upgrade
  ctl_kill
  for host in $hosts; do lab off "$host"; done
  within "$cancel_now_max" ctl run cancel --now
  expect_output "may still be in progress on host-$first"
  expect_phase cancelled
}

case_cancel_after_failed_start() {
  start_held_upgrade
  on "$first" 'echo ETCD_ELECTION_TIMEOUT=soon >>/etc/default/etcd'
  release install
  exits 1 ctl_wait
  expect_stop operation-failed 'invalid value.*soon'
  expect_equal "lines of 'run show' with the cause, besides the job's output" "$(grep -v '^ *|' "$output" | grep -c 'invalid value.*soon')" 1
  within "$cancel_max" cancel_failed_run
  expect_output "Pending cleanup: The installation on host-$first"
  ctl backup create --yes
}

run_case "$@"
