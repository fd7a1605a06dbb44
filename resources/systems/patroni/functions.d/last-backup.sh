# SPDX-License-Identifier: GPL-3.0-or-later
# When the last backup ended, by pgBackRest or the setting last-backup-command.
# shellcheck shell=sh disable=SC2154,SC2015

# VERSION, or '' for the running one. Prints nothing if that has no backup. Fails with 3 unless pgBackRest archives.
# "info" exits with 0 even if it cannot read the repository, and older releases print local times without their zone.
pgbackrest_last_backup() (
  export TZ=UTC
  info=$(major_pgbackrest info) || exit
  printf '%s\n' "$info" | awk -v version="(${1:-$(cat "$data/PG_VERSION")}):" '
    /^ *status: (ok|error \(no valid backups)/ { is_read = 1 }
    $1 == "db" { is_current = $2 == "(current)" }
    $1 == "wal" && $2 == "archive" && $4 != version { is_current = 0 }
    is_current && $1 == "timestamp" { last = $6 " " substr($7, 1, 8) "+00" }
    END { if (last) print last; else exit !is_read }'
)

# Prints when the last backup of the running version ended, or nothing.
postgres_last_backup() {
  if [ -z "$last_backup_command" ]; then
    pgbackrest_last_backup '' 2>/dev/null || true
    return
  fi
  said=$(major_run sh -c "$last_backup_command") || die "last-backup-command has failed."
  printf '%s\n' "$said" | tail -n 1
}

# TIME. Prints it as Unix time, unless it is in the future. PostgreSQL reads more forms than some versions of date.
postgres_backup_time() (
  skew_seconds=300
  case $1 in
    *[!0-9A-Za-z:+.\ -]*) false ;;
    [0-9][0-9][0-9][0-9]-*) at=$(postgres_query "select extract(epoch from timestamptz '$1')::bigint" 2>/dev/null) ;;
    *) false ;;
  esac || die "The time of the last backup must be like 2027-01-31 22:15, but is: $1"
  [ "$at" -le $(($(date +%s) + skew_seconds)) ] || die "The time of the last backup is in the future: $1"
  echo "$at"
)

major_check_recent_backup() {
  day_seconds=86400
  last=$(postgres_last_backup) || exit
  [ -n "$last" ] || die "Quorate knows of no backup of this cluster."
  ended=$(postgres_backup_time "$last") || exit
  [ $(($(date +%s) - ended)) -le "$day_seconds" ] || die "The last backup is over a day old. It ended at $last."
}

# Prints "ended UNIX-TIME" or "none", or fails with the reason. A silent command may be a pipeline that has failed.
postgres_backup_state() (
  if [ -n "$last_backup_command" ]; then
    last=$(postgres_last_backup 2>/dev/null) || die "last-backup-command has failed."
    [ -n "$last" ] || die "last-backup-command prints nothing."
  else
    last=$(pgbackrest_last_backup '' 2>/dev/null) || case $? in
      3) die "archive_command does not run pgBackRest. Set last-backup-command." ;;
      *) die "pgbackrest info has failed." ;;
    esac
  fi
  if [ -n "$last" ]; then at=$(postgres_backup_time "$last") && echo "ended $at"; else echo none; fi
)

# STATE
postgres_keep_backup_state() {
  printf '%s\n' "$(date +%s) $1" "$backup_key" >"$backup_file.new" && mv -f "$backup_file.new" "$backup_file"
}

postgres_renew_backup_state() {
  limit_seconds=120 waited=0
  {
    found=$(postgres_backup_state 2>&1) || found="unknown $found"
    postgres_keep_backup_state "$found"
  } &
  asker=$!
  while kill -0 "$asker"; do
    [ $((waited += 1)) -le "$limit_seconds" ] || {
      # shellcheck disable=SC2046 # numbers
      kill -s KILL $(process_tree "$asker")
      postgres_keep_backup_state "unknown The command that finds it did not end within $limit_seconds s."
      return
    }
    sleep 1
  done
}

# Prints "Backup=UNIX-TIME STATE" if this server has an answer, and starts no process unless the next one is due.
# That is sought in the background, because it may be slow or cost money. It needs postgres_runs_as_primary.
postgres_poll_backup() {
  keep_seconds=600 retry_seconds=180
  # A restarted server may be another version. Colleagues may have other commands, whose lengths keep them apart.
  backup_key="$postmaster $last_backup_command" backup_file=/run
  [ -w /run ] || backup_file=$QUORATE_DIR
  backup_file=$backup_file/quorate-backup-$unit-${#last_backup_command}
  { read -r kept_state && IFS= read -r kept_key; } 2>/dev/null <"$backup_file" || kept_key=none
  case $backup_key in
    "$kept_key"*) printf '%s\n' "Backup=$kept_state" ;;
    *) keep_seconds=$retry_seconds ;;
  esac
  IFS=. read -r uptime _ </proc/uptime
  if { read -r asked <"$backup_file.asked"; } 2>/dev/null && [ "$asked" -le "$uptime" ]; then
    [ $((uptime - asked)) -ge "$keep_seconds" ] || return 0
  fi
  (
    exec </dev/null >/dev/null 2>&1
    mkdir -p "${backup_file%/*}"
    umask 077
    echo "$uptime" >"$backup_file.asked" || exit 0
    postgres_renew_backup_state &
  )
}
