# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: a server that is closed to clients, jobs and subscriptions. It listens only on a socket
# in $work, to which nobody else has access. The rehearsal and the upgrade start and ask theirs in the same way.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

# DATA SOCKETS. Prints the options for a server that no other host reaches, and that follows no primary.
major_isolating_options() {
  echo "-c data_directory=$1 -c listen_addresses= -c unix_socket_directories=$2 -c hot_standby=on" \
    "-c primary_conninfo= -c recovery_min_apply_delay=0 -c max_logical_replication_workers=0"
}

# Prints the options for a server that must not touch the archive either.
major_no_archive_options() { echo "-c restore_command= -c archive_mode=off"; }

# Prints the options for a primary that does nothing by itself. A standby needs as many workers as its primary had.
major_idle_options() { echo "$(major_no_archive_options) -c max_worker_processes=0"; }

# Prints the options for a server that takes little memory.
major_small_options() { echo "-c shared_buffers=16MB -c huge_pages=off"; }

# PROGRAMS DATA CONFIGURATION OPTIONS. Only a real start reads the access rules, the certificates and the preloaded
# libraries. From then on, postgres_query asks this server.
major_start_closed() {
  [ -d "$work" ] || major_make_folder "$work"
  rm -f "$work/closed.log"
  read -r starting <"$2/PG_VERSION"
  closed_options="$(major_isolating_options "$2" "$work") -p $trial_port -c external_pid_file=$work/closed.pid"
  closed_options="$closed_options -c autovacuum=off -c archive_command= -c synchronous_standby_names="
  closed_options="$closed_options -c logging_collector=off -c log_destination=stderr -c lc_messages=C $4"
  closed_rules=$(major_run "$1/postgres" -D "$3" -C hba_file 2>&1) || major_object_to_start "$3" "$closed_rules"
  closed_rules=$(printf '%s\n' "$closed_rules" | tail -n 1)
  # Quorate's rule takes the place of the first comment, so that an error has the right line number.
  rules=$(major_run sed '1{/^#/d}' "$closed_rules" 2>&1) || die "The access rules cannot be read: $rules"
  printf '%s\n' 'local all all trust' "$rules" | (umask 077 && major_run tee "$3/quorate-hba.conf" >/dev/null) || exit
  closed_status=0
  major_run "$1/pg_ctl" -s -D "$3" -l "$work/closed.log" -t 3600 \
    -o "$closed_options -c hba_file=$3/quorate-hba.conf" start >/dev/null 2>&1 || closed_status=$?
  rm -f "$3/quorate-hba.conf"
  [ "$closed_status" = 0 ] ||
    major_object_to_start "$3" "$(major_run sed "s#$3/quorate-hba.conf#$closed_rules#" "$work/closed.log")"
  closed_socket=$work closed_data=$2
}

major_stop_closed() {
  major_stop_server "$closed_data" 600
  closed_socket=''
}

# FOLDER OUTPUT. Fails with the errors in what the server has printed. A trial's folder is named as the real one.
major_object_to_start() {
  case $1 in "$new_folder") real=$new_folder ;; *) real=$old_folder ;; esac
  refused=$(printf '%s\n' "$2" | sed -En "s#$1#$real#g; s/.*(LOG|FATAL|PANIC|CONTEXT): +//p" |
    grep -vE 'contains errors|^(starting PostgreSQL|listening on|database system (is|was)|too many background)') || true
  major_object_to "${refused:-${2:-no reason was given}}" \
    "PostgreSQL ${starting:-$new} does not start with these settings"
}

# DATABASE PSQL-OPTION… Runs the statements on standard input, on the closed server or else on the running one.
major_ask() (
  hours=1 database=$1
  shift
  session_options="-c default_transaction_read_only=off -c synchronous_commit=local -c client_min_messages=error"
  session_options="$session_options -c timezone=UTC -c lock_timeout=60s -c row_security=off"
  postgres_exec_psql $((hours * 3600)) "$database" "$@" -v ON_ERROR_STOP=1 -f -
)

# The new version's first start, on the real data or on the rehearsal's copy: DATA CONFIGURATION [OPTIONS].
# It restores what pg_upgrade forgets, and leaves in $lists the files "lost" and "changed" of what still differs.
major_try_new() {
  major_start_closed "$new_bin" "$1" "$2" "$(major_idle_options) ${3-}"
  major_restore_positions
  major_inventory false >"$lists/after"
  major_settings >"$lists/settings-after"
  major_stop_closed
  major_compare
}
