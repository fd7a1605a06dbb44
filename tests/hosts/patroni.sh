#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The Patroni definition on three real hosts.
source "$(dirname "$0")/lib.sh"

start_patroni() {
  local file files=() hashes=()
  start_lab 3 patroni
  trace_install
  trace switchover patronictl '*switchover*'
  connect patroni
  primary=$(lab leader)
  mapfile -t debs < <(packages patroni)
  for file in "${debs[@]}"; do
    files+=(--package "$file")
    hashes+=(--sha256 "$(sha256 "$file")")
  done
  ctl package stage "${debs[@]}" "${hashes[@]}"
  plan patroni-upgrade "${files[@]}"
}

case_upgrade() {
  start_patroni
  lab load
  ctl upgrade --plan plan.yaml --yes
  expect_once_each install "$primary"
  expect_equal "switchovers" "$(events switchover)" "$primary"
  [[ $(lab leader) != "$primary" ]] || fail "the primary has not moved"
  for host in $hosts; do
    expect_equal "Patroni on host-$host" "$(on "$host" 'curl -sS -m 10 127.0.0.1:8008/patroni' | jq -r '.patroni.version[:2]')" 4.
  done
  # A switchover restarts the old primary, and may restart a replica at the same time.
  expect_unharmed 2
}

case_unfit_cluster() {
  start_patroni
  lab load
  local other victim
  { read -r victim && read -r other; } < <(followers)
  note "a library is missing from the package"
  refused package-refused package stage "${debs[0]}" --sha256 "$(sha256 "${debs[0]}")"
  expect_output ydiff

  note "a replica is cut off from the primary"
  on "$victim" 'nft "add table ip t; add chain ip t c { type filter hook output priority 0; }; add rule ip t c ip daddr 10.78.0.11-10.78.0.13 tcp dport 5432 reject with tcp reset"'
  await "the replica to be reported" is_unhealthy
  refused gate-refused node reboot "host-$other" --yes
  expect_output "host-$victim"
  on "$victim" 'nft flush ruleset'
  await_healthy

  note "an etcd member is down while its database is healthy"
  on "$victim" 'systemctl stop etcd'
  refused gate-refused node reboot "host-$other" --yes
  expect_output "host-$victim"
  on "$victim" 'systemctl start etcd'
  expect_unharmed
}

# Patroni refuses the switchover, because the primary cannot reach the candidates' REST API.
case_switchover_refused() {
  start_patroni
  lab load
  hold switchover
  ctl_start upgrade --plan plan.yaml --yes
  await_event switchover
  on "$primary" 'nft "add table ip t; add chain ip t c { type filter hook output priority 0; }; add rule ip t c meta skuid postgres tcp dport 8008 reject with tcp reset"'
  release switchover
  exits 1 ctl_wait
  expect_stop operation-failed 'Switchover failed|no good candidates'
  expect_equal "the primary" "$(lab leader)" "$primary"
  [[ " $(events install) " != *" $primary "* ]] || fail "the primary was upgraded"
  on "$primary" 'nft flush ruleset'
  ctl run retry
  expect_once_each install "$primary"
  expect_unharmed 2
}

run_case "$@"
