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
    'Reboot host-1') on 1 "systemd-run -q --on-active=$(beyond_stabilisation 5) --timer-property=AccuracySec=100ms appliance-console reboot" ;;
    Reboot*) on "$2" 'systemd-run -q appliance-console reboot' ;;
    Check*) value=$(on "$2" 'appliance-console updates' | sed 's/^0$/no/; s/^[0-9]\+$/yes/') ;;
    'Start SSH'*) on "$2" 'appliance-console start-ssh' ;;
    'Stop SSH'*) on "$2" 'appliance-console stop-ssh' ;;
    'Power off'*) on_each "$hosts" 'systemctl stop csp csp-etcd nginx' ;;
    Revert*) on_each "$hosts" 'rm -r /var/opt/opentext/csp /var/lib/rpm; rm -rf /var/lib/quorate/*; tar -xf /var/tmp/snapshot.tar -C /' ;;
    'Power on'*) on_each "$hosts" 'systemctl enable -q --now csp nginx' ;;
    'Shut down, revert'*) operator 'Power off'; operator Revert; operator 'Power on' ;;
    'Restore all nodes') operator 'Power off'; operator Revert; on_each "$hosts" 'systemd-run -q systemctl reboot' ;;
    'Run the installer'* | Uninstall*) [[ $instructions =~ \"sudo\ ([^\"]*)\" ]] && on "$2" "cd /root; echo y | ${BASH_REMATCH[1]}" ;;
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
  expect_no_match "a reason is repeated" -E '(No node is serving.*){2}' "$output"
  expect_upgraded install
}

# The installer of the second node fails its verification, and that of the third asks about a PGP key.
case_linux_installer_fails() {
  start_mss linux 3
  plan_installer "${with_kubeconfig[@]}"
  on 2 'touch /run/fail-verify'
  on 3 'rm /etc/csp/vendor-key'
  ends_with=1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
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
    sleep "$(beyond_stabilisation 10)" # a run that goes on meanwhile is recorded as a violation
    on 2 'cspctl start; cspctl enable'
  ) &
  ends_with=1 operate operator run resume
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
  ends_with=1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  expect_stop operation-failed 'does not list host-2 as Ready'
  on 2 'echo mss >/var/opt/opentext/csp/state/products'
  join_as_told
  await "host-2 to join" on 1 'cspctl status | grep -x "host-2 Ready"'
  operate operator run retry
  expect_vendor_order
  hosts=$(seq 2) home=$folder/second-console
  # shellcheck disable=SC2317 # connect calls it
  is_healthy() { # two voters have none to spare, so the status is "at risk"
    { ctl_json status || (($? == 1)); } | jq -ne '[input.nodes[].state] == ["ready", "ready"]'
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
  ends_with=1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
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
  ends_with=1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  cancel_failed_run
  expect_output 'cspctl cluster scale'
  exits 1 ctl recover mss-linux-scale --yes
  expect_stop operation-failed 'cannot be scaled yet'
  cancel_failed_run
  expect_equal "scalings" "$(events scale)" ''
  await_verdict 2 '503'

  note "after the last node, only the scaling is left"
  on 2 'touch /etc/csp/vendor-key'
  stabilisation=$stabilisation_window # the run is cancelled before it gets to the scaling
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
  ends_with=1 operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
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

# The hosts share this machine's hardware, so their kernel's answers are replaced.
make_suitable() { # host
  lab run "$1" sh -es <<'SCRIPT'
cd /var/tmp
printf '#!/bin/sh\necho 8\n' | install /dev/stdin /usr/local/bin/nproc
sed 's/^MemTotal:.*/MemTotal: 15900000 kB/' /proc/meminfo >meminfo
mount --bind meminfo /proc/meminfo
echo Filename >swaps
[ ! -e /proc/swaps ] || mount --bind swaps /proc/swaps
printf 'ID=rocky\nVERSION_ID=9.4\n' >/etc/os-release
mkdir -p /var/opt/opentext/csp /etc/rpm
cp -a /var/opt/opentext/csp .
mount -t tmpfs -o size=120G none /var/opt/opentext
mv csp /var/opt/opentext/
echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
printf '%s\n' 'Name: tools' 'Version: 1' 'Release: 1' 'Summary: s' 'License: none' 'BuildArch: noarch' \
  'Provides: gawk wget haveged zip bind-utils sysstat strongswan open-iscsi nfs-utils sos' %description %files >tools.spec
rpmbuild --quiet -bb -D '_topdir /var/tmp' tools.spec
rpm --quiet -i RPMS/noarch/tools-*.rpm
SCRIPT
}

connect_new_hosts() { # names…
  ctl connect --system mss-linux --ssh-config "$folder/lab/ssh_config" --environment test "$@"
}

# The third host is listed by an alias that the others cannot resolve.
case_linux_requirements() {
  local host
  start_lab 3
  sed -i 's/^Host host-3$/Host host-three/' lab/ssh_config
  for host in $hosts; do make_suitable "$host"; done
  connect_new_hosts host-1 host-2 host-three
  expect_json '[.checks[] | select(.id | IN("tcp-ports", "udp-port")).outcome] == [range(6) | "passed"] and all(.checks[]; .blocks | not)' \
    preflight --procedure mss-linux-requirements
  note "a program on an optional port is reported, but the run needs no acceptance"
  on 2 'systemd-run -q python3 -m http.server 3000'
  await "port 3000 to be taken" on 2 'ss -Hlnt | grep :3000'
  ctl cluster read-only off
  ctl plan --procedure mss-linux-requirements -o plan.yaml
  ctl upgrade --plan plan.yaml --yes
  expect_no_match "hosts without MSS were reported as an outage" -E 'Quorum|not served' "$output"
  expect_json '.run.stepList | length == 3 and all(.output | test("8 CPU cores"))' run show

  on 1 'sed -i s/8/4/ /usr/local/bin/nproc; echo "MemTotal: 8000000 kB" >/var/tmp/meminfo; mount -o remount,size=20G /var/opt/opentext
    echo "/swapfile none swap sw" >>/etc/fstab; systemd-run -q python3 -m http.server 443'
  on 2 'sed -i s/9.4/8.10/ /etc/os-release; rpm -e tools'
  on 3 'nft "table inet test { chain in { type filter hook input priority 0; ip saddr 10.78.0.11 tcp dport 2380 reject with tcp reset;
    ip saddr 10.78.0.11 tcp dport 6443 drop; ip saddr 10.78.0.12 udp dport 8472 drop; }; }"'
  exits 1 ctl_json preflight --procedure mss-linux-requirements >found.json
  expect_equal "the findings" "$(jq -r '.checks[] | select(.blocks) | "\(.node):\(.id)"' found.json | sort | xargs)" \
    "$(echo host-1:{cores,disk,free-ports,memory,swap,tcp-ports} host-2:{operating-system,required-packages} host-three:udp-port)"
  expect_equal "the notes" "$(jq -r '.checks[] | select(.id == "optional-ports" and .outcome != "passed").node' found.json)" host-2
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_output 'has 4 CPU cores'
  expect_output 'host-three on TCP port 2380, 6443'
  expect_output haveged
  expect_output '8472 from host-2'
  on_each "$hosts" 'ss -Hlntu' >listeners
  expect_no_match "a port test is still listening" -E ':(2379|8472) ' listeners
}

case_linux_install() {
  start_mss linux 2 0
  hosts=$(seq 2)
  make_suitable 1
  make_suitable 2
  connect_new_hosts host-1 host-2
  await_status 2 'Not installed'
  expect_no_match "hosts without MSS were reported as a broken cluster" -Ei 'quorum|revert' "$output"
  ctl cluster read-only off
  stage "$installer"
  ctl plan --procedure mss-linux-install --package "$installer" -o plan.yaml
  operate operator upgrade --plan plan.yaml --yes --accept={manual-steps,odd-voters}
  expect_vendor_order
  expect_once_each install
  expect_equal "the nodes" "$(on 1 'cspctl status' | xargs)" 'host-1 Ready host-2 Ready'

  note "only the last node can be uninstalled"
  refused wrong-cluster plan --procedure mss-linux-uninstall -o plan.yaml
  on 1 'appliance-console delete host-2'
  home=$folder/second-console
  connect_new_hosts host-1
  ctl cluster read-only off
  ctl plan --procedure mss-linux-uninstall -o plan.yaml
  operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  on 1 'test ! -e /opt/opentext'
}

case_linux_tasks() {
  local verify
  start_mss linux 3
  on 2 'appliance-console redeploy mss-mss-server; appliance-console pod-ready'
  on 3 'appliance-console redeploy mss-mss-server-tools'
  connect_stand_in mss-linux
  ctl service logs mss-mss-server
  expect_equal "the log" "$(grep -o 'Started on .*' "$output")" 'Started on host-2'
  ctl task verify
  on 3 'touch /run/fail-verify'
  exits 1 ctl task verify
  expect_output AppArmor
  exits 1 ctl task migrate
  expect_output 'one node, but it has 3'

  note "a redeployment is proved by new pods that are ready"
  exits 1 ctl service redeploy mss-server
  expect_output 'There is no service mss-server'
  exits 1 ctl service redeploy mss-mss-server
  expect_output 'Redeploy All'
  verify=(task redeploy --param service=mss-mss-server --verify --since "$(date -u +%FT%TZ)")
  exits 1 ctl "${verify[@]}"
  expect_output 'has not been replaced'
  on 2 'appliance-console redeploy mss-mss-server'
  exits 1 ctl "${verify[@]}"
  expect_output 'is not ready'
  on 2 'appliance-console pod-ready'
  ctl "${verify[@]}"

  exits 1 ctl node shutdown host-2
  expect_output 'shut down host-2 from'
  plan mss-linux-reboot --nodes host-2
  # shellcheck disable=SC2317 # operate calls it
  reboots() { on "$2" 'echo "$(date +%s.%N) reboot $(uname -n)" >>/var/log/trace; systemd-run -q systemctl reboot'; }
  operate reboots upgrade --plan plan.yaml --yes --accept manual-steps
  expect_equal "reboots" "$(events reboot)" 2
  on 3 'systemctl stop csp csp-etcd'
  exits 1 ctl node shutdown host-2
  expect_output host-3
  expect_no_match "the steps were shown although quorum would be lost" -q 'kubectl drain' "$output"
}

vm_tasks() {
  local activation=activation.advanced_authentication-14.0.1.jaw
  echo opaque >$activation
  exits 1 ctl product add $activation
  expect_output "Activate New, and choose /.*/$activation"
  exits 1 ctl service set mss-mss-server timeout=5
  expect_output 'the key timeout, and give it this value: 5'
  exits 1 ctl service front https://10.78.0.11:9443/
  expect_output 'management.server.iis.url=https://10.78.0.11:9443/mss'
  exits 1 ctl task dns-name --param name=10.78.0.11
  expect_output 'as the Cluster DNS Name'
  exits 3 ctl task load-balancer --param name=10.78.0.11 --verify
  expect_output 'ping responds'
}

vm_scale_and_restore() {
  ctl task migrate --dry-run
  expect_output 'Configure Settings > Migration'
  on 1 'appliance-console update-now; appliance-console upgrade'
  await_verdict 2 '503'
  exits 1 ctl task product-remove --param name=proxy --verify
  expect_output 503
  operate operator recover mss-vm-scale --yes "${warnings[@]}"
  expect_equal "scalings" "$(events scale)" 1
  plan mss-vm-restore
  operate operator upgrade --plan plan.yaml --yes "${warnings[@]}"
  on 1 'rpm -q mss-14.0.1; curl -fksS https://localhost/ping'
}

case_vm_single() {
  start_mss vm 1
  take_snapshots
  connect_stand_in mss-vm "${with_kubeconfig[@]}"
  part vm_tasks
  part vm_scale_and_restore
}

run_case "$@"
