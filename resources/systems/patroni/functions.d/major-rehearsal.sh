# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: installing the new version beside the old one, and trying it on a copy of the schema.
# Nothing here changes the running database.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

# Sets the versions with which pg_upgrade has judged the rehearsal.
major_read_range() { oldest_source=13 oldest_target=15 newest_target=18; }

# NAME… Prints the names of the same packages for the version $new. Red Hat's own have one name for all versions.
major_package_names() {
  printf '%s\n' "$@" | sed -En "s/^(.*postgresql.*-|postgresql|.*_)$old(-.*)?\$/\\1$new\\2/p"
}

# NAME… Prints those that the host's index has. An index that knows none of the names would count as broken, so the
# installed server is asked for too.
major_packages_offered() (
  server=$(postgres_package 2>/dev/null) || server=''
  packages_offered ${server:+"$server"} "$@" | grep -vxFe "$server" || true
)

# Prints the newer major versions that this host can install.
major_versions_offered() (
  major_read_range
  server=$(postgres_package 2>/dev/null) && patroni_read || exit 0
  old=$(cat "$data/PG_VERSION") new=@
  pattern=$(major_package_names "$server") names=''
  [ -n "$pattern" ] && [ "${old%.*}" -ge "$oldest_source" ] || exit 0
  for new in $(seq "$oldest_target" "$newest_target"); do
    [ "$new" -le "$old" ] || names="$names ${pattern%@*}$new${pattern#*@}"
  done
  [ -n "$names" ] || exit 0
  # shellcheck disable=SC2086 # names of packages
  major_packages_offered $names 2>/dev/null | sed -E 's/[^0-9]*([0-9]+).*/\1/'
)

# Installs the new version of the server and of each extension that has one. The checks find what is still missing.
major_install() (
  installed=$(packages_installed)
  # shellcheck disable=SC2086 # names of packages
  lacking=$(major_package_names $installed | grep -vxFe "$installed") || exit 0
  # shellcheck disable=SC2086
  wanted=$(major_packages_offered $lacking)
  [ -n "$wanted" ] || exit 0
  # Debian's package would otherwise create and start a cluster of its own.
  if [ -d /etc/postgresql-common ]; then
    no_cluster=/etc/postgresql-common/createcluster.d/zz-quorate.conf
    trap 'rm -f "$no_cluster"' EXIT
    mkdir -p "${no_cluster%/*}"
    echo 'create_main_cluster = false' >"$no_cluster"
  fi
  # shellcheck disable=SC2086
  packages_add $wanted
)

major_check_range() {
  major_read_range
  [ "${old%.*}" -ge "$oldest_source" ] || die "Quorate upgrades PostgreSQL $oldest_source and later, but not $old."
  [ "$new" -gt "$old" ] || die "PostgreSQL $old is installed, so $new is no newer major version."
  [ "$new" -ge "$oldest_target" ] && [ "$new" -le "$newest_target" ] ||
    die "Quorate upgrades to PostgreSQL $oldest_target to $newest_target, but not to $new."
}

major_prepare() {
  [ "$installed_by" != container ] || die "Quorate does not upgrade PostgreSQL in a container."
  patroni_read || die "$config_file names no data folder that contains a database."
  reason=$(major_unsupported)
  [ -z "$reason" ] || die "$reason"
  major_locate_state
  if major_is_fenced || major_is_marked started; then
    die "An earlier major upgrade has not ended on this host. Finish it or roll it back first."
  fi
  major_choose_layout
  major_check_range
  [ "$new_bin" != "$old_bin" ] ||
    die "Two versions cannot be installed side by side in $old_bin. Use the packages of Debian or of PGDG."
  major_install
  [ -x "$new_bin/pg_upgrade" ] || die "This host's repositories do not offer PostgreSQL $new."
  need_tools "$new_bin/pg_upgrade" "$new_bin/pg_basebackup" "$new_bin/psql"
  rm -rf "$state"
  mkdir -p "$state"
  major_save_layout
}

# Records what a new cluster must have in common with the running one: initdb's options, and the few settings that the
# schema needs. The other settings could make a trial reach the real archive, log or data. Those of extensions may hold
# passwords, so they are in $work, which only PostgreSQL's user can read.
major_describe_cluster() {
  options=$(postgres_rows "select unnest(array['--username=' || pg_get_userbyid(10),
      '--encoding=' || pg_encoding_to_char(encoding), '--lc-collate=' || datcollate, '--lc-ctype=' || datctype,
      '--wal-segsize=' || (select setting::int / 1048576 from pg_settings where name = 'wal_segment_size'),
      case when current_setting('data_checksums')::bool then '--data-checksums' end,
      case when current_setting('data_directory_mode') = '0750' then '--allow-group-access' end,
      case provider when 'i' then '--locale-provider=icu' when 'b' then '--locale-provider=builtin' end,
      case provider when 'i' then '--icu-locale=' when 'b' then '--builtin-locale=' end || locale])
    from pg_database d, to_jsonb(d) fields, lateral (select fields ->> 'datlocprovider',
      coalesce(fields ->> 'datlocale', fields ->> 'daticulocale')) own (provider, locale)
    where datname = 'template0'") || return
  major_mark initdb-options "$(printf '%s\n' "$options" | grep .)"
  settings=$(postgres_rows "select format('%s = %L', name, setting) from pg_settings
    where name in ('shared_preload_libraries', 'max_connections', 'max_locks_per_transaction', 'wal_level',
      'max_prepared_transactions', 'max_replication_slots', 'max_worker_processes', 'track_commit_timestamp')
    or name like '%.%' and source = 'configuration file'") || return
  major_make_folder "$work"
  printf '%s\n' "$settings" | major_run tee "$work/settings" >/dev/null
  install -d -m 700 "$lists"
  major_settings >"$lists/settings-before"
}

# FOLDER PROGRAMS. Creates an empty cluster that pg_upgrade accepts beside the running one.
major_create_cluster() (
  rm -rf "$1"
  major_make_folder "$1"
  # From 18 on, checksums are the default. The last option wins.
  options=$([ "$2" = "$old_bin" ] || [ "$new" -lt 18 ] || echo --no-data-checksums && cat "$state/initdb-options")
  set -f
  IFS='
'
  # shellcheck disable=SC2086 # one option a line
  said=$(major_run "$2/initdb" --no-sync --auth=trust -D "$1" $options 2>&1) || die "$said"
  major_run cat "$work/settings" | major_run tee -a "$1/postgresql.conf" >/dev/null
)

# FROM TO OPTION… The servers listen only on a socket in $work, to which nobody else has access. pg_upgrade would let
# them run jobs and subscriptions.
major_pg_upgrade() (
  from=$1 to=$2
  shift 2
  cd "$work" || exit
  said=$(run_as "$owner" "$new_bin/pg_upgrade" --link --jobs "$(nproc)" -b "$old_bin" -d "$from" -D "$to" \
    --username "$(major_install_user)" -o "$(major_idle_options)" -O "$(major_idle_options)" "$@" 2>&1) && exit
  printf '%s\n' "$said" | grep . | tail -n 12
  die "pg_upgrade has failed." "$(major_explain_failure "$said" "$work" "$to/pg_upgrade_output.d")"
)

# OUTPUT FOLDER… The objects that a check or the restore has failed on are named only in pg_upgrade's files.
major_explain_failure() (
  printf '%s\n' "$1" | tr '\n' ' ' | sed -En 's/.*(Your installation [^.]*\.).*/\1 /p'
  shift
  # shellcheck disable=SC2016 # awk's fields
  find "$@" -maxdepth 3 -type f \( -name '*.txt' -o -name 'pg_upgrade_*.log' \) -exec awk '
    /connecting to new database/ { database = $NF }
    sub(/^pg_restore: creating /, "") { object = $0 }
    sub(/^pg_restore: error: .*(ERROR|FATAL): +/, "") { print "Change or drop " object " in " database ": " $0 "." }
    sub(/^In database: /, "") { database = $0; getline; print "See " $1 " in \"" database "\"." }' {} + 2>/dev/null |
    head -n 3 | paste -sd ' '
)

major_install_user() { sed -n 's/^--username=//p' "$state/initdb-options"; }

# PROGRAM ARGUMENT… Runs a client against the trial's server. Like pg_upgrade, it may write to a read-only database.
major_ask_trial() (
  client=$1
  shift
  export PGOPTIONS='-c default_transaction_read_only=off'
  major_run "$old_bin/$client" -h "$work" -p "$trial_port" -U "$(major_install_user)" "$@"
)

# PROGRAM ARGUMENT… Writes the running server's schema to the trial's, as pg_upgrade would dump it. That keeps what a
# usual dump leaves out or makes afresh, such as the objects of an outdated extension.
major_dump_into_trial() (
  lock_seconds=60 client=$1 user=$(major_install_user)
  shift
  (
    postgres_sign_in
    major_run "$old_bin/$client" -w -h "$host" -p "$number" --role="$user" --binary-upgrade --schema-only \
      --no-tablespaces --lock-wait-timeout "${lock_seconds}s" -f "$work/schema.sql" "$@"
  ) && major_ask_trial psql -Xq -v ON_ERROR_STOP=1 -d "$entrance" -f "$work/schema.sql" >/dev/null ||
    die "The schema could not be copied."
)

# DATABASE. The two that initdb has made are replaced, each from within the other.
major_copy_database() (
  export PGDATABASE="$1"
  case $1 in
    template1) entrance=postgres && major_dump_into_trial pg_dump --create --clean ;;
    postgres) major_dump_into_trial pg_dump --create --clean ;;
    *) major_dump_into_trial pg_dump --create ;;
  esac
)

# What changes while the schema is copied is left out of the comparison. So is what the copy does without.
major_copy_schema() (
  entrance=template1
  major_run "$old_bin/pg_ctl" -s -D "$work/old" -l "$work/old.log" \
    -o "-b -p $trial_port -k $work -c listen_addresses= -c fsync=off $(major_idle_options)" start ||
    die "$(tail "$work/old.log")"
  major_inventory true >"$lists/first"
  major_save_positions
  major_dump_into_trial pg_dumpall --roles-only --no-role-passwords
  postgres_each_database major_copy_database
  major_inventory true >"$lists/second"
  comm -12 "$lists/first" "$lists/second" | sed -E '/^the (tablespace|password of) /d' >"$lists/before"
  major_stop_server "$work/old" 60
)

# pg_upgrade's own checks see things that a copy of the schema lacks. They need the running server's socket.
major_check_running_server() (
  major_create_cluster "$work/new" "$new_bin"
  postgres_sign_in
  said=$(major_pg_upgrade "$old_data" "$work/new" --check -p "$number" --socketdir "$socket" 2>&1) && exit
  case $said in
    *'connection to server'* | *'could not connect'*)
      echo "pg_upgrade could not sign in to the running server, so only the copy of the schema was checked."
      ;;
    *) die "$said" ;;
  esac
)

# Prints the settings whose default changes, unless the operator has set them. It asks the new cluster in $work.
major_changed_defaults() (
  asked="select name || ' ' || coalesce(boot_val, '') from pg_settings where context <> 'internal'"
  before=$(postgres_rows "$asked and source = 'default'") || exit
  said=$(echo "copy ($asked) to '$work/defaults'" |
    major_run "$new_bin/postgres" --single -D "$work/new" -c exit_on_error=on template1 2>&1) || die "$said"
  printf '%s\n' "$before" | awk '
    { value = substr($0, length($1) + 2) }
    NR == FNR { before[$1] = value; next }
    ($1 in before) && before[$1] != value && !(before[$1] value ~ /^(off)?$/) {
      printf "%s%s (%s to %s)", (count++ ? ", " : ""), $1, before[$1], value
    }' - "$work/defaults"
)

# SECONDS that the upgrade of the copy took. Prints what to expect.
major_forecast() (
  # Stopping and starting the primary, and the time between the steps.
  fixed_seconds=4
  copied_bytes_a_second=100000000
  bytes=$(postgres_query 'select sum(pg_database_size(oid)) from pg_database' 300)
  awk -v trial="$1" -v fixed="$fixed_seconds" -v bytes="$bytes" -v speed="$copied_bytes_a_second" \
    -v members="$members" '
    function time(seconds) {
      return seconds < 120 ? sprintf("%d s", seconds + 0.5) : sprintf("%d min", seconds / 60 + 1)
    }
    BEGIN {
      printf "about %s", time(trial + fixed)
      if (members > 1) printf ", and then %s without a standby if it is copied at %d MB/s",
        time(10 + bytes / speed), speed / 1000000
      print ""
    }'
)

major_end_trial() {
  for cluster in "$work/old" "$work/new"; do
    major_stop_server "$cluster" 60 immediate
  done
  rm -rf "$work" "$lists"
}

# Call it in a subshell, whose end removes the trial.
major_begin_trial() {
  major_end_trial
  trap major_end_trial EXIT
  major_describe_cluster
}

# Gives the trial's new cluster this host's own configuration and files.
major_configure_trial() {
  rm "$work"/new/postgresql.conf "$work"/new/pg_hba.conf "$work"/new/pg_ident.conf
  major_copy_settings "$work/new"
}

# The running server needs the memory. major_check_settings has the real values.
major_trial_options() { echo "$(major_small_options) -c min_dynamic_shared_memory=0"; }

# Prints which of those settings have another value in the files than is in use, because the trial cannot show that.
major_pending_memory() {
  grep -E '^(shared_buffers|huge_pages|min_dynamic_shared_memory) ' "$lists/settings-before" |
    while read -r name _ _ in_use; do
      [ "$(postgres_setting "$name")" = "$in_use" ] || echo "$name"
    done
}

major_check_start() {
  major_begin_trial && major_create_cluster "$work/new" "$new_bin" && major_try_pgbackrest "$work/new" &&
    major_configure_trial || exit
  major_start_closed "$new_bin" "$work/new" "$work/new" "$(major_idle_options) $(major_trial_options)"
}

# Really upgrades a copy of the schema. Unlike pg_upgrade --check, that finds what cannot be restored, and takes
# about as long as the real thing.
major_rehearse() {
  major_read
  patroni_leads || die "This node is no longer the primary."
  releases=$(printf '%s\n' "${all_release-}" | awk 'NF { print $2 }' | sort -u | xargs)
  [ "$releases" = "${releases% *}" ] || die "The hosts have different releases of PostgreSQL $new: $releases."
  major_begin_trial
  major_create_cluster "$work/old" "$old_bin"
  major_copy_schema
  major_create_cluster "$work/new" "$new_bin"
  read -r began _ </proc/uptime
  major_pg_upgrade "$work/old" "$work/new"
  major_configure_trial
  major_try_new "$work/new" "$work/new" "$(major_trial_options)"
  read -r ended _ </proc/uptime
  seconds=$(awk "BEGIN { printf \"%.1f\", $ended - $began }")
  echo "The upgrade took $seconds s on a copy of the schema."
  major_mark lost "$(cat "$lists/lost")"
  major_mark changed "$(major_pending_memory | sort -u - "$lists/changed")"
  major_should_pass major_check_objects major_check_changed_settings
  major_check_running_server
  defaults=$(major_changed_defaults)
  major_mark defaults "$defaults"
  [ -z "$defaults" ] || echo "These defaults change: $defaults."
  forecast=$(major_forecast "$seconds")
  major_mark rehearsed "$new $(date +%s) $forecast"
  echo "Expected outage: $forecast"
}
