# SPDX-License-Identifier: GPL-3.0-or-later
# The extensions after an update of PostgreSQL, and the tasks that such work leaves to the operator.
# shellcheck shell=sh disable=SC2154 # settings are variables

# NAME SENTENCE. Quorate cannot tell when the task is done, so it ends with the removal of a file.
postgres_leave_task() (
  reminder=$QUORATE_DIR/due-$unit/$1
  sentence=$(printf '%s\n' "$2" | paste -sd ' ')
  mkdir -p "${reminder%/*}"
  touch "$reminder"
  cleanup_task "$reminder" "${sentence%.}. Then remove the reminder $reminder."
  echo "$sentence"
)

# DATABASE true|false. Lists or updates its outdated extensions, and prints what is left to do on standard error.
# Each update has a session of its own, which TimescaleDB demands, and so one failure does not undo the others.
postgres_extensions_in() (
  update_seconds=300
  outdated=$(postgres_query "select exists (select from pg_extension_update_paths(name)
      where (source, target) = (installed_version, default_version) and path is not null),
    installed_version || ' to ' || default_version, quote_ident(name)
    from pg_available_extensions where installed_version <> default_version" "$update_seconds" "$1" 2>&1) || {
    printf '%s\n' "The extensions in $1 were not checked: $outdated" >&2
    exit 0
  }
  [ -z "$outdated" ] || printf '%s\n' "$outdated" | while IFS='|' read -r has_path versions name; do
    if [ "$has_path" = f ]; then
      printf '%s\n' "$name in $1 has no update from $versions. See its manual." >&2
    elif [ "$2" != true ]; then
      printf '%s\n' "Can be updated in $1: $name $versions"
    elif said=$(postgres_query "alter extension $name update" "$update_seconds" "$1" 2>&1); then
      printf '%s\n' "Updated in $1: $name $versions"
    else
      printf '%s\n' "$name in $1 was not updated: $said" >&2
    fi
  done
)

# true|false. Whether to update them. A failure becomes a cleanup task.
postgres_extensions() (
  databases=$(postgres_query 'select datname from pg_database where datallowconn and not pg_is_in_recovery()') || exit
  [ -n "$databases" ] || exit 0
  {
    left=$(printf '%s\n' "$databases" | while IFS= read -r database; do
      postgres_extensions_in "$database" "$1" 2>&1 >&3
    done)
  } 3>&1
  rm -f "$QUORATE_DIR/due-$unit/extensions"
  [ -z "$left" ] || postgres_leave_task extensions "$left"
)
