#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The definitions mss-linux and mss-vm against the stand-in for MSS 14, with real etcd members and Kubernetes API servers.
source "$(dirname "$0")/appliance.sh"

readonly installer=lab/install-mss-14.1.0.sh
readonly warnings=(--accept={users-cut-off,manual-steps,no-lease,snapshot-taken,outage})

# The operator knows nothing but what the steps say.
operator() { # title host
  case $1 in
    "${stop_at:-}") walks_away=1 ;;
    'Install the online updates'* | 'Install the new updates'*) on "$2" 'appliance-console update-now' ;;
    'Install the upgrade'*) on "$2" 'appliance-console upgrade' ;;
    # This node stays Ready for longer than the stabilisation time after the step is confirmed.
    'Reboot host-1') on 1 'systemd-run -q --on-active=15 --timer-property=AccuracySec=100ms appliance-console reboot' ;;
    Reboot*) on "$2" 'systemd-run -q appliance-console reboot' ;;
    Check*) if [[ $(on "$2" 'appliance-console updates') == 0 ]]; then value=no; else value=yes; fi ;;
    'Start SSH'*) on "$2" 'appliance-console start-ssh' ;;
    'Stop SSH'*) on "$2" 'appliance-console stop-ssh' ;;
    'Power off'*) on_each "$hosts" 'systemctl stop csp csp-etcd nginx' ;;
    Revert*) on_each "$hosts" 'rm -r /var/opt/opentext/csp /var/lib/rpm; rm -rf /var/lib/quorate/*; tar -xf /var/tmp/snapshot.tar -C /' ;;
    'Power on'*) on_each "$hosts" 'systemctl enable -q --now csp nginx' ;;
    'Shut down, revert'*) operator 'Power off' && operator Revert && operator 'Power on' ;;
    Delete*) on "$2" "appliance-console delete ${1#Delete }" ;;
    Join*)
      told=$instructions
      join_as_told || note "the join failed" ;;
  esac
}

join_as_told() {
  if [[ $told =~ \"sudo\ (cspctl\ cluster\ join[^\"]*)\" ]]; then
    on 2 "${BASH_REMATCH[1]/TOKEN/$(on 1 'cspctl cluster token')}"
  else
    on 2 'appliance-console join host-1'
  fi
}

start_mss() { # linux|vm hosts [members]
  "$source_dir/tests/lab/build-kube.sh" --check >/dev/null || missing "the Kubernetes of the lab is not built (./dev lab)"
  start_lab "$2" mss "$1" "${3:-$2}"
  hosts=$(seq "${3:-$2}")
  with_kubeconfig=(--setting kubeconfig="$folder/lab/kubeconfig")
  [[ $1 == linux ]] || with_kubeconfig+=(--ca lab/ca.crt)
}

plan_installer() { # [options of connect…]
  connect_stand_in mss-linux "$@"
  stage "$installer"
  plan mss-linux-upgrade --package "$installer"
}

expect_upgraded() { # event
  expect_vendor_order
  expect_nothing_owed
  expect_once_each "$1"
  expect_equal "scalings" "$(events scale | wc -w)" 1
  on_each "$hosts" 'rpm -q mss-14.1.0; systemctl -q is-enabled csp; curl -fksS https://localhost/ping'
}

case_linux_upgrade() {
  start_mss linux 3
  home=$folder/second-console connect mss-linux --setting version-file=/etc/hostname
  home=$folder/second-console ctl status
  expect_output 'check the setting version-file'
  plan_installer
  operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_upgraded install
}

# The installer of the second node fails its verification, and that of the third asks about a PGP key.
case_linux_installer_fails() {
  start_mss linux 3
  plan_installer "${with_kubeconfig[@]}"
  on 2 'touch /run/fail-verify'
  on 3 'rm /etc/csp/vendor-key'
  exits 1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_stop operation-failed 'AppArmor'
  expect_equal "installations" "$(events install)" '1 2'
  on 2 'rm /run/fail-verify; cspctl verify; cspctl start; cspctl enable'
  exits 1 ctl run confirm
  expect_stop operation-failed 'unknown key'
  on 3 'echo y | /var/lib/quorate/packages/*/install-mss-14.1.0.sh'
  ctl run confirm
  expect_upgraded install
}

# The second node does not come back by itself, Quorate is killed at a guided step, and the first scaling fails.
case_vm_update() {
  start_mss vm 3
  connect_stand_in mss-vm "${with_kubeconfig[@]}"
  plan mss-vm-update
  on 2 'touch /run/fail-boot'
  stop_at='Reboot host-2' operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  ctl_kill
  on 1 'touch /run/fail-scale'
  (
    await "the reboot of host-2" on 2 'test ! -e /run/fail-boot'
    sleep 20 # twice the stabilisation time; a run that goes on meanwhile is recorded as a violation
    on 2 'cspctl start; cspctl enable'
  ) &
  exits 1 operate operator run resume
  expect_stop operation-failed 'could not be scaled'
  on 1 'rm /run/fail-scale'
  operate operator run retry
  expect_upgraded upgrade
  expect_once_each reboot
  expect_equal "online updates" "$(events update)" '1 1 2 3'
  on_each "$hosts" '! systemctl -q is-active ssh'
}

# The first attempt is refused, because the new node has another product. The run must not take that for a join.
join_node() { # linux|vm
  local definition
  start_mss "$1" 2 1
  definition=$(copy_definition "mss-$1")
  sed -i 's/check-timeout: 15 min/check-timeout: 20 s/' "$definition/system.yaml"
  [[ $1 == vm ]] || with_kubeconfig=()
  connect_stand_in "mss-$1" "${with_kubeconfig[@]}" --accept-system
  ctl plan --procedure "mss-$1-join" --param new-node=host-1 -o plan.yaml
  exits 1 ctl upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_stop operation-failed 'already a member'
  cancel_failed_run

  ctl plan --procedure "mss-$1-join" --param new-node=host-2 -o plan.yaml
  on 2 'echo mss hacloud >/var/opt/opentext/csp/state/products'
  exits 1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_stop operation-failed 'does not list host-2 as Ready'
  on 2 'echo mss >/var/opt/opentext/csp/state/products'
  join_as_told
  await "host-2 to join" on 1 'cspctl status | grep -x "host-2 Ready"'
  operate operator run retry
  expect_vendor_order
  hosts=$(seq 2) home=$folder/second-console
  # shellcheck disable=SC2317 # connect calls it
  is_healthy() { # two voters have none to spare, so the status is "at risk"
    { ctl_json status || (($? == 1)); } | jq -e '[.nodes[].state] == ["ready", "ready"]'
  }
  connect "mss-$1" "${with_kubeconfig[@]}"
}
case_linux_join() { join_node linux; }
case_vm_join() { join_node vm; }

# All at one instant: a later snapshot would hold committed entries that the others overwrite, and its etcd would not start.
take_snapshots() {
  on_each "$hosts" 'systemctl kill -s STOP csp-etcd'
  on_each "$hosts" 'tar -cf /var/tmp/snapshot.tar -C / var/opt/opentext/csp var/lib/rpm'
  on_each "$hosts" 'systemctl kill -s CONT csp-etcd'
}

expect_reverted() {
  expect_output 'Order: (host-., ){2}host-.\.'
  on_each "$hosts" 'rpm -q mss-14.0.1; curl -fksS https://localhost/ping'
  expect_equal "scalings" "$(events scale)" ''
}

# Host 3 is lost. No healthy node may be removed in its place.
remove_node() { # linux|vm
  on 3 'systemctl stop csp csp-etcd nginx ssh'
  await "host-3 to be missed" on 1 'cspctl status | grep -x "host-3 NotReady"'
  ctl plan --procedure "mss-$1-remove" --param old-node=host-2 -o plan.yaml
  exits 1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_stop operation-failed 'host-3 first'
  cancel_failed_run
  ctl plan --procedure "mss-$1-remove" --param old-node=host-3 -o plan.yaml
  operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_equal "the nodes" "$(on 1 'cspctl status' | xargs)" 'host-1 Ready host-2 Ready'
}

case_linux_cancelled() {
  start_mss linux 3
  plan_installer
  note "nodes of different versions are not scaled"
  on 2 'rm /etc/csp/vendor-key'
  exits 1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  cancel_failed_run
  expect_output 'cspctl cluster scale'
  exits 1 ctl recover mss-linux-scale --yes
  expect_stop operation-failed 'cannot be scaled yet'
  cancel_failed_run
  expect_equal "scalings" "$(events scale)" ''
  await_verdict 2 '503'

  note "after the last node, only the scaling is left"
  on 2 'touch /etc/csp/vendor-key'
  plan mss-linux-upgrade --package "$installer"
  ctl_start upgrade --plan plan.yaml --yes "${warnings[@]}" --accept mixed-versions
  guided 'Remove obsolete activation files'
  await_event install 3
  ctl run cancel
  exits 1 ctl_wait
  expect_phase cancelled
  expect_output 'cspctl cluster scale'
  ctl recover mss-linux-scale --yes
  expect_upgraded install
}

case_linux_revert_and_remove() {
  start_mss linux 3
  take_snapshots
  plan_installer
  on 1 'touch /run/fail-verify'
  exits 1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  operate operator run rollback --yes "${warnings[@]}"
  expect_reverted
  remove_node linux
}

case_vm_revert_and_remove() {
  start_mss vm 3
  take_snapshots
  connect_stand_in mss-vm "${with_kubeconfig[@]}"
  plan mss-vm-update
  stop_at='Reboot host-1' operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  ctl run deny
  exits 1 ctl_wait
  await_verdict 2 '503'
  on 1 'systemctl stop csp csp-etcd nginx' # the kubeconfig names this node
  operate operator run rollback --yes "${warnings[@]}"
  expect_reverted
  remove_node vm
}

run_case "$@"
