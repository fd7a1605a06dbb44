#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Every shipped check, and every action that reads a value, with each of its sources missing, failing or silent (unknown.py).
# shellcheck disable=SC2016 # the hosts expand the quoted scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"
# shellcheck source=tests/hosts/etcd-layout.sh
source "$(dirname "$0")/etcd-layout.sh"

# Connects, and leaves on the host the variables with which Quorate runs the checks there.
prepare_subjects() { # system host [options of connect…]
  local definition
  definition=$(copy_definition "$1")/system.yaml
  sed -i 's|^preflight:$|&\n  variables: {title: Variables, run: "export -p >/var/tmp/variables", before: [any]}|' "$definition"
  connect "$1" --accept-system "${@:3}"
  ctl preflight >/dev/null || (($? == 1))
  copy_subjects "$1" "$2"
}

copy_subjects() { # system host
  subject_host=$2
  lab install "$2" strace
  tar -C "$source_dir" -cf - --transform 's|^resources/||;s|^core/system/||;s|^tests/hosts/||' resources/{node,standard,systems} \
    core/system/HostChecks.cpp tests/hosts/unknown.{py,txt} | lab run "$subject_host" sh -c 'mkdir -p /opt/unknown; tar -C /opt/unknown -xf -'
  on "$subject_host" "{ grep -v '^export q_\(unknowns\|readings\)=' /var/tmp/variables; echo 'service_units=$(service_of "$1") package_kinds=deb'; } >/opt/unknown/variables"
}

try_subjects() { lab run "$subject_host" python3 /opt/unknown/unknown.py "$@" </dev/null; }

# Calls a function of the library on that host.
with_library() { on "$subject_host" '. /opt/unknown/variables; for file in /opt/unknown/standard/*.sh; do . "$file"; done; '"$1"; }

try_etcd() {
  try_subjects etcd --action describe-cluster --action same-version-on-disk \
    --set '*/upgrade-rules' target_version=3.5.16 --set '*/cluster-version' target_version=3.4.23
}
case_etcd() {
  deploy_etcd 3
  prepare_subjects etcd 1
  try_etcd
}

try_galera() {
  try_subjects galera --but '*/action:*' --set '*/series' target_version=10.11.18 --set '*/rpm-series' 'installed_by=deb'
}
try_galera_position() { try_subjects galera --only '*/action:*'; }
case_galera() {
  start_lab 1 galera
  prepare_subjects galera 1
  part try_galera
  on 1 'systemctl stop mariadb'
  part try_galera_position
}

try_patroni() { try_subjects patroni --but '*/successor' --action same-version-on-disk; }
case_patroni() {
  start_lab 3 patroni
  prepare_subjects patroni "$(followers | head -n 1)"
  part try_patroni
  copy_subjects patroni "$(lab leader)"
  part try_subjects patroni --only '*/successor'
}

# The standard checks, and those of MSS and CipherTrust, which need nothing of their products.
try_keepalived() {
  try_subjects keepalived standard mss-linux ciphertrust --action same-version-on-disk --arguments check_tools "'' curl tar" \
    --arguments check_files /etc/haproxy/haproxy.cfg --set 'standard/way-back' target_version=9 \
    --set 'standard/reverted-files' target_version=1 --set 'standard/secured-version' target_version=1 --set 'mss-linux/*' 'nodes=$node' \
    --set 'ciphertrust/*' 'actions=reboot package= target_version=2.11.0'
}
case_keepalived() {
  start_lab 2 keepalived
  prepare_subjects keepalived "$(lab leader)"
  on "$subject_host" 'nft -f /etc/nftables.conf; systemctl -q enable nftables'
  with_library 'source_version=1 target_version=2; package_secure'
  part try_keepalived
  copy_subjects keepalived "$(followers)"
  part try_subjects keepalived --only '*/candidate'
}

case_kubeadm() {
  needs_kubeadm
  start_lab 3 kubeadm
  prepare_subjects kubeadm 1
  try_subjects kubeadm --set '*' target_version=1.34.3 --set '*/configuration' target_version=
}

case_key_manager() {
  start_lab 3 key-manager second-sshd
  prepare_subjects key-manager 3 --setting second-ssh-port=2222
  try_subjects key-manager
}

run_case "$@"
