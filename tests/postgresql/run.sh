#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Lets real upgrades judge the rehearsal of a major upgrade. See README.md.
# Usage: [QUORATE_RESOURCES=FOLDER] run.sh [PATTERN]
# shellcheck disable=SC2016 # scripts for the library's shell
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
readonly here programs=/var/cache/quorate-postgresql top=/run/case
readonly resources=${QUORATE_RESOURCES:-$here/../../resources}

if [[ -z ${has_own_namespaces-} ]]; then
  if ((EUID != 0)) || ! command -v micromamba >/dev/null || ! id postgres >/dev/null; then
    echo "skipped: major upgrades of PostgreSQL need root, micromamba and the user postgres"
    exit 77
  fi
  for version in 13 15 17 18; do
    [[ -x $programs/$version/bin/pg_upgrade ]] ||
      micromamba create -q -y -p "$programs/$version" --override-channels -c conda-forge "postgresql=$version" >/dev/null
  done
  has_own_namespaces=yes exec unshare --mount --net --ipc --pid --fork --kill-child --mount-proc "$here/run.sh" "$@"
fi
ip link set lo up
mount -t tmpfs -o mode=755 tmpfs /run
cd /
export LC_ALL=C
# shellcheck source=tests/postgresql/features.sh
source "$here/features.sh"

as() { setpriv --reuid postgres --regid postgres --init-groups env HOME="$top" "$@"; }
sql() { as "$programs/$new/bin/psql" -XAtq -v ON_ERROR_STOP=1 -h 127.0.0.1 "$@"; }
stop() { as "$programs/$old/bin/pg_ctl" -s -D "$data" stop; }
restart() { stop && start; }

peer() { sql -p 5433 "$@"; }

await() { # command that prints t or f…
  for _ in {1..300}; do
    [[ $("$@") != t ]] || return 0
    sleep 0.1
  done
  return 1
}

write_events() { yes 'insert into events default values; select from pg_sleep(0.02);' | peer -d source || true; }

# Fails unless each row has arrived once, also those that were written around the stop.
replicates() {
  local rows='count(*) || chr(32) || sum(n)' written
  peer -c "select from pg_stat_activity, pg_terminate_backend(pid, 5000) where query ~ '^(insert|select from pg_sleep)'"
  written=$(peer -d source -c "select $rows from events")
  await peer -d target -c "select $rows = '$written' from events"
}

# Like Patroni, this takes archive_command from the saved dynamic configuration.
start() {
  jq -r '.postgresql.parameters.archive_command // empty | "archive_command = \u0027\(.)\u0027"' "$data/patroni.dynamic.json" |
    as tee "$config/from-patroni.conf" >/dev/null
  as "$programs/$(<"$data/PG_VERSION")/bin/pg_ctl" -s -D "$config" -l "$top/log" start
}

locate() { # version
  data=$top/$1/data config=$top/$1/data
  [[ $layout != debian ]] || config=$top/etc/$1/main
}

create() {
  findmnt -rno TARGET | grep "^$top/" | xargs -r umount || true
  rm -rf "$top"
  install -d -o postgres -g postgres "$top" "$top/$old" "$top/etc" "$top/etc/$old"
  locate "$old"
  as "$programs/$old/bin/initdb" -N -A trust -E UTF8 ${checksums:+-k} -D "$data" >/dev/null
  if [[ $layout == debian ]]; then
    as mkdir "$config"
    as mv "$data"/{postgresql,pg_hba,pg_ident}.conf "$config"
    setting "data_directory = '$data'" "external_pid_file = '$top/$old-main.pid'"
  fi
  setting fsync=off autovacuum=off shared_buffers=16MB "unix_socket_directories = '$top'" "hba_file = '$config/pg_hba.conf'" \
    "include 'from-patroni.conf'"
  echo '{}' | as tee "$data/patroni.dynamic.json" >/dev/null
  printf '%s\n' 'scope: case' 'postgresql:' "  data_dir: $data" "  config_dir: $config" "  bin_dir: $programs/$old/bin" >"$top/patroni.yml"
  start
  sql -c 'create table orders as select n from generate_series(1, 1000) n' -c analyze
}

cat "$resources"/standard/*.sh "$resources"/systems/patroni/functions{.sh,.d/*.sh} - >/run/library <<'STAND_INS'
unit=patroni kind=database installed_by=deb member_name=db bin_dir='' endpoint='' last_backup_command='date -Iseconds'
service_read_pid() { false; }
service_pid() { false; }
patroni_leads() { true; }
patroni_members() { echo 0 1 - 127.0.0.1:5432 db; }
patroni_ask() { echo state=running; }
patroni_status() { echo 4.0.7; }
postgres_is_up() { true; }
major_request() { echo 400; }
major_clear_store() { true; }
major_is_paused() { true; }
major_fence() { true; }
major_start_patroni() { true; }
major_verify() { true; }
STAND_INS

step() { # script
  env QUORATE_DIR="$top/quorate" config_file="$top/patroni.yml" version="$new" archive_command="$archive_command" \
    accepted_checks="${accepted-}" sh -ec ". /run/library; $1" 2>&1
}

rehearse() {
  step 'patroni_read; major_locate_state; major_choose_layout; mkdir -p "$state"; major_save_layout; major_review' &&
    step major_rehearse
}

upgrade() {
  step 'major_read; major_describe_cluster; major_make_folder "$work"; major_create_cluster "$staged" "$new_bin"' || return
  if [[ -d $top/peer ]]; then
    write_events >/dev/null 2>&1 &
    await peer -d target -c 'select count(*) > 10 from events'
  fi
  step major_stop_primary || return
  archive_of_old >/run/archive
  step major_convert && step major_verify_new || return
  locate "$new"
  start 2>&1 || return
  [[ ! -d $top/peer ]] || replicates || {
    echo "The subscriber has other rows: $(grep -E 'ERROR|FATAL' "$top/log" | tail -n 1)"
    return 1
  }
  step 'major_analyse 1' && step 'major_analyse' && step major_delete_old || return
  sql -c "select from pg_create_restore_point('after'), pg_switch_wal()"
  step 'patroni_read; postgres_check_archiver' && ! grep -rs failed "$top/quorate/cleanup"
}

archive_of_old() { [[ ! -d $top/archive ]] || find "$top/archive/$old" -type f -exec cksum {} + | sort; }

# Leaves out what a new cluster has, and so needs no list of PostgreSQL's own files.
own_files() { # folder
  find "$1" -mindepth 1 -maxdepth 1 -printf '%f\n' | grep -vxFf /run/stock | sort |
    (cd "$1" && xargs -r -I {} find {} -printf '%p %u:%g %m\n') | grep -v autoprewarm | sort || true
}

describe() {
  # Privileges and hashes of passwords are in the dump. Each version words some statements in its own way.
  as "$programs/$new/bin/pg_dumpall" -h 127.0.0.1 --exclude-database={closed,relay,collated} 2>&1 |
    grep -vE '^(--|\\(un)?restrict|$)|SCHEMA public|multirange_type_name' |
    sed -E 's/ (WITH INHERIT TRUE|GRANTED BY postgres)|,$//g' | sort
  sql <<'SQL' | sed -E "s#/($old|$new)/#/VERSION/#g"
select name, setting from pg_settings where (source = 'configuration file' or name = 'max_files_per_process')
  and name !~ '^(archive_command|external_pid|wal_compression|ssl_ecdh_curve|ssl_groups)' order by 1;
select current_setting('data_checksums');
select slot_name, plugin, database from pg_replication_slots where not temporary order by 1;
select external_id, remote_lsn from pg_replication_origin_status where external_id !~ '^pg_';
select gid from pg_prepared_xacts;
select proname from pg_proc where oid >= 16384 and pronamespace = 'pg_catalog'::regnamespace;
select has_table_privilege('public', 'information_schema.tables', 'select'), proleakproof from pg_proc where proname = 'textlike';
select indexrelid::regclass from pg_index where not indisvalid;
select extname, extversion from pg_extension order by 1;
SQL
  own_files "$data"
  own_files "$config"
}

# Prints why the upgrade has failed, or what it has lost.
harm() {
  local said
  describe >/run/before
  said=$(upgrade) || {
    echo "failed: $(tail -n 2 <<<"$said")"
    return
  }
  locate "$new"
  describe | diff /run/before - | grep '^[<>]' | head -n 5 || true
  [[ $(archive_of_old) == "$(</run/archive)" ]] || echo "the old archive has changed"
}

leaks() { setpriv --reuid nobody --regid nogroup --clear-groups grep -rls swordfish "$top/quorate" || true; }

try() { # OLD-NEW layout checksums features…
  local feature said harmed leaked accepted verdict=passes expected=passes
  # Otherwise, a fault in the functions that both use would pass as an agreement.
  [[ " ${harmless[*]} " == *" $4 "* ]] || expected=refuses
  old=${1%-*} new=${1#*-} layout=$2 checksums=${3#none} archive_command='' after_restart=''
  create
  for feature in "${@:4}"; do PGOPTIONS=--client-min-messages=error "has_$feature" >/dev/null; done
  restart
  $after_restart
  said=$(rehearse) && [[ $said != *'have to accept'* ]] || verdict=refuses
  leaked=$(leaks)
  accepted=''
  [[ $verdict == passes ]] || accepted=slots-lost
  harmed=$(harm)
  pkill -QUIT -x postgres || true
  while pgrep -x postgres >/dev/null; do sleep 0.05; done
  if [[ -z $leaked && $verdict == "$expected" ]] && [[ $verdict == passes && -z $harmed || $verdict == refuses && -n $harmed ]]; then
    printf '%s\n' "ok    $*: the rehearsal $verdict" ${harmed:+"      $(grep -E 'accept|fail|not ' <<<"$said" | tail -n 1 | cut -c 1-300)"}
    return
  fi
  printf '%s\n' "WRONG $*: the rehearsal $verdict" "$(tail -n 3 <<<"$said")" "${harmed:-The upgrade has lost nothing.}" "$leaked"
  wrong=$((wrong + 1))
}

cases() {
  local pair layout checksums feature chosen
  RANDOM=${QUORATE_SAMPLE_SEED:-1}
  for pair in 13-17 15-17 15-18 17-18; do
    for layout in pgdg debian; do
      for checksums in none checksums; do
        chosen=(large_object)
        for feature in "${harmless[@]}"; do ((RANDOM % 3 != 0)) || [[ $feature == large_object ]] || chosen+=("$feature"); done
        echo "$pair $layout $checksums ${chosen[*]}"
      done
    done
  done
  echo "15-18 debian none ${harmless[*]}"
  echo "13-17 pgdg checksums ${harmless[*]}"
  echo "17-18 pgdg none ${harmless[*]}"
  for feature in "${harmful[@]}"; do
    ((RANDOM % 2 == 0)) && layout=pgdg || layout=debian
    echo "${feature#*:} $layout checksums ${feature%:*}"
  done
}

install -d -o postgres "$top"
for version in 13 18; do
  as "$programs/$version/bin/initdb" -N -A trust -D "$top/$version" >/dev/null
  ls -A "$top/$version"
done >/run/stock
printf '%s\n' postmaster.{pid,opts} >>/run/stock

count=0 wrong=0
while read -ra words <&3; do
  try "${words[@]}"
  count=$((count + 1))
done 3< <(cases | grep -E -- "${1:-.}")
echo "$count cases, $wrong wrong"
((count > 0 && wrong == 0))
