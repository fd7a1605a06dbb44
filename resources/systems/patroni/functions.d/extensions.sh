# SPDX-License-Identifier: GPL-3.0-or-later
# The extensions after an update of PostgreSQL.
# shellcheck shell=sh disable=SC2154 # settings are variables

# DATABASE. Lists its outdated extensions, or updates them if $updates is true. What is left goes to standard error.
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
  printf '%s\n' "$outdated" | sed -n '/^[tf]|/p' | while IFS='|' read -r has_path versions name; do
    if [ "$has_path" = f ]; then
      printf '%s\n' "$name in $1 has no update from $versions. See its manual." >&2
    elif [ "$updates" != true ]; then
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
  updates=$1
  is_standby=$(postgres_query 'select pg_is_in_recovery()') || exit
  [ "$is_standby" = f ] || exit 0
  { left=$(postgres_each_database postgres_extensions_in 2>&1 >&3) || true; } 3>&1
  postgres_drop_task extensions
  [ -z "$left" ] || postgres_leave_task extensions "$left"
)
