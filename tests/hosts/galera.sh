#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# MariaDB Galera on real hosts: the example of the manual, and the shipped definition.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

sql() { lab run "$1" mariadb -NBe "$2"; }
has_members() { [[ $(sql 1 "show status like 'wsrep_cluster_size'" | cut -f 2) == "$1" ]]; }
is_in_state() { { ctl_json status || true; } | jq -e --arg name "host-$1" --arg state "$2" '.nodes[] | select(.name == $name).state == $state'; }

upgrade_under_load() { # hosts
  local file server version host others=() hashes=() options=()
  for file in $("$lab_script" download mariadb-server); do
    case ${file##*/} in
      mariadb-server_*) server=$file ;;
      mariadb-* | libmariadb3_*) others+=("$file") ;;
    esac
  done
  version=$(dpkg-deb --field "$server" Version | sed 's/.*://; s/-.*//')
  [[ $(sql 1 'select version()') != "$version"-* ]] || missing "Debian 12 offers only one version of MariaDB"
  for file in "$server" "${others[@]}"; do hashes+=(--sha256 "$(sha256 "$file")") options+=(--package "$file"); done
  ctl package stage "$server" "${others[@]}" "${hashes[@]}"
  plan galera-upgrade "${options[@]}"
  lab load
  ctl upgrade --plan plan.yaml --yes
  # A poll that times out on a busy machine is reported as a gap, which claims no outage.
  ! grep -E '(was lost|were not met) during this run' "$output" || fail "the donor was taken for an outage"
  expect_phase succeeded
  expect_unharmed
  for host in $1; do expect_equal "the version on host-$host" "$(sql "$host" 'select version()' | cut -d - -f 1)" "$version"; done
  grep -rq --include='*galera.sql' --exclude-dir=lab 'INSERT INTO .writes.' "$folder" || fail "no backup has the writer's rows"
}

# The manual's own text upgrades two servers, whose arbiter is left alone.
case_upgrade() {
  local definition=$home/systems/galera/system.yaml arbiter
  mkdir -p "${definition%/*}"
  awk '/^```/ { if (text ~ /(^|\n)id: galera/) { printf "%s", text; exit } text = ""; next } { text = text $0 "\n" }' \
    "$source_dir/docs/guide/systems.md" >"$definition"
  (($(wc -l <"$definition") <= 40)) || fail "the manual's example has more than 40 lines"
  start_lab 3 galera arbiter
  arbiter=$(on 3 'pgrep -x garbd')
  ctl system check galera --strict
  connect galera --accept-system
  upgrade_under_load '1 2'
  expect_equal "the arbiter's process" "$(on 3 'pgrep -x garbd')" "$arbiter"
}

case_three_servers() {
  start_lab 3 galera
  connect galera
  upgrade_under_load "$hosts"
}

case_states() {
  start_lab 3 galera arbiter
  connect galera
  sql 2 'set global wsrep_desync = on'
  ctl status
  expect_output 'host-2 is not ready.*Donor/Desynced'
  sql 2 'set global wsrep_desync = off'

  sql 2 "set global wsrep_provider_options = 'gmcast.isolate=1'"
  await "host-2 to be isolated" has_members 2
  exits 1 ctl status
  expect_output 'non-Primary'
  ! grep 'form one cluster' "$output" || fail "a lost member is taken for a wrong list of hosts"
  sql 2 "set global wsrep_provider_options = 'gmcast.isolate=0'"
  await_healthy

  on 3 'systemctl kill -s STOP garb'
  await "the silent arbiter to be noticed" is_unhealthy
  exits 1 ctl status
  expect_output 'garbd reaches no member'
  on 3 'systemctl kill -s CONT garb'
  await "the arbiter to rejoin" has_members 3
  await_healthy

  plan galera-restart
  lab load
  ctl upgrade --plan plan.yaml --yes
  expect_unharmed

  sql 1 "alter user root@localhost identified by 'in the lab'"
  is_in_state 1 unknown
  (umask 077 && printf 'in the lab' >password)
  ctl system test galera host-1 --ssh-config "$folder/lab/ssh_config" --secret password=password
  expect_output Synced
}

run_case "$@"
