#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What a major upgrade of PostgreSQL does between the stop and the first client. The lab's writer and a real consumer judge it.
source "$(dirname "$0")/lib.sh"
source "$(dirname "$0")/major-cluster.sh"

# ---------------------------------------------------------------------------------------------------- a failed start

# No rehearsal can foresee this: the setting arrives during the outage. 17 no longer has it.
# shellcheck disable=SC2016 # for the host's shell
spoil_start() { after_pg_upgrade 'echo "old_snapshot_threshold = -1" >>$OLD/postgresql.auto.conf'; }

returns_by_itself() {
  spoil_start
  lab load
  exits 1 upgrade ctl --param "keep=host-$kept"
  expect_output old_snapshot_threshold
  expect_output 'returned the cluster to its state before the outage'
  lab verdict --outage 60
  expect_equal "the primary" "$(lab leader)" "$kept"
  expect_whole 15
  expect_no_match "a task of the abandoned upgrade" -E 'backup of|statistics|quorate-17' "$output"
  expect_nothing_owed
  on_each "$hosts" "! find /var/lib/p* /etc/postgresql -name '*quorate*' -o -path '*/17/*' | grep ."
  find_roles
}

stops_for_unlogged_rows() {
  spoil_start
  exits 1 upgrade ctl --param "keep=host-$kept"
  expect_stop '.*' 'No client has reached it.*lose: the rows of the unlogged table public.scratch in postgres'
  on "$primary" '! pg_isready -h 127.0.0.1'
}

asks_for_unlogged_rows() {
  ask "$primary" 'create unlogged table scratch as select generate_series(1, 1000)'
  lab load
  stops_for_unlogged_rows
  exits 1 roll_back
  expect_output 'loses only: the rows of the unlogged table public.scratch'
  expect_no_match "a loss of writes that is none" 'Every write since' "$output"
  on "$primary" 'sed -i /old_snapshot/d /var/lib/postgresql/17/main/postgresql.auto.conf'
  ctl run retry
  expect_no_lost_write
  expect_kept
  expect_equal "the unlogged rows" "$(ask "$primary" 'select count(*) from scratch')" 1000
}

case_failed_start() {
  start_old 3 debian
  connect patroni
  remember
  ctl "${to_new[@]}" --rehearse
  part returns_by_itself
  part asks_for_unlogged_rows
}

# ---------------------------------------------------------------------------------------------------- PostgreSQL 18

# Debian 13 has no PostgreSQL 18, so conda-forge's stands in for PGDG's package.
pack_eighteen() {
  local prefix=/usr/lib/postgresql/18
  command -v micromamba >/dev/null || skip "PostgreSQL 18 comes from conda-forge, which needs micromamba"
  micromamba create -qy -p "$folder/update$prefix" --relocate-prefix "$prefix" --override-channels -c conda-forge postgresql=18
  rm -r "$folder/update$prefix"/{conda-meta,include,man}
  eighteen=$(DPKG_DEB_COMPRESSOR_TYPE=none update_of postgresql-18 18)
}

start_consumer() {
  ask "$primary" "select from pg_create_logical_replication_slot('cdc', 'test_decoding')"
  on "$replica" "systemd-run -q --unit=consumer -p Restart=always -p RestartSec=1 -p StartLimitIntervalSec=0 -E PGPASSWORD=lab \
    /usr/lib/postgresql/15/bin/pg_recvlogical -h 10.78.0.1$primary -U postgres -d postgres -S cdc --start -F 1 -s 1 -f /var/log/changes"
}

consumer_has_all() {
  expect_equal "the rows that the consumer has" "$(on "$replica" 'grep "^table public.writes" /var/log/changes | sort -u | wc -l')" \
    "$(ask "$primary" 'select count(*) from (select distinct * from writes) each')"
}

returns_for_slow_consumer() {
  on "$replica" 'systemctl kill -s STOP consumer'
  exits 1 upgrade ctl
  on "$replica" 'systemctl kill -s CONT consumer'
  expect_output 'have unread changes: cdc'
  expect_output 'returned the cluster to its state before the outage'
  expect_running 15 "$hosts"
}

case_eighteen() {
  local eighteen
  pack_eighteen
  to_new=(upgrade --component postgresql --to 18 --yes)
  start_old 3 plain
  lab repository "$eighteen"
  # From 15.20 on, each new column has the option pg_attver. 18.6 is older than that, and its pg_upgrade fails on it.
  ask "$primary" 'create table writes (run text, number int); update pg_attribute set attoptions = null where attrelid >= 16384'
  configure_and_restart -p wal_level=logical -p wal_sender_timeout=0 -s "'ignore_slots=[{name: cdc}]'"
  connect patroni
  ctl updates --refresh
  start_consumer
  remember
  lab load
  part returns_for_slow_consumer
  upgrade ctl --report report
  expect_output 'Version: 15\.[0-9]+ → 18\.'
  expect_no_lost_write
  finish --report finished
  expect_whole 18
  patience=30 await "the consumer" consumer_has_all
}

run_case "$@"
