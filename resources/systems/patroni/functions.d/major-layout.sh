# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: where its files are on a host, and what the host remembers of it.
#
# The state is a folder of markers, each on disk before the work that it announces. Every step can therefore be
# repeated after a power cut. The file "layout" has these variables:
#   old, new               the major versions
#   owner                  PostgreSQL's user
#   old_bin, new_bin       the programs
#   old_data, new_data     the data folder, which keeps its name unless that contains the version
#   old_folder, new_folder the configuration, which is in the data folder except in Debian's layout
#   primary, members       the primary's HOST:PORT, and the number of Patroni's members
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

major_locate_state() { state=$QUORATE_DIR/major-$unit; }

# NAME [CONTENT]. It may name the objects of a database, so only root can read it.
major_mark() {
  (umask 077 && printf '%s\n' "${2-}" >"$state/$1.new")
  sync "$state/$1.new"
  mv "$state/$1.new" "$state/$1"
  sync "$state"
}

major_is_marked() { [ -e "$state/$1" ]; }

# Prints NAME=VALUE lines for the poll. It starts no process.
major_poll() {
  major_locate_state
  for marker in kept rehearsed; do
    if { read -r content <"$state/$marker"; } 2>/dev/null; then
      printf '%s\n' "$marker=$content"
    fi
  done
  if major_is_fenced; then
    echo fenced=yes
  fi
}

# Sets the variables of the layout, those of patroni_read, and the folders that the upgrade makes beside the data.
major_read() {
  major_locate_state
  major_is_marked layout || die "This host has no record of a major upgrade."
  patroni_read || true
  # shellcheck source=/dev/null
  . "$state/layout"
  staged=$old_data.quorate-$new
  aside=$old_data.quorate-$old
  work=$old_data.quorate-work
  lists=$state/lists # root writes these, so they are in no folder of PostgreSQL's user
  trial_port=50433
  export LC_ALL=C
}

# PATH. Prints it with the new version in place of the old one.
major_renamed() { printf '%s\n' "$1" | sed -E "s#([^0-9.])$old(/|\$)#\\1$new\\2#g"; }

major_mount_of() { stat -c %m "$(existing_path "$1")"; }

# Chooses the variables of the layout for $version. It needs patroni_read.
major_choose_layout() {
  old=$(cat "$data/PG_VERSION")
  new=$version
  old_bin=${bin%/}
  new_bin=$(major_renamed "$old_bin")
  old_data=$(realpath "$data")
  new_data=$(major_renamed "$old_data")
  old_folder=$(realpath "$folder")
  new_folder=$(major_renamed "$old_folder")
  # Hard links cannot leave a file system, and neither a link nor a shared configuration could follow a new name.
  if [ "$(major_mount_of "$new_data")" != "$(major_mount_of "$old_data")" ] || [ "$old_data" != "${data%/}" ] ||
    [ "$new_folder" = "$old_folder" ]; then
    new_data=$old_data
  fi
  if [ "$old_folder" = "$old_data" ]; then
    new_folder=$new_data
  fi
  # These paths go into sed's patterns and into the layout's file as they are.
  case $old_bin$old_data$old_folder in
    *[!A-Za-z0-9_./@-]*) die "Quorate cannot upgrade folders with spaces or special characters in their paths." ;;
  esac
}

major_save_layout() {
  members=$(patroni_members)
  primary=$(printf '%s\n' "$members" | awk '$1 == 0 { print $4 }')
  case $primary in
    '' | *[!A-Za-z0-9_.:-]*) die "Patroni names no primary with a plain address." ;;
  esac
  major_mark layout "old=$old new=$new owner=$owner old_bin=$old_bin new_bin=$new_bin
old_data=$old_data new_data=$new_data old_folder=$old_folder new_folder=$new_folder
primary=$primary members=$(printf '%s\n' "$members" | wc -l)"
}

# new|old. Prints a script for sed that changes the paths of the other version into those of this one.
major_path_edits() (
  for pair in "$old_bin:$new_bin" "$old_data:$new_data" "$old_folder:$new_folder"; do
    from=${pair%:*} to=${pair#*:}
    if [ "$1" = old ]; then
      from=${pair#*:} to=${pair%:*}
    fi
    printf '%s\n' "s#$from([^A-Za-z0-9_.-]|\$)#$to\\1#g"
  done
)

# new|old. Makes Patroni use that version at its next start, and pgBackRest too.
major_point_patroni_at() (
  edits=$(major_path_edits "$1")
  named=$(cat "$state/pgbackrest-file" 2>/dev/null) || named=''
  set +f
  for file in "$config_file" "$named" /etc/pgbackrest.conf /etc/pgbackrest/pgbackrest.conf \
    /etc/pgbackrest/conf.d/*.conf; do
    [ -f "$file" ] && ! sed -E "$edits" "$file" | cmp -s - "$file" || continue
    sed -E -i --follow-symlinks "$edits" "$file" && sync -f "$file" || exit
  done
)

major_make_folder() { install -d -o "$owner" -g "$(id -g "$owner")" -m 700 "$1"; }

# FOLDER. Deletes its contents.
major_empty() { [ ! -d "$1" ] || find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec rm -rf {} +; }

# NAME. Whether this entry of a data folder is PostgreSQL's own.
major_is_stock() {
  case $1 in
    base | global | pg_commit_ts | pg_dynshmem | pg_logical | pg_multixact | pg_notify | pg_replslot) ;;
    pg_serial | pg_snapshots | pg_stat | pg_stat_tmp | pg_subtrans | pg_tblspc | pg_twophase) ;;
    pg_wal | pg_xact | PG_VERSION | postmaster.opts | postmaster.pid | recovery.signal | standby.signal) ;;
    backup_label | backup_label.old | backup_manifest | tablespace_map | tablespace_map.old) ;;
    current_logfiles | pg_upgrade_output.d | lost+found | core | core.[0-9]* | quorate-hba.conf) ;;
    *) false ;;
  esac
}

# FROM TO [trial]. Copies all but PostgreSQL's own files, because pg_upgrade copies none of it. The settings then name
# the new paths. What is large, such as the logs, is linked. A trial does without it.
major_carry_over() (
  large_kibibytes=16384 source=$1 target=$2 purpose=${3-}
  [ -d "$source" ] || exit 0
  cd "$source" || exit
  set +f --
  for entry in ./* ./.[!.]* ./..?*; do
    major_is_stock "${entry#./}" || { [ ! -e "$entry" ] && [ ! -L "$entry" ]; } || set -- "$@" "$entry"
  done
  [ $# -gt 0 ] || exit 0
  large=$(du -sk "$@" 2>/dev/null | awk -F '\t' -v max="$large_kibibytes" '$1 > max { printf "%s/", $2 }')
  for entry; do
    case $purpose:$large in
      trial:*"$entry/"*) ;;
      *"$entry/"*) major_copy_entry "$entry" "$target" --link 2>/dev/null || major_copy_entry "$entry" "$target" ;;
      *) major_copy_entry "$entry" "$target" ;;
    esac || exit
  done
  edits=$(major_path_edits new)
  find "$target" -maxdepth 2 -type f \( -name '*.conf' -o -name patroni.dynamic.json \) \
    -exec sed -E -i "$edits" {} + || exit
  [ "$purpose" != trial ] || exit 0
  # The copy is listed twice, so that only what it lacks is left.
  differing=$(for place in "$source" "$target" "$target"; do
    cd "$place" && find "$@" -printf '%U:%G,%m,%y %p\n' 2>/dev/null || true
  done | sort | uniq -u | cut -d / -f 2-)
  major_object_to "$differing" "The copy in $target lacks these files, or their owner or mode"
)

# ENTRY FOLDER [CP-OPTION]
major_copy_entry() {
  if [ -d "$1" ] && [ ! -L "$1" ]; then
    copy_contents "$1" "$2/${1##*/}" --remove-destination ${3:+"$3"}
  else
    cp -a --remove-destination ${3:+"$3"} "$1" "$2/"
  fi
}

# In Debian's layout, no copy of the data includes the configuration.
major_create_new_folder() {
  [ "$new_folder" != "$new_data" ] && [ "$new_folder" != "$old_folder" ] || return 0
  install -d -m 755 "${new_folder%/*}" "$new_folder"
  chown --reference="$old_folder" "$new_folder"
  chmod --reference="$old_folder" "$new_folder"
  major_carry_over "$old_folder" "$new_folder"
  sync -f "$new_folder"
}

# old|new. Deletes that version's configuration folder, if it has one of its own.
major_remove_folder() {
  [ "$new_folder" != "$new_data" ] && [ "$new_folder" != "$old_folder" ] || return 0
  if [ "$1" = old ]; then
    rm -rf "$old_folder"
  else
    rm -rf "$new_folder"
  fi
}

# The fence keeps Patroni from starting, also after a reboot. Once its store is empty, any node could claim the cluster.
major_locate_fence() { fence=/etc/systemd/system/${unit%.service}.service.d/quorate-major-upgrade.conf; }

major_is_fenced() {
  major_locate_fence
  [ -e "$fence" ]
}

# Stops Patroni for good. If Patroni is paused, PostgreSQL keeps running.
major_fence() {
  major_locate_fence
  mkdir -p "${fence%/*}"
  printf '%s\n' '# Quorate keeps Patroni stopped during a major upgrade, and for as long as this replica is kept.' \
    '[Unit]' "AssertPathExists=!$fence" '[Service]' KillMode=process >"$fence"
  sync -f "$fence"
  systemctl daemon-reload
  systemctl stop -- "$unit"
}

major_start_patroni() {
  if major_is_fenced; then
    rm "$fence"
    sync -f "${fence%/*}"
    systemctl daemon-reload
  fi
  service_enqueue start
  major_await 60 "Patroni to start" patroni_responds
}

# SECONDS WHAT COMMAND…
major_await() (
  deadline=$(($(date +%s) + $1)) awaited=$2
  shift 2
  until said=$("$@" 2>&1); do
    [ "$(date +%s)" -lt "$deadline" ] || die "The time ran out while waiting for $awaited. $said"
    sleep 0.1
  done
)

# PROGRAM ARGUMENT… Runs it as PostgreSQL's user.
major_run() (cd / && run_as "$owner" "$@")

# FOLDER
major_server_runs() { major_run "$old_bin/pg_ctl" -D "$1" status >/dev/null 2>&1; }

# FOLDER SECONDS [MODE]
major_stop_server() {
  ! major_server_runs "$1" || major_run "$old_bin/pg_ctl" -s -D "$1" -t "$2" -m "${3:-fast}" stop ||
    ! major_server_runs "$1"
}

# FOLDER FIELD. Prints it from the control file of the old version.
major_control() { major_run "$old_bin/pg_controldata" "$1" | sed -n "s/^$2: *//p"; }
