# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: its backups and its WAL archive. The new version begins with timeline 1 again, so in
# the old one's place it would overwrite files that the old backups need. pgBackRest keeps the versions apart by itself.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

# Prints the command or the library with which the server archives, and nothing if it does not.
postgres_archiver() {
  postgres_rows "select coalesce('library ' || nullif(current_setting('archive_library', true), ''),
    current_setting('archive_command')) where current_setting('archive_mode') <> 'off'"
}

# Prints the options with which archive_command finds its stanza, a line each. Fails with 3 unless it runs pgBackRest,
# and nothing else. A caller that has the command sets $archiver.
major_pgbackrest_options() (
  command=${archiver-$(postgres_archiver)} || exit
  case $command in
    *[\;\&\|]*) exit 3 ;;
    *pgbackrest\ *--stanza*) ;;
    *) exit 3 ;;
  esac
  printf '%s\n' "$command" | tr -d "\"'" | grep -oE -e '--(stanza|config|repo)[a-z0-9-]*[= ][^ ]+' | tr ' ' =
)

# ARGUMENT… Runs it for that stanza.
major_pgbackrest() (
  options=$(major_pgbackrest_options) || exit
  set -f
  # shellcheck disable=SC2086 # one option a word
  major_run pgbackrest $options "$@"
)

# ------------------------------------------------------------------------------------------------ before the outage

# Sets $archiver, and $conflict to why the new version cannot archive as the old one does, if there is a reason.
major_read_archive_conflict() {
  conflict=''
  archiver=$(postgres_archiver) || return
  case $archiver in
    '' | : | true | */bin/true | 'cd .' | 'exit 0' | *'cat PG_VERSION'*) return ;;
  esac
  major_pgbackrest_options >/dev/null ||
    conflict="PostgreSQL $new would archive into the place of $old, and spoil its backups."
}

# FOLDER, a stopped cluster of the new version. A repository in $work shows whether this pgBackRest can read it.
major_try_pgbackrest() (
  options=$(major_pgbackrest_options) || exit 0
  major_mark pgbackrest-file "$(printf '%s\n' "$options" | sed -n 's/^--config=//p')"
  said=$(major_run pgbackrest --no-config --stanza=trial --pg1-path="$1" --repo1-path="$work/repository" --no-online \
    --lock-path="$work/locks" --log-level-file=off stanza-create 2>&1) ||
    die "This host's pgBackRest does not support PostgreSQL $new: $(printf '%s\n' "$said" | grep -m 1 .)"
)

major_check_archive() {
  major_read_archive_conflict || exit
  [ -n "$conflict$archive_command" ] || return 0
  case $archiver in
    'library '*) die "$conflict Quorate cannot change the place of an archive_library, so use archive_command." ;;
  esac
  [ -n "$archive_command" ] && [ "$archive_command" != "$archiver" ] ||
    die "$conflict Give the parameter archive-command, with another place for $new."
  if patroni_lookup postgresql.parameters.archive_command ||
    grep -qsi '^ *archive_command' "$old_data/postgresql.auto.conf" ||
    ! grep -qs '"archive_command": "' "$old_data/patroni.dynamic.json"; then
    die "Quorate changes archive_command only in Patroni's dynamic configuration. Set it there, and nowhere else."
  fi
}

# A rehearsal has no such parameter, and only says what the upgrade will need.
major_review_archive() {
  if [ -n "${archive_command+given}" ]; then
    major_must_pass major_check_archive
    return
  fi
  major_read_archive_conflict || return
  [ -z "$conflict" ] || echo "$conflict The upgrade needs the parameter archive-command, with another place."
}

major_check_restore_command() {
  command=$({
    printf '%s\n' "$configuration"
    patroni_ask config
  } | sed -n 's/^postgresql\.recovery_conf\.restore_command=//p' | tail -n 1)
  case $command in
    '' | *pgbackrest*) return 0 ;;
  esac
  die "The new replicas would fetch the history of PostgreSQL $old with restore_command, and then not start."
}

# ----------------------------------------------------------------------------------------------- with the new version

# FOLDER. Patroni takes its configuration from this file once its store is empty. The kept replica has the former one.
major_set_archive_command() (
  [ -n "$archive_command" ] || exit 0
  json=$(printf %s "$archive_command" | tr '\t\n' '  ' | sed 's/[\\"]/\\&/g; s/[\\&|]/\\&/g')
  sed -E -i 's|("archive_command": ")([^"\\]\|\\.)*"|\1'"$json"'"|' "$1/patroni.dynamic.json"
)

# A failure must not delay the replicas. The step major-verify-archive stops the run after them.
major_upgrade_stanza() (
  major_read
  status=0
  said=$(major_pgbackrest stanza-upgrade 2>&1) || status=$?
  [ "$status" != 3 ] || exit 0
  postgres_drop_task stanza
  if [ "$status" != 0 ]; then
    postgres_leave_task stanza "Run pgbackrest stanza-upgrade, which has failed: $(printf '%s\n' "$said" | tail -n 2)"
  elif grep -rqsE '^repo[0-9]*-host *=' /etc/pgbackrest.conf /etc/pgbackrest; then
    postgres_leave_task stanza "On pgBackRest's repository host, set the stanza's paths to $data."
  fi
)

major_switch_log() {
  patroni_read
  [ -z "$(postgres_archiver)" ] || postgres_query "select pg_create_restore_point('quorate'), pg_switch_wal()" 60
} >/dev/null
