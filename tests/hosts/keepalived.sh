#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The keepalived definition on a real pair of hosts.
source "$(dirname "$0")/lib.sh"

start_pair() { # package
  deb=$1
  start_lab 2 keepalived
  trace_install
  connect keepalived --setting probe-url=http://10.78.0.100/
  owner=$(lab leader)
  standby=$((3 - owner))
  stage "$deb"
  plan keepalived-upgrade --package "$deb"
}

case_upgrade() {
  needs_old_versions
  [[ $(basename "$(packages haproxy)") != "$(basename "$(packages haproxy-old)")" ]] || skip "Debian 12 currently offers only one version of HAProxy"
  start_pair "$(packages haproxy)"
  lab load
  ctl upgrade --plan plan.yaml --yes
  expect_once_each install "$owner"
  expect_equal "the owner afterwards" "$(lab leader)" "$standby"
  for host in $hosts; do
    on "$host" 'systemctl is-active keepalived; /proc/$(systemctl show -p MainPID --value haproxy)/exe -v' |
      grep -F "version $(dpkg-deb --field "$deb" Version) " || fail "host-$host does not run the new version"
  done
  expect_unharmed
}

expect_no_upgrade() { # pattern of the cause
  refused checks-failed upgrade --plan plan.yaml --yes
  expect_output "$1"
  expect_equal "installations" "$(events install)" ""
  if [[ $(run_json 2>/dev/null | jq -r .phase) == paused ]]; then ctl run cancel; fi
}

case_unfit_pair() {
  start_pair "$(next_revision_of haproxy)"
  note "the standby is held in the FAULT state"
  on "$standby" 'echo 1 >/etc/keepalived/hold'
  await "the fault to be seen" is_unhealthy
  expect_no_upgrade "host-$standby"
  refused gate-refused node reboot "host-$owner" --yes
  on "$standby" 'echo 0 >/etc/keepalived/hold'
  await_healthy

  note "the owner has the address, but its neighbours cannot reach it"
  on "$standby" 'ip neigh replace 10.78.0.100 lladdr 02:00:00:00:00:fe dev eth0 nud permanent'
  expect_no_upgrade 'virtual address 10.78.0.100 does not respond'
  on "$standby" 'ip neigh del 10.78.0.100 dev eth0'

  note "the peer reaches the address, but this computer does not"
  lab in ip route add unreachable 10.78.0.100/32
  expect_no_upgrade 'from this computer failed'
  lab in ip route del unreachable 10.78.0.100/32

  note "a killed keepalived leaves the address behind"
  crash_keepalived "$owner"
  await "a second owner" on "$standby" 'ip address show | grep -F 10.78.0.100/'
  exits 2 ctl status
  expect_output 'left the virtual address behind'
  expect_no_upgrade "host-$owner"
}

# keepalived is started again when a run is cancelled after a failed installation.
case_cancel() {
  start_pair "$(next_revision_of haproxy)"
  lab load
  repack "$deb" "$folder/failing/${deb##*/}" "printf '#!/bin/sh\necho The preinst script gave up. >&2; exit 1\n' >DEBIAN/preinst; chmod 755 DEBIAN/preinst"
  stage "$folder"/failing/*.deb
  plan keepalived-upgrade --package "$folder"/failing/*.deb
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop operation-failed 'preinst script gave up|pre-installation script'
  expect_output 'Make sure that keepalived runs again'
  on "$standby" '! systemctl is-active keepalived' || fail "keepalived was not stopped for the installation"
  cancel_failed_run
  on "$standby" 'systemctl is-active keepalived' || fail "keepalived was not started again"
  expect_equal "installations" "$(events install)" "$standby"
  expect_unharmed
}

run_case "$@"
