#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A run changes hands.
source "$(dirname "$0")/lib.sh"

readonly lease_left=20 # seconds

has_started_or_driver_ended() { grep 'has started' driver.log || ! kill -0 "$driver"; }
expect_epoch() { expect_equal "epochs" "$(on_each "$1" 'cut -d " " -f 1 /var/lib/quorate/epochs/*' | xargs)" "$2"; } # hosts numbers

# Starts an upgrade and holds its first installation, on $first_host. The package is then lost.
begin_upgrade() { # system package
  trace_install
  connect "$1" --name ours
  hosts=$(tac <<<"$hosts") colleague connect "$1" --name theirs
  cp "$2" .
  stage "${2##*/}"
  plan "$1-upgrade" --package "${2##*/}"
  hold install
  ctl_start upgrade --plan plan.yaml --yes
  await_event install
  first_host=$(events install) first_run=$(run_json | jq -r .id)
  rm "${2##*/}" plan.yaml
}

case_first_wakes_up() {
  local snapshot
  start_lab 3 etcd
  trace snapshot etcdctl '*snapshot\ save*'
  lab load
  begin_upgrade etcd "$(packages etcd)"
  colleague refused no-consent run take-over
  colleague refused lease-held run take-over --yes
  expect_output 'is still connected'

  sleeper=$driver
  trap 'kill -9 "${sleeper:-}" 2>/dev/null || true; clean_up' EXIT
  kill -STOP "$sleeper"
  mv driver.log sleeper.log
  snapshot=$(sha256 "$home"/backups/*/*.db)
  rm -r "$home/backups" colleague/backups
  shorten_lease "$hosts" "$lease_left"
  colleague ctl_start run take-over --yes --report report
  await "the take-over" has_started_or_driver_ended
  expect_epoch "$hosts" '2 2 2'
  release install "$first_host"
  await_event install 2

  note "the first coordinator wakes up"
  kill -CONT "$sleeper"
  exits 1 wait "$sleeper"
  sleeper=
  tee "$output" <sleeper.log
  expect_output 'was taken over by'
  expect_equal "the first run" "$(ctl_json run show "$first_run" | jq -r .run.phase)" taken-over
  refused not-offered run resume "$first_run"
  refused no-rollback run rollback "$first_run" --yes
  release install
  ctl_wait
  expect_output 'Waiting .* for the lease'
  expect_once_each install
  expect_equal "snapshots" "$(events snapshot | wc -w)" 1
  expect_equal "the colleague's snapshot" "$(sha256 colleague/backups/*/*.db)" "$snapshot"
  expect_equal "the link" "$(colleague run_json | jq -r .continues)" "$first_run"
  grep -q "continues run $first_run" report/report.html || fail "the report does not name the first run"
  colleague exits 3 ctl verify report/evidence.zip # unsigned
  colleague refused run-unknown run take-over --yes
  expect_etcd_version 3.5
  expect_unharmed
}

case_hand_over() {
  local accept
  start_lab 3 etcd
  begin_upgrade etcd "$(packages etcd)"
  ctl run hand-over
  exits 1 ctl_wait
  release install

  note "the plan has been edited, and the host's copy of the backup is gone"
  on_each "$hosts" "rm -f /var/lib/quorate/backups/*; cd /var/lib/quorate/runs/$first_run; cp plan.yaml /var/tmp
    sed -i 's/etcd_ctl snapshot save/echo edited \&\& &/' plan.yaml"
  colleague refused plan-differs run take-over --yes
  expect_output '^ +\+ .*echo edited'
  accept=$(grep -o 'plan-[0-9a-f]\{20\}' "$output")
  on_each "$hosts" "sed -i 's/echo edited/echo changed/' /var/lib/quorate/runs/*/plan.yaml"
  colleague refused plan-differs run take-over --yes --accept "$accept"
  on_each "$hosts" "test ! -e /var/lib/quorate/epochs; cp /var/tmp/plan.yaml /var/lib/quorate/runs/$first_run"

  hold install
  colleague ctl_start run take-over --yes
  await_event install 2
  ctl_kill
  expect_output 'The backup cannot be downloaded'
  exits 1 grep 'for the lease' "$output"

  note "a run without a driver is handed back, cancelled and rolled back"
  colleague ctl run hand-over
  ctl_start run take-over --yes
  await "the take-over" has_started_or_driver_ended
  ctl_kill
  expect_epoch "$hosts" '3 3 3'
  release install
  ctl run cancel
  expect_equal "installations" "$(events install | wc -w)" 2
  colleague exits 1 ctl run resume
  expect_output 'was taken over by'
  ctl run rollback --yes
  ctl run list
  expect_etcd_version 3.4
}

# The colleague lacks the procedure, and a value is not in the record.
case_own_procedure() {
  local value differences
  start_lab 1 etcd
  mkdir -p "$home/procedures"
  cat >"$home/procedures/clock.yaml" <<'YAML'
format: 1
id: clock
title: Compare the clock
system: etcd
needs-package: false
source: {document: Test, section: Clock}
versions: [{from: ">=3.0.0 <4.0.0", to: ">=3.0.0 <4.0.0"}]
users: {cut-off: false, impact: None.}
stabilisation: 10 s
undo: Nothing is changed.
checks: [all-nodes-ready]
values: [{id: time, title: Time}]
steps:
  - on-nodes:
      steps:
        - {do: run, action: read-clock, capture: time, title: Read the clock, limit: 2 min}
        - {do: manual, title: Compare, instructions: "It was {time}.", question: "Is that right?", limit: 1 h}
YAML
  connect etcd
  colleague connect etcd
  ctl plan --procedure clock -o plan.yaml
  ctl_start upgrade --plan plan.yaml --yes --accept manual-steps
  await "the manual step" is_guided_or_driver_ended 1
  value=$(grep -m 1 '^It was 2' driver.log)
  ctl run hand-over
  exits 1 ctl_wait
  colleague refused plan-differs run take-over --yes
  expect_output '^ +\+ +date -u'
  differences=$(grep -o 'plan-[0-9a-f]\{20\}' "$output")
  colleague refused run-active upgrade --plan plan.yaml --yes --accept manual-steps # although the procedure has no check for it
  colleague operate true run take-over --yes --accept "$differences"
  expect_output "$value"
  expect_output 'accepted a plan that differs'
}

case_pair_with_one_host_off() {
  needs_old_versions
  local other
  start_lab 2 keepalived
  begin_upgrade keepalived "$(packages haproxy)"
  other=$((3 - first_host))
  ctl_kill
  lab off "$first_host"
  colleague refused peer-not-confirmed run take-over --yes
  colleague refused peer-not-confirmed run take-over --yes --off "host-$other"
  shorten_lease "$other" "$lease_left"
  colleague ctl_start run take-over --yes --off "host-$first_host"
  await "the take-over" has_started_or_driver_ended
  expect_epoch "$other" 2
  lab on "$first_host"
  release install
  exits 1 ctl_wait
  colleague expect_stop job-lost 'restarted before the job recorded a result'
  expect_output 'Pending cleanup: Make sure that keepalived runs again'
  expect_equal "installations" "$(events install)" "$first_host"
  expect_epoch "$hosts" '2 2'
  exits 1 ctl run resume
  expect_output 'was taken over by'
  colleague ctl run retry
  expect_equal "installations" "$(events install)" "$first_host $first_host $other"
  colleague expect_nothing_owed
}

run_case "$@"
