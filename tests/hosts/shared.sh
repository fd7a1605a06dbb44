#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Patroni, its etcd and keepalived on the same three hosts, connected as three clusters.
source "$(dirname "$0")/lib.sh"

is_operational() { run_ctl status --cluster "$1"; }

# Each cluster knows the hosts by other names.
add_cluster() { # system
  local host
  for host in $hosts; do
    printf 'Host %s-%s\n' "$1" "$host"
    ssh -F "$folder/lab/ssh_config" -TG "host-$host" | grep -E '^(hostname|user|identityfile|userknownhostsfile|hostkeyalias) '
  done >"$1.config"
  ctl connect --system "$1" --name "$1" --ssh-config "$folder/$1.config" --environment test "$1"-{1,2,3}
  await "$1 to be operational" is_operational "$1"
}

start_shared() {
  start_lab 3 keepalived
  lab setup patroni
  trace switchover patronictl '*switchover*'
  trace reboot systemctl reboot
  primary=$(lab leader)
  { read -r first && read -r second; } < <(followers)
}

# Ansible's inventory leads to the three clusters, and a colleague gets them from an export.
expect_clusters_of_inventory() {
  local home=$folder/first config=$folder/lab/ssh_config
  printf '%s\n' '[orders]' 'host-[1:3]' '[staging:children]' orders '[again]' 'second ansible_host=host-2' >inventory.ini
  ANSIBLE_HOME=$folder/ansible LC_ALL=C.UTF-8 ansible-inventory -i inventory.ini --list </dev/null 2>&1 | cat >inventory.json
  ctl discover --inventory inventory.json --ssh-config "$config" -o proposed
  expect_equal "the proposals" "$(jq -r '[.name, .environment, .nodes[].id] | join(" ")' proposed/*.json)" \
    "$(printf 'orders-%s staging host-1 host-2 host-3\n' etcd keepalived patroni)"
  ctl connect proposed --ssh-config "$config"
  ctl clusters export -o exported
  home=$folder/colleague
  ctl connect exported --ssh-config "$config"
  ctl clusters export -o returned
  diff -r exported returned || fail "the colleague's export differs"
  await "the colleague's Patroni to be operational" is_operational orders-patroni
  ctl discover --inventory inventory.json --ssh-config "$config"
  expect_equal "the clusters that are marked" "$(grep -c 'Already connected' "$output")" 3
}

case_reboot() {
  start_shared
  expect_clusters_of_inventory
  on_each "$hosts" 'echo 0123456789abcdef0123456789abcdef >/etc/machine-id' # clones
  add_cluster keepalived
  ctl preflight || true
  expect_output 'also runs .*Patroni'
  add_cluster etcd
  add_cluster patroni

  note "an etcd member is down"
  on "$first" 'systemctl stop etcd'
  refused checks-failed node reboot "keepalived-$second" --cluster keepalived --yes
  expect_output 'also a node of the cluster etcd'
  exits 1 ctl node reboot "keepalived-$second" --cluster keepalived --yes --override shared-host
  on "$first" 'systemctl start etcd'
  await "etcd to recover" is_operational etcd

  note "both replicas are down"
  on_each "$first $second" 'systemctl stop patroni'
  refused checks-failed node reboot "etcd-$primary" --cluster etcd --yes
  expect_output 'also a node of the cluster patroni'
  expect_equal "reboots" "$(events reboot)" ""
  on_each "$first $second" 'systemctl start patroni'
  await "Patroni to recover" is_operational patroni

  note "the primary is switched over before another cluster reboots it"
  lab load
  ctl node reboot "etcd-$primary" --cluster etcd --yes
  expect_output 'leads the cluster patroni, so Quorate first hands over'
  expect_equal "switchovers" "$(events switchover)" "$primary"
  expect_equal "reboots" "$(events reboot)" "$primary"
  expect_unharmed 2
}

case_patch_os() {
  local name before
  start_shared
  for name in supervisor etcd-server patroni haproxy; do update_of "$name" 99; done
  lab repository ./*.deb
  before=$(on "$primary" 'dpkg-query -W etcd-server patroni haproxy')
  trace drain systemctl 'stop*keepalived*'
  for name in etcd patroni keepalived; do add_cluster "$name"; done
  lab load
  plan etcd-patch-os --cluster etcd --nodes "etcd-$primary,etcd-$first"
  ctl upgrade --plan plan.yaml --cluster etcd --yes
  [[ $(events switchover) == "$primary"* ]] || fail "the primary was not switched over"
  expect_equal "hosts on which keepalived was stopped" "$(events drain)" "$(events reboot)"
  expect_equal "the updated package" "$(on "$primary" 'dpkg-query -W supervisor')" $'supervisor\t99'
  expect_equal "the clusters' software" "$(on "$primary" 'dpkg-query -W etcd-server patroni haproxy')" "$before"
  for name in etcd patroni keepalived; do await "$name to be operational" is_operational "$name"; done
  on_each "$hosts" '[ ! -e /run/quorate/lease ]'
  expect_unharmed 2
}

run_case "$@"
