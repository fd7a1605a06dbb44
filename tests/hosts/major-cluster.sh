# SPDX-License-Identifier: GPL-3.0-or-later
# Shared by the cases and the benchmark of a major upgrade of PostgreSQL, from 15 to 17.
# shellcheck shell=bash disable=SC2034,SC2154 # lib.sh and the cases share the variables

readonly to_17=(upgrade --component postgresql --to 17 --yes)
readonly outage=(--accept outage --accept users-cut-off)
without_backup=(--accept no-backup)
readonly patronictl='patronictl -c /etc/patroni/config.yml'

# The statements come from the standard input.
sql() { # host [database]
  lab run "$1" env PGPASSWORD=lab psql -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 -U postgres "${2:-postgres}"
}
ask() { sql "$1" "${3:-}" <<<"$2"; } # host statement [database]

find_roles() {
  primary=$(lab leader)
  replica=$(followers | sed -n 1p)
  kept=$(followers | tail -n 1)
}

# At the scale 5, the database has 89 MB.
fill() { # scale
  on "$primary" "PGPASSWORD=lab pgbench -iq -s $1 -h 127.0.0.1 -U postgres postgres 2>/dev/null"
  sql "$primary" >/dev/null <<'SQL'
create extension amcheck;
select format('create table t%s (id serial primary key, note text); insert into t%1$s (note) values (%1$L)', n)
  from generate_series(1, 100) n \gexec
select lo_from_bytea(4711, 'large');
checkpoint;
SQL
}

start_old() { # hosts layout [scale]
  start_lab "$1" patroni 15 "$2"
  find_roles
  fill "${3:-1}"
}

upgrade() { with_stabilisation "${1:?ctl or ctl_start}" "${to_17[@]}" "${outage[@]}" "${without_backup[@]}" "${@:2}"; }
