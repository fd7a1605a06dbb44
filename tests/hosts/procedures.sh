#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The operating system update of the shipped systems, and the reboot of a leader. everyday.sh restarts etcd and Patroni.
source "$(dirname "$0")/lib.sh"

start_cluster() { # system hosts most-down
  system=$1 most_down=$3
  start_lab "$2" "$system"
  trace reboot systemctl reboot
  connect "$system"
}

begin_load() {
  await_healthy
  forget_events
  lab load
  leader=$(lab leader)
}

rolling_restart() { # service
  trace restart systemctl "restart*\\ $1"
  begin_load
  plan "$system-restart"
  ctl upgrade --plan plan.yaml --yes
  expect_once_each restart "$leader"
  expect_unharmed "$most_down"
}

# A single action hands over too.
reboot_leader() {
  begin_load
  ctl node reboot "host-$leader" --yes
  expect_output 'so Quorate first hands over'
  expect_equal "reboots" "$(events reboot)" "$leader"
  expect_unharmed "$most_down"
}

boot_id() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }

# The repository offers an update of an ordinary package, which is installed, and one of the cluster's software, which is not.
patch_os() { # package
  local before boots=()
  lab repository "$(update_of supervisor 99)" "$(update_of "$1" 99)"
  for host in $hosts; do
    boots[host]=$(boot_id "$host")
    # The host keeps answering for a while after the reboot command. That must not count as being back.
    on "$host" "systemd-run -q --unit slow-stop -p RemainAfterExit=yes -p After='ssh.service etcd.service' -p ExecStop='/bin/sleep $(beyond_stabilisation 4)' true"
  done
  before=$(on 1 "dpkg-query -W $1")
  begin_load
  plan "$system-patch-os"
  ctl upgrade --plan plan.yaml --yes
  expect_once_each reboot "$leader"
  for host in $hosts; do
    expect_different "the boot of host-$host" "$(boot_id "$host")" "${boots[host]}"
    expect_equal "the updated package" "$(on "$host" 'dpkg-query -W supervisor')" $'supervisor\t99'
    expect_equal "the cluster's software" "$(on "$host" "dpkg-query -W $1")" "$before"
  done
  expect_unharmed "$most_down"
}

case_etcd() {
  start_cluster etcd 3 1
  part reboot_leader
  part patch_os etcd-server
}

case_keepalived() {
  start_cluster keepalived 2 1
  part rolling_restart haproxy
  part patch_os haproxy
}

# A switchover restarts the old primary, and may restart a replica at the same time.
case_patroni() {
  start_cluster patroni 3 2
  part reboot_leader
  part patch_os patroni
}

run_case "$@"
