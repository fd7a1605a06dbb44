# SPDX-License-Identifier: GPL-3.0-or-later
# What a database can have. Each function changes the running old server, which is restarted afterwards.
# shellcheck shell=bash disable=SC2154,SC2034 # run.sh shares the variables

readonly harmless=(certificate own_files logs read_only_database many_tables tablespace linked_log roles extension
  preloaded_library included_settings archive_with_own_place archive_by_version secret_setting large_object subscription
  origin read_slot unlogged_table many_kinds catalogue_grants retyped_settings odd_names stopped_consumer failover_slot
  collation_warning)
# FEATURE:OLD-NEW
readonly harmful=(clientcert:13-17 removed_setting:15-17 removed_column:15-18 aclitem:15-17 closed_database:17-18
  prepared_transaction:15-18 missing_library:17-18 key_for_all:15-17 unread_slot:17-18 unread_slot:15-17
  physical_slot:17-18 catalogue_function:13-17 shared_archive:15-17 shared_archive:17-18 archive_by_variable:15-18
  mounted_logs:15-17 hidden_views:13-17 changed_function:15-18 invalid_index:17-18 pending_setting:15-17
  granted_removed_function:13-17 copying_subscription:17-18 pending_memory:15-18)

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
has_extension() {
  sql -c 'create extension hstore' -c "create table tags as select 'a=>1'::hstore h" -c "create extension citext version '1.4'"
}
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
has_archive_by_version() { [[ -n $archive_command ]] || archive_with "cp %p $top/archive/\$(cat PG_VERSION)/%f"; }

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
needs_logical() {
  [[ $(sql -c 'show wal_level') != logical ]] || return 0
  setting wal_level=logical wal_retrieve_retry_interval=100
  restart
}
has_unread_slot() {
  needs_logical
  sql -c "select from pg_create_logical_replication_slot('cdc', 'pgoutput')" -c 'insert into orders values (0)'
}
# Its consumer is away, but only other databases and the catalogue have changed since.
has_read_slot() {
  needs_logical
  sql -c 'create database quiet'
  sql -d quiet -c "select from pg_create_logical_replication_slot('quiet', 'test_decoding')" -c 'create table empty ()'
}
# Before 17, only the running server knows how far this consumer has come.
has_stopped_consumer() {
  needs_logical
  sql -c 'create database drained'
  sql -d drained -c "select from pg_create_logical_replication_slot('drained', 'test_decoding')" -c 'create table t ()'
  after_restart=drain
}
drain() {
  local end
  end=$(sql -d drained -c 'insert into t default values' -c 'select pg_current_wal_lsn()')
  as "$programs/$old/bin/pg_recvlogical" -h 127.0.0.1 -d drained -S drained --start --endpos "$end" -f - >/dev/null
}
has_failover_slot() {
  ((old >= 17)) || return 0
  needs_logical
  sql -c 'create database mirrored'
  sql -d mirrored -c "select from pg_create_logical_replication_slot('mirrored', 'pgoutput', failover => true)"
  [[ -d $top/peer ]] || setting "synchronized_standby_slots = 'db'"
}
# Every session in that database begins with a warning.
has_collation_warning() {
  ((old >= 15)) || return 0
  needs_logical
  sql -c 'create database collated' -c "update pg_database set datcollversion = '1' where datname = 'collated'"
  sql -d collated -c "select from pg_create_logical_replication_slot('collated', 'pgoutput')" 2>/dev/null
}
# A second server's rows go through this one and back, so it has a subscription, and a slot with a consumer.
has_subscription() {
  needs_logical
  as "$programs/15/bin/initdb" -N -A trust -E UTF8 -D "$top/peer"
  as "$programs/15/bin/pg_ctl" -s -D "$top/peer" -l "$top/peer.log" start \
    -o "-p 5433 -k $top -c fsync=off -c wal_level=logical -c wal_retrieve_retry_interval=100"
  peer -c 'create database source' -c 'create database target'
  sql -c 'create database relay'
  peer -d source -c 'create table events (n serial)' -c 'create publication events for table events'
  sql -d relay -c 'create table events (n int)' -c 'create publication events for table events' \
    -c "create subscription events connection 'host=127.0.0.1 port=5433 dbname=source' publication events"
  peer -d target -c 'create table events (n int)' \
    -c "create subscription events connection 'host=127.0.0.1 port=5432 dbname=relay' publication events"
  await sql -d relay -c "select bool_and(srsubstate = 'r') from pg_subscription_rel"
  await peer -d target -c "select bool_and(srsubstate = 'r') from pg_subscription_rel"
}
has_copying_subscription() {
  has_subscription
  peer -d source -c 'create table more as select 1 n' -c 'alter publication events add table more'
  sql -d relay -c 'create table more (n int check (n > 1))' -c 'alter subscription events refresh publication'
  await sql -d relay -c "select bool_or(srsubstate = 'd') from pg_subscription_rel"
}
has_physical_slot() { sql -c "select from pg_create_physical_replication_slot('receiver')"; }
has_origin() {
  sql -c "select from pg_replication_origin_create('importer')" -c "select from pg_replication_origin_advance('importer', '1/4711')"
}
has_catalogue_function() { sql -c "create function pg_catalog.own() returns int as 'select 1' language sql"; }
has_hidden_views() { sql -c 'revoke select on information_schema.tables from public'; }
has_changed_function() { sql -c 'alter function textlike leakproof'; }
has_invalid_index() { exits_with_error sql -c 'create unique index concurrently twice on orders ((n % 2))' 2>/dev/null; }
exits_with_error() { ! "$@"; }
has_pending_setting() { after_restart='setting max_files_per_process=500'; }
has_pending_memory() { after_restart='setting shared_buffers=24MB'; }
has_granted_removed_function() { sql -c 'create role backup' -c 'grant execute on function pg_stop_backup() to backup'; }
has_unlogged_table() { sql -c 'create unlogged table scratch as select 1 n'; }
has_catalogue_grants() {
  sql -c 'create role monitor' -c 'grant pg_monitor to monitor' -c 'grant execute on function pg_ls_dir(text) to monitor' \
    -c 'grant execute on function pg_stat_file(text) to monitor' -c 'revoke execute on function pg_stat_file(text) from monitor' \
    -c 'revoke create on schema public from public' -c 'revoke connect on database postgres from public' \
    -c 'grant select (rolname) on pg_authid to monitor' -c "alter database postgres set search_path = public, 'a b'"
}
has_retyped_settings() { setting wal_compression=on log_connections=on ssl_ecdh_curve=secp384r1 tcp_keepalives_idle=900; }
has_odd_names() {
  sql <<'SQL'
create role "it's ""odd"" $(id)";
create database "dbname=template1 'é' :x" owner "it's ""odd"" $(id)";
create table "a\b
c %s" ();
SQL
}
has_many_kinds() {
  sql <<'SQL'
create schema kinds;
set search_path = kinds;
create type mood as enum ('good');
create type pair as (a int, b mood);
create type span as range (subtype = float8);
create domain positive as int not null check (value > 0);
create table parent (n int primary key, m positive default 1, o int generated always as identity) partition by range (n);
create table child partition of parent default;
create table refers (n int references parent) partition by hash (n);
create table refers_0 partition of refers for values with (modulus 1, remainder 0);
create statistics both_columns on n, m from parent;
create policy own on parent using (n > 0);
create function stamp() returns trigger language plpgsql as 'begin return new; end';
create trigger stamp after insert on parent for each row execute function stamp();
create procedure nothing(inout a int) language sql as 'select 1';
create aggregate total(int) (sfunc = int4pl, stype = int);
create operator === (function = int4eq, leftarg = int, rightarg = int);
create operator class own for type int using hash as operator 1 ===, function 1 hashint4(int);
create cast (mood as pair) with inout;
create materialized view counted as select count(*) from parent;
create rule never as on delete to child do instead nothing;
create collation plain from "C";
create text search configuration own (copy = english);
create foreign data wrapper nowhere;
create server far foreign data wrapper nowhere;
create user mapping for public server far;
create foreign table away (n int) server far;
grant usage on type mood to pg_monitor;
grant all on parent to pg_monitor;
SQL
}
