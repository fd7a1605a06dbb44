# SPDX-License-Identifier: GPL-3.0-or-later
# What a database can have. Each function changes the running old server, which is restarted afterwards.
# shellcheck shell=bash disable=SC2154,SC2034 # run.sh shares the variables

readonly harmless=(certificate own_files logs read_only_database many_tables tablespace linked_log roles extension
  preloaded_library included_settings archive_with_own_place archive_by_version secret_setting large_object)
# FEATURE:OLD-NEW
readonly harmful=(clientcert:13-17 removed_setting:15-17 removed_column:15-18 aclitem:15-17 closed_database:17-18
  prepared_transaction:15-18 missing_library:17-18 key_for_all:15-17 unread_slot:17-18 idle_slot:17-18 logical_slot:15-17
  physical_slot:17-18 origin:15-18 catalogue_function:13-17 shared_archive:15-17 shared_archive:17-18
  archive_by_variable:15-18 mounted_logs:15-17)

setting() { printf '%s\n' "$@" >>"$config/postgresql.conf"; }

has_certificate() {
  as openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout "$data/pg_server.key" \
    -out "$data/pg_server.crt" 2>/dev/null
  setting ssl=on "ssl_cert_file = 'pg_server.crt'" "ssl_key_file = '$data/pg_server.key'" "ssl_ca_file = 'pg_server.crt'"
}
has_own_files() {
  as mkdir -m 750 "$data"/{backup_keys,pg_tde,core_dumps}
  as touch "$data"/{backup_keys/a,pg_tde/b,core_dumps/c,.hidden,postmaster.notes}
  install -m 640 -g postgres /dev/null "$data/of_root"
}
has_logs() {
  as mkdir -p "$data/log"
  head -c 20M /dev/zero | as tee "$data/log/audit.log" >/dev/null
}
has_read_only_database() {
  sql -c 'create database archive'
  sql -d archive -c 'create table t as select 1 a' -c 'alter database archive set default_transaction_read_only = on'
}
has_many_tables() {
  setting max_locks_per_transaction=64 max_connections=12
  sql <<<"select format('create table t%s (a int primary key, b int unique, c int unique)', n) from generate_series(1, 450) n \gexec"
}
has_tablespace() {
  as mkdir "$top/space"
  sql -c "create tablespace space location '$top/space'" -c 'create table spaced tablespace space as select 1 a'
}
has_linked_log() {
  stop
  as mv "$data/pg_wal" "$top/wal"
  as ln -s "$top/wal" "$data/pg_wal"
  start
}
has_roles() {
  sql -c "create role app login password 'p' connection limit 3" -c 'create role readers' -c 'grant readers to app' \
    -c 'grant select on orders to readers' -c "alter role app set work_mem = '3MB'" \
    -c 'alter default privileges grant select on tables to readers' -c 'revoke execute on function pg_sleep from public'
}
has_extension() { sql -c 'create extension hstore' -c "create table tags as select 'a=>1'::hstore h"; }
has_preloaded_library() { setting "shared_preload_libraries = 'pg_stat_statements, pg_prewarm'" pg_stat_statements.max=200; }
has_included_settings() {
  as mkdir "$config/conf.d"
  echo "work_mem = '9MB'" | as tee "$config/conf.d/own.conf" >/dev/null
  setting "include_dir = '$config/conf.d'"
  sql -c "alter system set random_page_cost = 1.5"
}
has_secret_setting() { setting "vendor.password = 'swordfish'"; }
has_large_object() { sql -c "select from lo_from_bytea(4711, 'large')"; }

archive_with() { # command
  as mkdir -p "$top/archive/"{"$old","$new"}
  printf '{"postgresql": {"parameters": {"archive_command": "%s", "archive_mode": true}}}' "$1" >"$data/patroni.dynamic.json"
  setting "archive_mode = 'True'"
}
has_shared_archive() { archive_with "cp %p $top/archive/$old/%f"; }
has_archive_with_own_place() {
  has_shared_archive
  archive_command="test -d \"$top\" && cp %p $top/archive/$new/%f || false"
}
has_archive_by_version() {
  archive_with "cp %p $top/archive/\$(cat PG_VERSION)/%f"
  archive_command=''
}

has_archive_by_variable() { archive_with "cp %p $top/archive/$old/\$PG_VERSION%f"; }
has_mounted_logs() {
  as mkdir "$data/log"
  mount -t tmpfs -o "uid=$(id -u postgres)" tmpfs "$data/log"
}
has_clientcert() {
  has_certificate
  echo 'hostssl all app 10.0.0.0/8 md5 clientcert=1' >>"$config/pg_hba.conf"
}
has_removed_setting() { setting old_snapshot_threshold=-1; }
has_removed_column() { sql -c 'create view checkpoints as select checkpoints_timed from pg_stat_bgwriter'; }
has_aclitem() { sql -c 'create table grants (item aclitem)'; }
has_closed_database() { sql -c 'create database closed allow_connections false'; }
has_prepared_transaction() {
  setting max_prepared_transactions=2
  restart
  sql -c "begin; insert into orders values (0); prepare transaction 'open'"
}
has_missing_library() {
  cp "$programs/$old/lib/moddatetime.so" "$top/own.so"
  sql -c "create function stamp() returns trigger as '$top/own', 'moddatetime' language c"
  rm "$top/own.so"
}
# The running server has read its key already.
has_key_for_all() {
  has_certificate
  after_restart="chmod 644 $data/pg_server.key"
}
has_logical_slot() {
  setting wal_level=logical
  restart
  sql -c "select from pg_create_logical_replication_slot('cdc', 'pgoutput')"
}
has_idle_slot() { has_logical_slot; }
has_unread_slot() {
  has_logical_slot
  sql -c 'insert into orders values (0)'
}
has_physical_slot() { sql -c "select from pg_create_physical_replication_slot('receiver')"; }
has_origin() { sql -c "select from pg_replication_origin_create('importer')"; }
has_catalogue_function() { sql -c "create function pg_catalog.own() returns int as 'select 1' language sql"; }
