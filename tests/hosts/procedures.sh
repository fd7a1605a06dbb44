#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The rolling restart and the operating system update of every shipped system, and the reboot of a leader.
source "$(dirname "$0")/lib.sh"

rolling_restart() { # system hosts service most-down
  start_lab "$2" "$1"
  trace restart systemctl "restart*\\ $3"
  connect "$1"
  lab load
  local leader
  leader=$(lab leader)
  plan "$1-restart"
  ctl upgrade --plan plan.yaml --yes
  expect_once_each restart "$leader"
  expect_unharmed "$4"
}

boot_id() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }

# The repository offers an update of an ordinary package, which is installed, and one of the cluster's software, which is not.
patch_os() { # system hosts package most-down
  local leader before boots=()
  start_lab "$2" "$1"
  lab repository "$(update_of supervisor 99)" "$(update_of "$3" 99)"
  trace reboot systemctl reboot
  for host in $hosts; do
    boots[host]=$(boot_id "$host")
    # The host keeps answering for a while after the reboot command. That must not count as being back.
    on "$host" "systemd-run -q --unit slow-stop -p RemainAfterExit=yes -p After='ssh.service etcd.service' -p ExecStop='/bin/sleep $(beyond_stabilisation 4)' true"
  done
  before=$(on 1 "dpkg-query -W $3")
  connect "$1"
  lab load
  leader=$(lab leader)
  plan "$1-patch-os"
  ctl upgrade --plan plan.yaml --yes
  expect_once_each reboot "$leader"
  for host in $hosts; do
    expect_different "the boot of host-$host" "$(boot_id "$host")" "${boots[host]}"
    expect_equal "the updated package" "$(on "$host" 'dpkg-query -W supervisor')" $'supervisor\t99'
    expect_equal "the cluster's software" "$(on "$host" "dpkg-query -W $3")" "$before"
  done
  expect_unharmed "$4"
}

case_etcd_restart() { rolling_restart etcd 3 etcd 1; }
case_keepalived_restart() { rolling_restart keepalived 2 haproxy 1; }
case_patroni_restart() { rolling_restart patroni 3 patroni 2; }
case_etcd_patch_os() { patch_os etcd 3 etcd-server 1; }
case_keepalived_patch_os() { patch_os keepalived 2 haproxy 1; }
case_patroni_patch_os() { patch_os patroni 3 patroni 2; }

# A single action hands over too.
reboot_leader() { # system most-down
  local leader
  start_lab 3 "$1"
  trace reboot systemctl reboot
  connect "$1"
  leader=$(lab leader)
  lab load
  ctl node reboot "host-$leader" --yes
  expect_output 'so Quorate first hands over'
  expect_equal "reboots" "$(events reboot)" "$leader"
  expect_unharmed "$2"
}

case_etcd_reboot_leader() { reboot_leader etcd 1; }
# A switchover restarts the old primary, and may restart a replica at the same time.
case_patroni_reboot_leader() { reboot_leader patroni 2; }

run_case "$@"
