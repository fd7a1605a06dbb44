#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The etcd definition on real hosts: its procedures, and the ways in which an installation can go wrong.
source "$(dirname "$0")/lib.sh"

start_etcd() { # [hosts]
  start_lab "${1:-3}" etcd
  deb=$(packages etcd)
  trace_install
  connect etcd
}

prepare_upgrade() { # [package [options…]]
  stage "${1:-$deb}" "${@:2}"
  plan etcd-upgrade --package "${1:-$deb}" "${@:2}"
}

expect_snapshot() {
  local snapshot
  snapshot=$(find "$folder" -path "$folder/lab" -prune -o -type f -name '*etcd-snapshot.db' -print -quit)
  [[ -n $snapshot ]] || fail "no snapshot was downloaded"
  lab put 1 /var/tmp "$snapshot"
  on 1 "etcdctl snapshot status '/var/tmp/${snapshot##*/}'" || fail "the snapshot is not valid"
}

# The commands of the manual, with the console killed during the first installation.
case_upgrade() {
  start_etcd
  trace snapshot etcdctl '*snapshot\ save*'
  cp "$deb" .
  deb=${deb##*/}
  lab load
  refused package-sha256-mismatch package stage "$deb" --sha256 "$(printf %064d 0)"
  ctl package stage "$deb" --sha256 "$(sha256 "$deb")"
  ctl plan --procedure etcd-upgrade --package "$deb" --param stabilisation="10 s" -o plan.yaml
  grep -q 'force-confold' plan.yaml || fail "the plan does not show the commands"
  local leader
  leader=$(lab leader)
  hold install
  ctl_start upgrade --plan plan.yaml --yes
  await_event install
  has_occurred snapshot || fail "the installation began before the snapshot"
  ctl_kill
  release install
  ctl run resume
  expect_phase succeeded
  expect_once_each install "$leader"
  expect_equal "number of snapshots" "$(events snapshot | wc -w)" 1
  expect_etcd_version 3.5
  expect_snapshot
  expect_unharmed
}

case_five_hosts() {
  start_etcd 5
  trace move-leader etcdctl '*move-leader*'
  lab load
  prepare_upgrade
  local leader
  leader=$(lab leader)
  ctl upgrade --plan plan.yaml --yes
  expect_once_each install "$leader"
  expect_equal "handovers" "$(events move-leader)" "$leader"
  expect_etcd_version 3.5
  expect_unharmed
}

case_apt() {
  start_etcd
  trace unpack dpkg '*--unpack\ *'
  # The repository also offers a newer version than the pinned one.
  repack "$deb" "$folder/newer/etcd-server_3.5.99-1_amd64.deb" "sed -i 's/^Version: .*/Version: 3.5.99-1/' DEBIAN/control"
  lab repository "$deb" "$folder"/newer/*.deb
  lab load
  local version
  version=$(dpkg-deb --field "$deb" Version)
  plan etcd-upgrade-apt --param "version=$version"
  ctl upgrade --plan plan.yaml --yes
  expect_once_each unpack
  expect_equal "installed package" "$(on 1 "dpkg-query -W -f '\${Version}' etcd-server")" "$version"
  expect_etcd_version 3.5
  expect_unharmed
}

# Every member needs a client certificate, and a local policy keeps the package from restarting etcd.
case_tls_without_restart() {
  start_lab 3 etcd
  trace_install
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=etcd -keyout etcd.key -out etcd.crt \
    -addext subjectAltName=IP:127.0.0.1,IP:10.78.0.11,IP:10.78.0.12,IP:10.78.0.13 2>/dev/null
  for host in $hosts; do
    lab put "$host" /etc/etcd etcd.key etcd.crt
    on "$host" 'sed -i "/CLIENT_URLS/s/http:/https:/g" /etc/default/etcd
      printf "ETCD_%s\n" CERT_FILE=/etc/etcd/etcd.crt KEY_FILE=/etc/etcd/etcd.key TRUSTED_CA_FILE=/etc/etcd/etcd.crt \
        CLIENT_CERT_AUTH=true >>/etc/default/etcd
      printf "#!/bin/sh\nexit 101\n" >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d
      systemctl restart etcd'
  done
  connect etcd --setting endpoint=https://127.0.0.1:2379 --setting ca-file=/etc/etcd/etcd.crt \
    --setting cert-file=/etc/etcd/etcd.crt --setting key-file=/etc/etcd/etcd.key
  prepare_upgrade "$(packages etcd)"
  ctl upgrade --plan plan.yaml --yes
  expect_once_each install
  for host in $hosts; do
    on "$host" '/proc/$(systemctl show -p MainPID --value etcd)/exe --version' | grep 'etcd Version: 3.5' ||
      fail "host-$host still runs the old program"
  done
}

# dpkg exits with 0, but the service is dead: the file claims to be newer and contains etcd 3.4.
case_dead_service() {
  start_lab 3 etcd
  for host in $hosts; do
    lab put "$host" /var/tmp "$(packages etcd)"
    on "$host" 'dpkg -i /var/tmp/etcd-server_*.deb >/dev/null'
  done
  await "the cluster version 3.5" on 1 'curl -s 127.0.0.1:2379/version | grep "cluster...3.5"'
  trace_install
  connect etcd
  lab load
  refused package-not-newer plan --procedure etcd-upgrade --package "$(packages etcd-old)" -o plan.yaml
  cp "$(packages etcd-old)" etcd-server_3.5.99-1_amd64.deb
  prepare_upgrade etcd-server_3.5.99-1_amd64.deb
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop operation-failed 'cannot be downgraded'
  expect_equal "number of installations" "$(events install | wc -w)" 1
  expect_unharmed
}

# dpkg exits with 1 and leaves the new program on disk while the old one serves.
case_half_installed() {
  start_etcd
  lab load
  repack "$deb" "$folder/unmet/${deb##*/}" "sed -i 's/^Depends: /&libmissing1, /' DEBIAN/control"
  refused package-refused package stage "$folder"/unmet/*.deb --sha256 "$(sha256 "$folder"/unmet/*.deb)"
  expect_output libmissing1
  repack "$deb" "$folder/failing/${deb##*/}" "sed -i '1a echo The postinst script gave up. >\&2; exit 1' DEBIAN/postinst"
  prepare_upgrade "$folder"/failing/*.deb
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop operation-failed 'postinst script gave up|post-installation script'
  local host
  host=$(events install)
  expect_equal "number of installations" "$(wc -w <<<"$host")" 1
  on "$host" 'etcd --version' | grep 'etcd Version: 3.5' || fail "the new program is not on disk"
  expect_equal "reported versions" "$(ctl_json status | jq -c '[.nodes[].version[:3]] | unique')" '["3.4"]'
  cancel_failed_run
  # A rolling restart must not upgrade that member by surprise.
  plan etcd-restart --nodes "host-$host"
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop operation-failed 'restart would change the version'
  expect_etcd_version 3.4
  expect_unharmed
}

# The package brings another version of a configuration file that the operator has edited.
case_edited_configuration() {
  start_etcd
  repack "$deb" "$folder/changed/${deb##*/}" "echo '# A new default.' >>etc/default/etcd"
  prepare_upgrade "$folder"/changed/*.deb
  ctl upgrade --plan plan.yaml --yes
  on 1 'grep -q ETCD_INITIAL_CLUSTER=host-1 /etc/default/etcd && test -e /etc/default/etcd.dpkg-dist' ||
    fail "the operator's configuration was not kept"
  expect_once_each install
  expect_etcd_version 3.5
}

# The definition installs the package without a restart, so the old process keeps serving.
case_not_restarted() {
  start_lab 3 etcd
  trace_install
  sed -i '/!= "\$before"/d' "$(copy_definition etcd)/system.yaml"
  sed -i '/wait-back/,/limit/{s/limit: .*/limit: 20 s/;/expected/d}' "$home/systems/etcd/etcd-upgrade.yaml"
  for host in $hosts; do on "$host" 'printf "#!/bin/sh\nexit 101\n" >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d'; done
  refused system-not-accepted connect --system etcd --ssh-config lab/ssh_config --environment test host-1 host-2 host-3
  expect_output accept-system
  connect etcd --accept-system
  prepare_upgrade "$(packages etcd)"
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop 'wrong-version|limit-passed' '3\.4|restart'
  expect_equal "number of installations" "$(events install | wc -w)" 1
}

case_unsupported_path() {
  start_etcd
  cp "$deb" etcd-server_3.6.0-1_amd64.deb
  refused unsupported-path plan --procedure etcd-upgrade --package etcd-server_3.6.0-1_amd64.deb -o plan.yaml
  expect_output '3\.6\.0'
}

# A member that is down, frozen or cut off from its peers is not ready, and then no other member may leave.
case_not_ready() {
  start_etcd
  local other victim fault
  { read -r victim && read -r other; } < <(followers)
  for fault in 'systemctl stop etcd|systemctl start etcd' \
    'systemctl kill -s STOP etcd|systemctl kill -s CONT etcd' \
    'nft "add table ip t; add chain ip t c { type filter hook input priority 0; }; add rule ip t c ip saddr 10.78.0.11-10.78.0.13 drop"|nft flush ruleset'; do
    on "$victim" "${fault%|*}"
    note "${fault%|*}"
    exits 1 ctl status
    refused gate-refused node reboot "host-$other" --yes
    expect_output "host-$victim"
    on "$victim" "${fault#*|}"
    await_healthy
  done
  # When all members are down, starting one must not wait for a quorum that needs the others.
  for host in $hosts; do on "$host" 'systemctl stop etcd'; done
  local start
  start=$(sed -n '/^  start-service:/{n;s/^ *run: //p}' "$source_dir/resources/systems/etcd/system.yaml")
  for host in $hosts; do on "$host" "service=etcd; timeout 20 $start"; done
  await_healthy
}

run_case "$@"
