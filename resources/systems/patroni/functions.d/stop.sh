# SPDX-License-Identifier: GPL-3.0-or-later
# What can hold up a planned stop of PostgreSQL. A fast shutdown refuses all clients and aborts backups at once.
# Then it waits without a limit for the archiver, and for each replication client to confirm what it was sent.
# shellcheck shell=sh disable=SC2154,SC2015

# CONDITION on pg_stat_activity. Prints "PID DESCRIPTION" for each such client.
postgres_clients() {
  postgres_rows "select format('%s \"%s\" (user %s, from %s, %sprocess %1\$s)', pid, application_name, usename,
      coalesce(host(client_addr), 'this host'),
      (select 'slot ' || min(slot_name::text) || ', ' from pg_replication_slots where active_pid = pid))
    from pg_stat_activity where application_name <> 'quorate' and ($1) order by pid"
}

# LINES of postgres_clients. Prints the descriptions on one line.
postgres_client_list() { printf '%s\n' "$1" | cut -d ' ' -f 2- | paste -sd ';' | sed 's/;/; /g'; }

postgres_logical_consumers() {
  postgres_clients "backend_type = 'walsender'
    and pid in (select active_pid from pg_replication_slots where slot_type = 'logical')"
}

# PostgreSQL does not show which sessions have begun a backup, so they are known by their name or last statement.
postgres_check_backups() {
  backups=$(postgres_clients "pid in (select pid from pg_stat_replication where state = 'backup')
    or backend_type = 'client backend' and (query ~* 'pg_(backup_start|start_backup) *[(]'
    or application_name in ('pgBackRest [backup]', 'pg_probackup', 'barman_backup', 'pg_dump', 'pg_dumpall'))") || exit
  [ -z "$backups" ] || die "A backup is running, and would be aborted: $(postgres_client_list "$backups")."
}

postgres_unarchived() {
  postgres_read_unarchived_sql
  postgres_rows "select left(file, -length('.ready')) $unarchived order by file collate \"C\""
}

postgres_read_unarchived_sql() {
  unarchived="from pg_ls_dir('pg_wal/archive_status') file where file like '%.ready'
    and current_setting('archive_mode') in ('always', case when not pg_is_in_recovery() then 'on' end)
    and concat(current_setting('archive_command'), current_setting('archive_library', true)) <> ''"
}

# A command that hangs has never failed, so the archiver must show that it gets through what is waiting now.
postgres_check_archiver() {
  wait_seconds=20
  waiting=$(postgres_unarchived) || exit
  [ -n "$waiting" ] || exit 0
  newest=$(printf '%s\n' "$waiting" | tail -n 1)
  deadline=$(($(date +%s) + wait_seconds))
  while [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 1
    waiting=$(postgres_unarchived) || exit
    case $waiting in *"$newest"*) ;; *) exit 0 ;; esac
  done
  failure=$(postgres_rows "select ' Its last attempt failed at ' || date_trunc('second', last_failed_time) || '.'
    from pg_stat_archiver where last_failed_time > coalesce(last_archived_time, '-infinity')") || exit
  die "The WAL archiver is stuck or behind: $newest was not archived within $wait_seconds s." \
    "Files waiting: $(printf '%s\n' "$waiting" | wc -l).$failure"
}

patroni_check_replication_clients() {
  logical=$(postgres_logical_consumers) || exit
  physical=$(postgres_clients "datid is null and pid in (select pid from pg_stat_replication
    where state <> 'backup')") || exit
  if [ -n "$physical" ]; then
    members=$(print_once observe patroni_members | sed -E 's/^([^ ]* ){4}(.*)/ "\2" (/')
    physical=$(printf '%s\n' "$physical" | grep -vFe "$members") || true
  fi
  [ -z "$logical" ] ||
    printf '%s\n' "Logical consumers are disconnected if they hold up the stop: $(postgres_client_list "$logical")."
  [ -z "$physical" ] ||
    printf '%s\n' "The stop waits for replication clients that are no members: $(postgres_client_list "$physical")."
  [ -z "$logical$physical" ]
}

# Sets $postmaster. A server that is stopping accepts no connection, so this reads its lock file.
postgres_is_stopping() {
  postmaster=$(awk 'NR == 1 { pid = $1 } NR == 8 && $1 == "stopping" { print pid }' "$data/postmaster.pid" 2>/dev/null)
  [ -n "$postmaster" ] && [ -d "/proc/$postmaster" ]
}

# PID… Prints "PID TITLE" for each of these processes of PostgreSQL.
postgres_titles() (
  for child; do
    title=$(tr '\0' ' ' 2>/dev/null <"/proc/$child/cmdline" | sed -E 's/^postgres: ([^ ]*: )?//; s/ +$//')
    ! grep -qs '^State:.T' "/proc/$child/status" || title="$title, suspended until \"kill -CONT $child\""
    [ -z "$title" ] || printf '%s\n' "$child $title"
  done
)

# shellcheck disable=SC2046 # numbers
postgres_processes() { postgres_titles $(process_children "$postmaster"); }

postgres_check_suspended() {
  postgres_is_up || not_applicable
  read -r postmaster <"$data/postmaster.pid" || fail_unknown "$data/postmaster.pid cannot be read."
  children=$(process_children "$postmaster")
  [ -n "$children" ] || fail_unknown "The processes of PostgreSQL were not found."
  set --
  for child in $children; do set -- "$@" "/proc/$child/status"; done
  stopped=$(grep -ls '^State:.T' "$@") || true
  [ -n "$stopped" ] || exit 0
  # shellcheck disable=SC2046 # numbers
  suspended=$(postgres_titles $(printf '%s\n' "$stopped" | cut -d / -f 3))
  [ -n "$suspended" ] || exit 0
  die "The stop would wait for: $(postgres_client_list "$suspended")."
}

# LINES of postgres_logical_consumers. Their slots keep the confirmed position, so they miss nothing by this.
# Prints those that it has signalled.
postgres_end_consumers() (
  walsenders=$(postgres_processes | grep -E 'wal ?sender' | grep -v 'sending backup' | cut -d ' ' -f 1)
  printf '%s\n' "$1" | grep . | while read -r process client; do
    printf '%s\n' "$walsenders" | grep -qx "$process" || continue
    kill -s TERM "$process" 2>/dev/null || continue
    printf '%s\n' "The logical consumer $client held up the stop, so its walsender was ended with SIGTERM."
  done
)

# The checkpointer, the archiver and physical walsenders end last, so they are to blame only if nothing else is left.
postgres_stop_holders() (
  left=$(postgres_processes | grep -vE '^[0-9]+ (logger|stats collector|io worker)') || true
  first=$(printf '%s\n' "$left" | grep -vE '^[0-9]+ (checkpointer|archiver|walsender .* streaming)') || first=$left
  postgres_client_list "$(printf '%s\n' "$first" | sed -E 's/^([0-9]+) .*/& (process \1)/')"
)

# COMMAND… Runs a command that stops PostgreSQL. It fails early if a primary stays in its shutdown, so that the run
# tells the operator why. Patroni promotes the successor while the former primary still waits for its archiver or a
# physical walsender; the command has then succeeded, and there is more time.
# A caller that has already closed the server to connections sets $consumers.
postgres_watch_stop() (
  grace_seconds=5 notice_seconds=10 outage_seconds=30 demoted_seconds=180
  if [ "$kind" = witness ] || [ "$installed_by" = container ] || ! patroni_read; then
    "$@"
    exit
  fi
  was_primary='' since='' has_told='' recorded=''
  ! postgres_runs_as_primary || was_primary=yes
  ! latest=$(postgres_logical_consumers 2>/dev/null) || consumers=$latest
  "$@" &
  stopper=$!
  while sleep 0.3; do
    if ! postgres_is_stopping; then
      kill -0 "$stopper" 2>/dev/null || break
      since=''
      ! latest=$(postgres_logical_consumers 2>/dev/null) || consumers=$latest
      continue
    fi
    now=$(date +%s)
    seconds=$((now - ${since:=$now}))
    [ "$seconds" -ge "$grace_seconds" ] || continue
    # A walsender that cannot send its last message to a frozen client needs the signal twice.
    ended=$(postgres_end_consumers "${consumers-}")
    [ -n "$recorded" ] || [ -z "$ended" ] || printf '%s\n' "${recorded:=$ended}"
    [ "$seconds" -ge "$notice_seconds" ] || continue
    held="PostgreSQL has been stopping for $seconds s, and waits for: $(postgres_stop_holders)."
    [ -n "$has_told" ] || printf '%s\n' "$held"
    has_told=yes
    [ -n "$was_primary" ] && [ "$seconds" -ge "$outage_seconds" ] || continue
    if kill -0 "$stopper" 2>/dev/null; then
      # shellcheck disable=SC2046 # numbers
      kill $(process_tree "$stopper") 2>/dev/null || true
    elif [ "$seconds" -lt "$demoted_seconds" ]; then
      continue
    fi
    die "$held Patroni continues by itself once that has ended."
  done
  wait "$stopper"
)
