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

run_case "$@"
