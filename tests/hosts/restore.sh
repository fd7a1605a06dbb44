#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Backups of real etcd: their source, the test restore, the restore, and starting stopped members.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"
# shellcheck source=tests/hosts/etcd-layout.sh
source "$(dirname "$0")/etcd-layout.sh"

readonly restore=(backup restore latest --yes --confirm kv)
client_options=

kv() { on "$1" "etcdctl --command-timeout 20s --endpoints http${client_options:+s}://10.78.0.1$1:2379 $client_options $2"; } # host arguments
revision() { kv 1 'get a -w json' | jq .header.revision; }
cluster_id() { kv 1 'get a -w fields' | grep ClusterID; }
latest() { ctl_json backup list | jq -r ".backups[0].$1"; }
ways_out() { status_json | jq -r '[.recovery[]?.procedure | select(. != "")] | join(" ")'; }
stop_all() { on_each "$hosts" "systemctl stop $unit"; }

# The backup has the keys a and b.
back_up() {
  local command
  for command in 'put a 1' 'put b 2' 'put gone 3' 'del gone'; do kv 1 "$command" >/dev/null; done
  connect etcd --name kv
  ctl backup create --yes
  kv 1 'put later 4'
}

expect_keys() { # keys [hosts]
  local host
  for host in ${2:-$hosts}; do
    expect_equal "the keys on host-$host" "$(kv "$host" 'get "" --prefix --keys-only --consistency s' | xargs)" "$1"
  done
}

expect_restored() { # [hosts [exit status]]
  expect_phase succeeded
  expect_keys 'a b' "${1:-}"
  expect_nothing_owed
  exits "${2:-0}" ctl status
}

case_total_loss() {
  local id
  start_lab 3 etcd
  back_up
  id=$(cluster_id)
  expect_equal "the backup's version" "$(latest version)" "$(on 1 'etcd --version' | sed -n 's/^etcd Version: //p')"
  expect_equal "the last test" "$(latest lastTest)" null
  ctl backup test latest
  expect_output 'has 2 keys at revision 5'
  expect_equal "the last test" "$(latest lastTest.passed)" true
  expect_keys 'a b later'

  stop_all
  expect_equal "the ways out" "$(ways_out)" 'etcd-start etcd-restore'
  on_each "$hosts" 'rm -rf /var/lib/etcd /var/lib/quorate'
  exits 2 ctl status
  expect_output 'quoratectl backup restore latest'
  exits 1 grep Reinitialise "$output"
  refused nothing-to-start recover etcd-start --yes
  exits 2 ctl backup restore latest --yes --confirm other
  expect_output 'old. Every change since .* will be lost'
  expect_output 'Restart all clients afterwards'
  ctl "${restore[@]}"
  expect_output 'cannot keep revisions from falling'
  expect_restored
  expect_different "the cluster's ID, which shuts old members out" "$(cluster_id)" "$id"
  expect_equal "files of other users" "$(on 2 'find /var/lib/etcd/default ! -user etcd')" ''
  expect_equal "copies of the snapshot" "$(on_each "$hosts" 'ls /var/lib/quorate/packages')" ''
}

# Quorate is killed, and the power fails on a host whose database has been replaced, but whose log has not.
cut_power_during_swap() {
  local host
  forget_events
  hold swap
  ctl_start "${restore[@]}"
  await_event swap
  ctl_kill
  expect_output 'Revisions keep rising, unless'
  host=$(events swap)
  lab off "$host"
  lab on "$host"
  release swap
  expect_equal "etcd after the power cut" "$(on "$host" 'systemctl is-active kv || true')" inactive
}

# A tarball with TLS and a configuration file; the log is in a folder of its own, which on host-1 is a mount point.
case_interrupted() {
  local before host
  style=file release=3.5 unit=kv bin=/opt/kv
  deploy_etcd 3
  client_options="--cacert $tls/ca.crt --cert $tls/operator.cer --key $tls/private-part"
  stop_all
  on_each "$hosts" "ln -s $bin/etcdctl /usr/bin; mv /var/lib/etcd/data/member/wal /var/lib/etcd/log; echo 'wal-dir: /var/lib/etcd/log' >>/srv/kv/member.yml
    systemctl -q add-wants multi-user.target kv"
  on 1 'mount --bind /var/lib/etcd/log /var/lib/etcd/log'
  on_each "$hosts" 'systemctl start --no-block kv'
  back_up
  before=$(revision)

  trace swap mv '*/var/lib/etcd/log.before-*'
  cut_power_during_swap
  ctl run cancel || true
  expect_keys 'a b later'
  expect_nothing_owed

  cut_power_during_swap
  ctl run resume || ctl run retry
  expect_restored
  (($(revision) > before)) || fail "the revision fell"
  for host in $hosts; do
    on "$host" 'grep -q later /var/lib/etcd/data/member.before-*/snap/db; find /var/lib/etcd/log* -path "*before-*.wal" | grep -q .' ||
      fail "the former data of host-$host was not kept"
  done

  refused members-refused member reinitialise host-1 --yes
  expect_output 'log is a mount point'

  kv 1 'put later 5'
  before=$(revision)
  ctl "${restore[@]}"
  expect_restored
  (($(revision) > before)) || fail "the revision fell in the second restore"
  ctl member reinitialise host-3 --yes
  expect_keys 'a b' 3
}

expect_cancel_puts_data_back() {
  local id
  id=$(cluster_id)
  # Two members, a majority, have the snapshot when the run is cancelled.
  trace swap mv '*/member.before-*'
  hold swap
  ctl_start "${restore[@]}"
  await_event swap
  release swap "$(events swap)"
  await_event swap 2
  ctl_kill
  release swap
  ctl run cancel || true
  expect_phase cancelled
  expect_keys 'a b later'
  expect_equal "the cluster" "$(cluster_id)" "$id"
  expect_equal "the data folders" "$(on_each "$hosts" 'ls /var/lib/etcd/default' | xargs)" 'member member member'
  expect_nothing_owed
}

case_refused_cancelled_and_host_off() {
  local file
  start_lab 3 etcd
  back_up
  file=$(latest path)
  refuses_record() { # code jq
    cp "$file" copy.db
    jq "$2" "$file.json" >copy.db.json
    refused "$1" backup restore copy.db --yes --confirm kv
  }
  refuses_record other-cluster '.clusterId = "1"'
  refuses_record backup-newer '.version = "3.5.16"'
  refuses_record backup-damaged '.sha256 = "00"'
  rm copy.db.json
  printf x | dd of=copy.db bs=1 seek=9000 conv=notrunc status=none
  refused backup-refused backup restore copy.db --yes --confirm kv
  refused backup-refused backup test copy.db
  expect_output 'SHA-256 at its end'
  expect_equal "the test's record" "$(jq .testPassed copy.db.json)" false
  refuses_edit() { # sed script, pattern of the cause
    head -c -32 "$file" | LC_ALL=C sed "$1" >body
    { cat body && openssl dgst -sha256 -binary body; } >edited.db
    refused backup-refused backup restore edited.db --yes --confirm kv
    expect_output "$2"
  }
  refuses_edit 's/10\.78\.0\./10.79.0./g' 'another cluster'
  refuses_edit 's/clusterVersion3\.4/clusterVersion3.5/g' 'from etcd 3.5.0, which is newer'
  refused host-running "${restore[@]}" --off host-3
  expect_cancel_puts_data_back

  # One member's loss is no reason for a restore, and it supplies no backup.
  on 1 'systemctl stop etcd; rm -r /var/lib/etcd/default'
  exits 1 ctl status
  expect_output 'member reinitialise'
  expect_equal "the ways out" "$(ways_out)" ''
  refused gate-refused backup create host-1 --yes
  ctl backup create --yes
  expect_equal "the source" "$(latest node)" host-2
  exits 2 ctl backup restore "$file"
  expect_output "The backup .*$(ctl_json backup list | jq -r '.backups[1].id') is .* old"
  expect_output "There is a newer backup: $(latest id)"

  stop_all
  refuses_record backup-refused '.version = "3.5.16"'
  expect_output 'newer than the installed'
  on 2 'echo ETCD_FORCE_NEW_CLUSTER=true >>/etc/default/etcd'
  refused checks-failed recover etcd-start --yes
  expect_output recovery-flags
  on 2 'sed -i /FORCE_NEW/d /etc/default/etcd'
  with_stabilisation ctl recover etcd-start --yes
  expect_keys 'a b later' '2 3'
  on 1 '[ ! -e /var/lib/etcd/default ]' || fail "the member without data was started"

  # Earlier releases kept no record.
  rm "$(latest path)" "$file.json"
  lab off 1
  refused host-missing "${restore[@]}"
  expect_output '--off host-1'
  ctl "${restore[@]}" --off host-1
  expect_output 'were not recorded'
  expect_output 'host-2 has a newer backup'
  expect_restored '2 3' 1
  expect_output '2 of 2 voters ready'
}

case_full_database() {
  start_lab 3 etcd
  on_each "$hosts" 'echo ETCD_QUOTA_BACKEND_BYTES=2000000 >>/etc/default/etcd; systemctl restart etcd'
  await "a leader" kv 1 'put a 1'
  connect etcd --name kv
  on 1 'while head -c 200000 /dev/zero | tr "\0" x | etcdctl put b >/dev/null; do sleep 0.1; done'
  ctl backup create --yes
  ctl backup test latest
  expect_output 'NOSPACE alarm'
  exits 1 ctl "${restore[@]}"
  expect_stop '.*' 'database is full'
  ctl backup create --yes # beside the stopped run
  with_stabilisation ctl recover etcd-reclaim-space --yes
  kv 1 'put b 2'
  expect_keys 'a b'
}

run_case "$@"
