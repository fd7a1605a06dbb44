# SPDX-License-Identifier: GPL-3.0-or-later
# Shared by the cases and the benchmark of a major upgrade of PostgreSQL, from 15 to 17.
# shellcheck shell=bash disable=SC2034,SC2154 # lib.sh and the cases share the variables

to_new=(upgrade --component postgresql --to 17 --yes)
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

upgrade() { with_stabilisation "${1:?ctl or ctl_start}" "${to_new[@]}" "${outage[@]}" "${without_backup[@]}" "${@:2}"; }

readonly outage_max=30 # seconds

contents() { ask "$1" "select count(*), sum(hashtext(a::text)::bigint), (select note from t100), lo_get(4711) from pgbench_accounts a"; }
settings() { on "$(lab leader)" 'curl -fs 127.0.0.1:8008/config' | jq -cS .; }
configure() { on "$primary" "$patronictl edit-config --force --quiet $*"; }

configure_and_restart() {
  local host
  configure "$@"
  for host in "$replica" "$kept" "$primary"; do
    await "host-$host to need a restart" on "$host" 'curl -s 127.0.0.1:8008/patroni | grep pending_restart'
    on "$host" 'curl -fs -d {} 127.0.0.1:8008/restart'
  done
}

# Runs a script after pg_upgrade has done all its work on the real data. $OLD is the old data folder.
after_pg_upgrade() { # script
  lab run "$primary" sh -ec 'program=/usr/lib/postgresql/17/bin/pg_upgrade
    [ -e $program.real ] || mv $program $program.real
    cat >$program
    chmod 755 $program' <<SCRIPT
#!/bin/sh
\$0.real "\$@" || exit
case "\$*" in *config_file*) OLD=\$(echo "\$*" | sed 's/.* -d \([^ ]*\).*/\1/'); $1 ;; esac
SCRIPT
}

# What no upgrade and no way back may change.
remember() {
  contents_before=$(contents "$primary")
  settings_before=$(settings)
}

expect_running() { # major version, hosts
  local host
  for host in $2; do
    expect_equal "the version of host-$host" "$(ask "$host" "select current_setting('server_version_num')::int / 10000")" "$1"
    expect_equal "the data on host-$host" "$(contents "$host")" "$contents_before"
    on "$host" '! ls /etc/systemd/system/patroni.service.d/quorate* 2>/dev/null'
  done
  expect_equal "standbys that stream" "$(ask "$(lab leader)" "select count(*) from pg_stat_replication where state = 'streaming'
    and application_name like 'host-%'")" \
    $(($(wc -w <<<"$2") - 1))
}

expect_whole() { # major version
  expect_running "$1" "$hosts"
  expect_equal "Patroni's configuration" "$(settings)" "$settings_before"
  await_status 0 Operational
}

kept_host() { status_json | jq -r '.nodes[] | select(.kept).id | ltrimstr("host-")'; }
is_stopped() { on "$1" '! systemctl -q is-active patroni && ! pgrep -x postgres'; }

expect_kept() {
  kept=$(kept_host)
  is_stopped "$kept"
  expect_running 17 "$(grep -vx "$kept" <<<"$hosts")"
}

finish() { with_stabilisation ctl upgrade --finish --yes "$@"; }
roll_back() { with_stabilisation ctl rollback "${outage[@]}" --yes "$@"; }
expect_no_old_data() { on_each "$hosts" "! find /var/lib/p* /srv /etc/postgresql -name '*quorate*' -o -name 'PG_15_*' -o -path '*/15/*' | grep ."; }
