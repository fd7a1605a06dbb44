# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: logical slots, subscriptions and replication origins. pg_upgrade forgets most of them,
# so they are read from the stopped old version, and restored before the new one has a client.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

# [CONDITION]. Prints "SLOT DATABASE" for each such logical slot.
major_logical_slots() {
  postgres_rows "select slot_name || ' ' || database from pg_replication_slots
    where slot_type = 'logical' and not temporary and ${1:-true}"
}

# LINE of major_logical_slots. Prints the slot unless its consumer is known to have every change. A temporary copy is
# read, because only test_decoding needs no options.
major_name_if_unread() (
  slot=${1%% *}
  confirmed=$([ -z "${closed_socket-}" ] || value_of "$slot" <"$lists/confirmed") || true
  changes=$(
    major_ask "${1#* }" -v "slot=$slot" -v "confirmed=${confirmed:-0/0}" <<'SQL'
select slot_name trial
  from pg_copy_logical_replication_slot(:'slot', 'quorate_' || pg_backend_pid(), true, 'test_decoding') \gset
select pg_replication_slot_advance(slot_name, greatest(confirmed_flush_lsn, :'confirmed')) advanced
  from pg_replication_slots where slot_name = :'trial' \gset
select count(*) from pg_logical_slot_peek_binary_changes(:'trial', null, 1, 'skip-empty-xacts', '1');
select pg_drop_replication_slot(:'trial') dropped \gset
SQL
  ) || changes=unknown
  [ "$changes" = 0 ] || echo "$slot"
)

# A running consumer can still catch up, so it is judged after the stop.
major_check_slots() {
  patroni_slots=$(patroni_members | cut -d ' ' -f 5- | tr 'A-Z.-' 'a-z__' | tr -cd 'a-z0-9_\n' | paste -sd ' ')
  physical=$(postgres_rows "select slot_name || ' (physical)' from pg_replication_slots
    where not temporary and slot_type = 'physical' and slot_name <> all (string_to_array('$patroni_slots', ' '))
    union select 'the client ' || coalesce(nullif(application_name, ''), host(client_addr)) from pg_stat_replication
    where translate(lower(application_name), '.-', '__') <> all (string_to_array('$patroni_slots', ' '))
      and pid not in (select active_pid from pg_replication_slots where active)") || exit
  major_locate_new_files
  judged='not active'
  [ -e "$old_libraries/test_decoding.so" ] || judged=true
  logical=$(major_logical_slots "$judged") || exit
  unread=$(each_line "$logical" major_name_if_unread | sed 's/$/ (logical, with unread changes)/')
  major_object_to "$(printf '%s\n' "$physical" "$unread" | grep .)" \
    "These replication slots and clients lose their position, and miss changes or need a new copy"
}

# Only a table that is copied whole, or not at all, can go on with another version.
major_check_subscriptions() {
  copying=$(major_rows_everywhere "select srrelid::regclass::text from pg_subscription_rel
    where srsubstate not in ('i', 'r')") || exit
  major_object_to "$copying" "Wait until the subscriptions have copied these tables"
}

# Begins the stop of the primary: no client can connect, and the present ones are ended. The lock keeps subscriptions
# from starting again. Then the consumers get time for the last changes. Their positions are saved, because PostgreSQL
# before 17 does not write them down when it stops.
major_let_consumers_catch_up() {
  positions="select slot_name || '=' || confirmed_flush_lsn from pg_replication_slots where slot_type = 'logical'"
  consumers=$(postgres_logical_consumers) || exit
  if [ -z "$consumers" ]; then
    postgres_rows "$positions" >"$lists/confirmed"
    return
  fi
  read -r postmaster <"$old_data/postmaster.pid"
  end_writers="perform pg_stat_clear_snapshot(); perform pg_terminate_backend(pid) from pg_stat_activity
    where pid <> pg_backend_pid() and backend_type <> 'walsender' and datid is not null"
  major_ask '' >"$lists/confirmed" <<SQL
\\! kill -s TERM $postmaster
begin;
do \$\$
declare
  deadline timestamptz := clock_timestamp() + interval '15 s';
  last_write pg_lsn;
begin
  $end_writers;
  lock pg_subscription;
  loop
    $end_writers;
    exit when not found or clock_timestamp() > deadline;
    perform pg_sleep(0.02);
  end loop;
  checkpoint;
  last_write := pg_current_wal_flush_lsn();
  while clock_timestamp() < deadline
    and exists (select from pg_replication_slots where active and confirmed_flush_lsn < last_write) loop
    perform pg_sleep(0.02);
  end loop;
end
\$\$;
$positions;
\\! kill -s INT $postmaster
SQL
}

# Sets $dispensable to the slots whose loss is accepted. If the check has named a slot or a client, the consent was
# about that, and not about a running consumer.
major_choose_dispensable_slots() {
  dispensable=''
  was_accepted slots-lost || return 0
  covered='not active'
  ! (major_check_slots) >/dev/null 2>&1 || covered=true
  dispensable=$(major_logical_slots "$covered") || exit
}

# On the closed old server. Sets $lost_slots, or fails if nobody has accepted that.
major_judge_slots() {
  slots=$(major_logical_slots) || exit
  unread=$(each_line "$slots" major_name_if_unread)
  major_object_to "$(printf '%s\n' "$unread" | grep -vxFe "$(printf '%s\n' "$dispensable" | cut -d ' ' -f 1)")" \
    "Let the consumers catch up, or stop them and accept slots-lost. These logical slots have unread changes"
  lost_slots=$(printf '%s\n' "$unread" | paste -sd ' ')
  major_mark lost-slots "$lost_slots"
  [ "$old" -ge 17 ] || return 0
  major_report_lost_slots
  each_line "$slots" major_hand_slot_to_pg_upgrade
}

major_report_lost_slots() {
  [ -z "$lost_slots" ] || postgres_leave_task slots "The consumers of these slots need a new copy: $lost_slots."
}

# LINE of major_logical_slots. From 17 on, pg_upgrade takes every slot along, and fails if one is not at the very end.
major_hand_slot_to_pg_upgrade() {
  case " $lost_slots " in
    *" ${1%% *} "*) statement="select pg_drop_replication_slot('${1%% *}')" ;;
    *) statement="select pg_replication_slot_advance('${1%% *}', pg_current_wal_lsn())" ;;
  esac
  echo "$statement" | major_ask "${1#* }" >/dev/null
}

# Saves, for each database that needs one, a script that restores the positions. It can be repeated.
major_save_positions() {
  rm -rf "$lists/positions"
  mkdir -m 700 "$lists/positions"
  databases=$(postgres_rows "select datname::text from pg_database
    where datname in (select database from pg_replication_slots) or oid in (select subdbid from pg_subscription)
      or datname = current_database() and exists (select from pg_replication_origin)") || exit
  each_line "$databases" major_save_positions_of
}

# DATABASE
major_save_positions_of() (
  script=$(mktemp "$lists/positions/script.XXXXXX")
  printf '%s\n' "$1" >"$script"
  major_ask "$1" -v "lost_slots=${lost_slots-}" >>"$script" <<'SQL'
select format('select pg_create_logical_replication_slot(%L, %L, false, %L)
    where not exists (select from pg_replication_slots where slot_name = %1$L);',
    slot_name, plugin, coalesce(to_jsonb(s) ->> 'two_phase', 'false'))
  from pg_replication_slots s
  where database = current_database() and not temporary and slot_name <> all (string_to_array(:'lost_slots', ' '));
select format('select pg_replication_origin_create(%L) where pg_replication_origin_oid(%1$L) is null;', roname)
  from pg_replication_origin where roname !~ '^pg_';
select format('select pg_replication_origin_advance(%L, %L);', external_id, remote_lsn)
  from pg_replication_origin_status where external_id !~ '^pg_';
select format($sql$select 'pg_' || oid origin, oid subscription from pg_subscription
    where subname = %L and subdbid = (select oid from pg_database where datname = current_database()) \gset
    $sql$, subname),
  (select format($sql$select pg_replication_origin_advance(:'origin', %L);$sql$, remote_lsn)
    from pg_replication_origin_status where external_id = 'pg_' || s.oid),
  'delete from pg_subscription_rel where srsubid = :subscription;',
  (select string_agg(format('insert into pg_subscription_rel values (:subscription, %L::regclass, %L, %L);',
      srrelid::regclass, srsubstate, srsublsn), E'\n') from pg_subscription_rel where srsubid = s.oid),
  case when subenabled then format('alter subscription %I enable;', subname) end
  from pg_subscription s where subdbid = (select oid from pg_database where datname = current_database())
  \g (fieldsep=' ')
SQL
)

major_restore_positions() (
  set +f
  for script in "$lists"/positions/script.*; do
    [ -e "$script" ] || continue
    sed 1d "$script" | major_ask "$(head -n 1 "$script")" >/dev/null || exit
  done
)

# DATABASE. Its publishers have moved on, so a subscription would go on without the changes that the rollback loses.
major_disable_subscriptions_in() {
  major_ask "$1" >/dev/null <<'SQL'
select format('alter subscription %I disable', subname) from pg_subscription
  where subenabled and subdbid = (select oid from pg_database where datname = current_database()) \gexec
SQL
}

major_disable_subscriptions() {
  names=$(postgres_rows "select subname::text from pg_subscription where subenabled") || exit
  [ -n "$names" ] || return 0
  postgres_leave_task subscriptions "The rollback has disabled these subscriptions, because their publishers have \
moved on: $(printf '%s\n' "$names" | paste -sd , | sed 's/,/, /g'). Copy their tables again before you enable them."
  postgres_each_database major_disable_subscriptions_in
}
