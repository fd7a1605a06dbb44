#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The WAL archive and the backups through a patch, a major upgrade of PostgreSQL and its rollback. Real restores judge them.
source "$(dirname "$0")/lib.sh"
source "$(dirname "$0")/major-cluster.sh"

as_postgres() { on "$1" "cd /; runuser -u postgres -- $2"; } # host command
has_command() { [[ $(ask "$1" 'show archive_command') == "$2" ]]; }
has_archived() { [[ $(ask "$1" "select count(*) from pg_ls_archive_statusdir() where name like '%.ready'") == 0 ]]; }

# Patroni reads "on" as YAML, and writes it as 'True'.
archive_with() { # command
  configure_and_restart -p archive_mode=on -p "'archive_command=$1'"
  await "the command to be used" has_command "$primary" "$1"
}

add_order() { # host
  ask "$1" 'create table if not exists orders (at timestamptz); insert into orders values (now())'
  ask "$1" 'select from pg_switch_wal()'
  await "the order to be archived" has_archived "$1"
}

# Restores the backup into a folder of its own, replays the whole archive, and prints the number of orders.
restored_orders() { # version label
  local programs=/usr/lib/postgresql/$1/bin place=/var/tmp/restored-$1
  lab run "$primary" runuser -u postgres -- sh -es <<SCRIPT
cd /
mkdir -m 700 $place
pgbackrest --stanza=pg --set=$2 --pg1-path=$place --archive-mode=off --log-level-console=error restore >&2
echo 'local all all trust' >$place/hba
$programs/pg_ctl -s -D $place -l $place/server.log \
  -o '-k $place -c listen_addresses= -c hba_file=$place/hba -c ident_file=/dev/null' start
ask() { $programs/psql -XAtq -h $place -c "\$1"; }
for _ in \$(seq 120); do [ "\$(ask 'select pg_is_in_recovery()')" = t ] && sleep 0.5 || break; done
ask 'select count(*) from orders'
$programs/pg_ctl -s -D $place stop
SCRIPT
}

back_up() {
  as_postgres "$primary" 'pgbackrest --stanza=pg --type=full --start-fast backup' >&2
  as_postgres "$primary" 'pgbackrest --stanza=pg --output=json info' | jq -r '.[0].backup[-1].label'
}

case_pgbackrest() {
  local host former later
  start_old 3 pgdg
  for host in $hosts; do
    lab install "$host" pgbackrest
    on "$host" "printf '%s\n' '[global]' repo1-retention-full=9 compress-type=lz4 '[pg]' pg1-path=/var/lib/pgsql/15/data >/etc/pgbackrest.conf"
  done
  as_postgres "$primary" 'pgbackrest --stanza=pg stanza-create'
  archive_with 'pgbackrest --stanza=pg archive-push %p'
  connect patroni
  ctl "${to_new[@]}" --rehearse
  without_backup=()
  exits 1 upgrade ctl
  expect_output 'knows of no backup'
  former=$(back_up)
  add_order "$primary"
  upgrade ctl --param "keep=host-$kept"
  later=$(back_up)
  add_order "$primary"
  expect_equal "the orders of the new backup" "$(restored_orders 17 "$later")" 2
  expect_equal "the orders of the old backup" "$(restored_orders 15 "$former")" 1
  on "$replica" 'grep -x pg1-path=/var/lib/pgsql/17/data /etc/pgbackrest.conf'
}

case_command() {
  local before host own='cp %p /srv/archive/17/%f'
  start_old 3 debian
  on_each "$hosts" 'install -d -o postgres /srv/archive/15 /srv/archive/17'
  archive_with 'cp %p /srv/archive/15/%f'
  connect patroni --setting 'last-backup-command=date -Iseconds -d "3 hours ago"'
  without_backup=()
  ctl "${to_new[@]}" --rehearse
  exits 1 upgrade ctl
  expect_output 'would archive into the place of 15'
  exits 1 ctl run cancel

  add_order "$primary"
  before=$(on "$primary" 'cksum /srv/archive/15/*')
  upgrade ctl --param "keep=host-$kept" --param "archive-command=$own"
  add_order "$primary"
  has_command "$replica" "$own"
  on "$primary" 'ls /srv/archive/17/0*'
  expect_equal "files of the old archive that were replaced" "$(grep -vxFf <(on "$primary" 'cksum /srv/archive/15/*') <<<"$before" || true)" ''

  on "$replica" "echo 'host all contractor 0.0.0.0/0 reject' >>/etc/postgresql/17/main/pg_hba.conf"
  exits 1 ctl rollback "${outage[@]}" --accept writes-lost --yes
  expect_output 'access-restored'
  with_stabilisation ctl rollback "${outage[@]}" --accept writes-lost --accept access-restored --yes
  for host in $hosts; do has_command "$host" 'cp %p /srv/archive/15/%f'; done
  on "$kept" 'ls /srv/archive/15/*.history && ! ls /srv/archive/17/0*'
}

# The package stands in for a backup client whose new version the backup server refuses.
case_patch() {
  start_old 3 plain
  lab repository "$(update_of small 1)"
  on_each "$hosts" 'dpkg -i /srv/repository/small_*.deb'
  archive_with 'dpkg-query -W small | grep -q 1$'
  add_order "$primary"
  connect patroni
  lab repository "$(update_of small 2)"
  ctl updates --refresh
  stabilisation=$stabilisation_window
  exits 1 with_stabilisation ctl patch --yes
  expect_output 'WAL archiver on host-. fails'
  on "$primary" 'dpkg-query -W small | grep -q 1$'
  ctl run cancel || true
  await_status 1 'Repair the WAL archiver'
}

run_case "$@"
