#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Switchovers and restarts of one node, under the writer.
source "$(dirname "$0")/lib.sh"

invocations() { on_each "$hosts" "systemctl show --value -p InvocationID $1"; } # unit

switch_and_restart() { # system
  local first chosen before
  start_lab 3 "$1"
  connect "$1"
  lab load
  first=$(lab leader)
  chosen=$(followers | tail -n 1)
  before=$(invocations "$1")
  exits 2 ctl switchover --to "host-$chosen"
  exits 2 ctl switchover --to '' --yes
  exits 1 ctl switchover --to host-9 --yes
  refused checks-failed switchover --to "host-$first" --yes
  expect_output 'is already the'
  expect_equal "the leader" "$(lab leader)" "$first"

  with_stabilisation ctl switchover --to "host-$chosen" --yes
  expect_equal "the leader" "$(lab leader)" "$chosen"
  with_stabilisation ctl switchover --yes
  expect_different "the leader" "$(lab leader)" "$chosen"
  expect_equal "the services' invocations" "$(invocations "$1")" "$before"

  first=$(lab leader)
  with_stabilisation ctl node restart "host-$first" --yes
  expect_different "the leader" "$(lab leader)" "$first"
  expect_equal "the restarted hosts" "$(invocations "$1" | grep -nvxF "$before" | cut -d : -f 1)" "$first"
  expect_unharmed
}

case_etcd() { switch_and_restart etcd; }
case_patroni() { switch_and_restart patroni; }

case_keepalived() {
  local first
  start_lab 2 keepalived
  connect keepalived
  lab load
  first=$(lab leader)
  refused checks-failed switchover --to "host-$first" --yes
  expect_output 'is already the owner'
  with_stabilisation ctl switchover --to "host-$((3 - first))" --yes
  expect_equal "the owner" "$(lab leader)" $((3 - first))
  with_stabilisation ctl switchover --yes
  expect_equal "the owner" "$(lab leader)" "$first"
  expect_unharmed

  on "$first" 'sed -i /nopreempt/d /etc/keepalived/keepalived.conf; systemctl reload keepalived'
  await_healthy
  refused checks-failed switchover --yes
  expect_output 'takes the address back'
  expect_equal "the owner" "$(lab leader)" "$first"
  trace reboot systemctl reboot
  ctl node reboot "host-$first" --yes # preemption is no obstacle to that
  expect_equal "reboots" "$(events reboot)" "$first"
}

# The first handover has no effect, as if the leadership had returned before the restart.
case_stopped_run() {
  local first
  start_lab 3 etcd
  first=$(lab leader)
  sed -i 's/^move_leader() ($/&\n  [ -e \/run\/may-move ] || exit 0/; s/^has_stepped_down() ($/&\n  [ -e \/run\/may-move ] || exit 0/' \
    "$(copy_definition etcd)/functions.sh"
  connect etcd --accept-system
  lab load
  exits 1 with_stabilisation ctl node restart "host-$first" --yes
  expect_stop still-leader 'hand over again: quoratectl run retry'
  on "$first" 'touch /run/may-move'
  ctl run retry
  expect_phase succeeded
  expect_different "the leader" "$(lab leader)" "$first"
  expect_unharmed
}

run_case "$@"
