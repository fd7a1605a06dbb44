# SPDX-License-Identifier: GPL-3.0-or-later
# Verifying, testing and restoring an etcd snapshot. Every step of a restore can be repeated after a power cut.
# shellcheck shell=sh disable=SC2154,SC2016,SC2030,SC2031,SC2015 # settings and captured values are variables

# FILE. A snapshot ends with its SHA-256, which "snapshot status" ignores.
etcd_snapshot_intact() {
  [ "$(head -c -32 "$1" | sha256sum | cut -c 1-64)" = "$(tail -c 32 "$1" | od -An -v -tx1 | tr -d ' \n')" ] ||
    die "The file is damaged or is no etcd snapshot: the SHA-256 at its end does not match."
}

# FILE. etcdctl may run as another user, so it starts in an open folder inside a closed one.
etcd_snapshot_with_etcdctl() (
  closed=$(mktemp -d "$1.XXXXXX") || exit
  trap 'rm -rf "$closed"' EXIT
  mkdir -m 777 "$closed/open" && cd "$closed/open" && etcd_ctl snapshot save db && mv db .. &&
    [ ! -L ../db ] && mv ../db "$1"
)

etcd_snapshot_from_gateway() (
  umask 077
  etcd_http /v3/maintenance/snapshot -f -m 0 -d '{}' |
    awk -F '"' '{ for (i = 2; i < NF; i++) if ($i == "blob") print $(i + 2) }' | base64 -d >"$1"
  (etcd_snapshot_intact "$1") 2>/dev/null ||
    die "etcd's JSON gateway sent no complete snapshot, and etcdctl does not work:" \
      "$(etcd_ctl endpoint status 2>&1 | tail -n 1)"
)

# FILE
etcd_snapshot_save() {
  if has_etcdctl; then
    etcd_snapshot_with_etcdctl "$1"
  else
    etcd_snapshot_from_gateway "$1"
  fi && etcd_snapshot_intact "$1"
}

# FILE. A copy of a member's database has no SHA-256. It consists of whole pages, and starts with bbolt's signature.
etcd_is_database() {
  [ $(($(wc -c <"$1") % 512)) = 0 ] && [ "$(od -An -j 16 -N 4 -tx1 <"$1" | tr -d ' \n')" = edda0ced ]
}

# FOLDER. Like etcd_snapshot_tools, with copies of the programs in a container.
# An image is not trusted, so they run as nobody.
etcd_container_tools() {
  pid=$(etcd_pid) || die "etcd is not running, so the programs of its container cannot be found."
  # After a chroot, the kernel names the program from the host's root.
  inside=$(dirname "$(process_executable "$pid")") top=$(readlink "/proc/$pid/root")
  inside=/proc/$pid/root${inside#"${top%/}"}
  server=$1/etcd tool=$1/etcdutl runner=65534
  [ -f "$inside/etcdutl" ] || tool=$1/etcdctl
  [ -f "$inside/${tool##*/}" ] && [ ! -L "$inside/${tool##*/}" ] || die "The container has neither etcdutl nor etcdctl."
  install -m 755 "/proc/$pid/exe" "$server" && install -m 755 "$inside/${tool##*/}" "$tool"
}

# Reads the configuration. Sets $server, $tool, the service's $owner, and the $runner who may run the two programs.
etcd_snapshot_tools() {
  [ "$installed_by" != container ] ||
    die "etcd runs in a container. Use the restore procedure of the tool that deployed it."
  owner=$([ -z "$unit" ] || service_property User) home=$([ -z "$unit" ] || service_property WorkingDirectory)
  case $home in
    /*) [ -d "$home" ] || die "The service $unit needs the folder $home. Create it for the user ${owner:-root}." ;;
  esac
  etcd_read_disk
  server=${program:-$([ -n "$unsure" ] || command -v -- "$binary")}
  [ -n "$server" ] || die "The path of etcd is not known. Give the setting program."
  tool=$(program_beside "$server" etcdutl || command -v -- "${etcdctl:-$(program_beside "$server" etcdctl)}") ||
    die "Neither etcdutl nor etcdctl is installed. Put one of them beside $server."
  runner=$(path_owner "$server" "$tool") || exit
  owner=${owner:-root}
  [ "$runner" != 0 ] || runner=$owner
  etcd_snapshot restore --help | grep -q -e --data-dir || die "$tool cannot restore a snapshot. Install etcdutl."
}

# The tool's log is shown only if it fails.
etcd_snapshot() {
  { logged=$(run_as "$runner" env -i -C / ETCDCTL_API=3 "$tool" snapshot "$@" 2>&1 >&3); } 3>&1 ||
    die "$(printf '%s\n' "$logged" | grep -m 1 '^Error\|^panic' || printf '%s\n' "$logged")"
}

etcd_can_bump() { etcd_snapshot restore --help | grep -q -e --bump-revision; }

# FOLDER. Recreates it, private to $runner, with a copy of the snapshot.
etcd_snapshot_copy() {
  rm -rf "$1" && mkdir -m 700 "$1" && chown -h "$runner" "$1" &&
    run_as "$runner" dd of="$1/snapshot" bs=1M status=none <"$package"
}

# Without a record, the snapshot's own entries tell its version and its members.
etcd_snapshot_check() {
  if [ "$target_version" = 0.0.0 ] && etcd_is_database "$package"; then
    echo "This is a copy of a member's database. It has no checksum, and may lack the last writes."
  else
    etcd_snapshot_intact "$package"
  fi
  sync -f "$package"
  if [ "$installed_by" = container ]; then
    etcd_read_disk
    installed=$(etcd_field version) || installed=''
  else
    etcd_snapshot_tools
    installed=$(run_trusted "$server" --version | sed -n 's/^etcd Version: //p')
  fi
  [ -n "$installed" ] || fail_unknown "etcd did not report its version."
  made_by=$target_version
  if [ "$made_by" = 0.0.0 ]; then
    made_by=$(grep -ao 'clusterVersion3\.[0-9]\.0' "$package" | cut -c 15- | sort -V | tail -n 1)
    etcd_read_live_url
    grep -aqF "$({
      etcd_own_url
      etcd_option initial-cluster
    } | tr , '\n' | sed '/./!d; s/.*=//; s/.*/"&"/')" "$package" ||
      die "The snapshot is from another cluster: it lists none of this cluster's peer URLs."
  fi
  printf '%s\n' "$made_by" "$installed" | sort -CV ||
    die "The snapshot is from etcd $made_by, which is newer than the installed $installed."
}

# Starts it as a cluster of one, on a network of its own. The metric needs no password.
etcd_snapshot_test() {
  start_seconds=600 spare_bytes=300000000 outer=$(mktemp -d /var/tmp/quorate-test-restore.XXXXXX)
  trap 'rm -rf "$outer" "$package_dir"' EXIT
  chmod 711 "$outer"
  work=$outer/work
  if [ "$installed_by" = container ]; then etcd_container_tools "$outer"; else etcd_snapshot_tools; fi
  need_tools ip unshare curl
  need_space "$outer" $((2 * $(wc -c <"$package") + spare_bytes))
  etcd_snapshot_copy "$work"
  etcd_snapshot status "$work/snapshot"
  if etcd_is_database "$package"; then set -- --skip-hash-check; else set --; fi
  etcd_snapshot restore "$work/snapshot" --data-dir "$work/data" "$@"
  said=$(unshare --net --pid --fork --kill-child timeout "$start_seconds" sh -ec '
    ip link set lo up
    nice setpriv --reuid "$1" --regid "$(id -g "$1")" --init-groups --no-new-privs \
      env -i "$2" --data-dir "$3" --quota-backend-bytes=-1 &
    ask() { path=$1; shift; curl -q -fs -m 60 --noproxy "*" "$@" "http://127.0.0.1:2379/$path"; }
    until ask metrics | grep -q "^etcd_server_has_leader 1"; do kill -0 $! 2>/dev/null; sleep 0.2; done
    ask v3/kv/range -d "{\"key\": \"AA==\", \"range_end\": \"AA==\", \"count_only\": true}" || true
    ask v3/maintenance/status -d {} || true
    echo; ask metrics' sh "$runner" "$server" "$work/data" 2>"$package_dir/log") ||
    die "etcd did not start with this snapshot: $(etcd_complaint <"$package_dir/log")"
  printf '%s\n' "$said" | awk '
    match($0, /"count":"[0-9]+/) { keys = substr($0, RSTART + 9, RLENGTH - 9) }
    match($0, /NOSPACE|CORRUPT/) && NR < 3 {
      alarm = " Its " substr($0, RSTART, RLENGTH) " alarm would return with it."
    }
    $1 == "etcd_debugging_mvcc_keys_total" && keys == "" { keys = $2 }
    $1 == "etcd_debugging_mvcc_current_revision" { revision = $2 }
    END { printf "The snapshot has %.0f key%s at revision %.0f.%s\n", keys, keys + 0 == 1 ? "" : "s", revision, alarm }'
}

# Sets the folders to replace: $member_dir, and $log_dir if the log is kept elsewhere.
etcd_restore_locate() {
  [ -n "$unit" ] || die "etcd is not a systemd service, so Quorate cannot stop and start it."
  etcd_snapshot_tools
  [ -z "$unsure" ] || { [ -n "$(etcd_option data-dir)" ] && [ -n "$(etcd_option initial-advertise-peer-urls)" ]; } ||
    die "$unsure Set ETCD_NAME, ETCD_DATA_DIR and ETCD_INITIAL_ADVERTISE_PEER_URLS in the unit."
  member_dir=$(realpath -m "$data_dir/member") log_dir=''
  [ "$wal_dir" = "$data_dir/member/wal" ] || log_dir=$(realpath -m "$wal_dir")
  case $log_dir/ in
    "$member_dir"/* | "${member_dir%member}")
      die "The folders $wal_dir and $member_dir are nested, so they cannot be moved aside."
      ;;
  esac
  ! mountpoint -q "$member_dir/wal" ||
    die "$member_dir/wal is a mount point, so it cannot be moved aside. Mount it elsewhere and set wal-dir."
}

etcd_restore_check() {
  log_bytes=200000000
  [ "$kind" != learner ] ||
    die "A restore would make this learner a voter. Stop it and confirm that it is off; add it again afterwards."
  etcd_restore_locate
  need_space "${log_dir:-$member_dir}" "$log_bytes"
}

# Sets $own_url to the peer URL of the running member, or to nothing if it is down.
etcd_read_live_url() {
  own_url=$(etcd_read_process && etcd_read_members && echo "$own_url") && return
  ! etcd_is_up || fail_unknown "etcd runs, but did not list its members. Stop it, or correct the settings."
}

# Prints the peer URLs that a restore registers for this member. A running member has the last word, unless the
# option agrees.
etcd_restore_urls() (
  etcd_read_live_url
  given=$(etcd_option initial-advertise-peer-urls http://localhost:2380 | tr -d ' ')
  case ,$given, in
    *,"${own_url:-$given}",*) echo "$given" ;;
    *) echo "$own_url" ;;
  esac
)

# A cluster that is registered where nobody listens elects no leader, and by then the old data has been moved aside.
etcd_restore_check_urls() (
  etcd_restore_locate
  etcd_read_live_url
  set -f
  for url in $(etcd_restore_urls | tr , ' '); do
    etcd_listens_at "$url" && continue
    # The members already reach each other there, through an address that is translated.
    [ "$url" = "$own_url" ] && ! etcd_is_local "$url" && continue
    die "The restore would register the peer URL $url," \
      "but etcd listens at $(etcd_option listen-peer-urls http://localhost:2380)."
  done
)

etcd_restore_describe() {
  etcd_restore_locate
  urls=$(etcd_restore_urls) || exit
  if etcd_can_bump; then revisions=rise; else revisions=fall; fi
  echo "$(etcd_option name default) $urls revisions-$revisions"
}

# FOLDER NAME. Prints a path on the same file system, so that a move is a rename.
etcd_restore_beside() { if mountpoint -q "$1"; then echo "$1/quorate.$2"; else echo "$1.$2"; fi; }

# The token is new, which shuts out any member that still has the old data. The revision follows the clock, so that it
# also rises when the same snapshot is restored twice. No etcd writes $revisions_per_second times a second, so clients
# never see it go back.
etcd_restore_unpack() {
  revisions_per_second=100000 clock_start=1700000000 bump_default=1000000000 spare_bytes=200000000
  etcd_restore_locate
  [ "$(printf %s "$all_peer" | wc -l)" = "$(echo "$nodes" | wc -w)" ] ||
    die "The name and peer URL of a member are missing. Start the restore again."
  list=$(printf %s "$all_peer" |
    awk '{ for (n = split($3, url, ","); n; n--) printf "%s%s=%s", seen++ ? "," : "", $2, url[n] }')
  need_tools curl # without it, every other member would seem to be stopped
  for other in $(etcd_option initial-cluster | tr , ' '); do
    case ,$list, in *",${other%%=*}="* | *"=${other#*=},"*) continue ;; esac
    ! etcd_peer "${other#*=}/version" >/dev/null 2>&1 ||
      die "The member $other is still running, but is not part of this restore. Stop it first."
  done
  work=$(etcd_restore_beside "$member_dir" restoring)
  [ -d "$data_dir" ] || install -d -m 700 -o "$owner" -g "$(id -g "$owner")" "$data_dir"
  rm -rf "$work"
  need_space "$work" $((2 * $(wc -c <"$package") + spare_bytes))
  etcd_snapshot_copy "$work"
  status=$(etcd_snapshot status "$work/snapshot" -w json)
  bump=$((($(date -d "$started" +%s) - clock_start) * revisions_per_second - $(
    echo "$status" | json_flatten | value_of revision
  )))
  case $all_peer in
    *revisions-fall*)
      set --
      echo "This etcd cannot keep revisions from falling. Restart all clients after the restore."
      ;;
    *) set -- --mark-compacted --bump-revision $((bump > 0 ? bump : bump_default)) ;;
  esac
  ! etcd_is_database "$package" || set -- "$@" --skip-hash-check
  etcd_snapshot restore "$work/snapshot" --data-dir "$work/data" --name "${peer%% *}" --initial-cluster "$list" \
    --initial-advertise-peer-urls "$(echo "$peer" | cut -d ' ' -f 2)" --initial-cluster-token "restored-$started" "$@"
  rm "$work/snapshot"
  mv -T "$work/data/member" "$work/new"
  if [ -n "$log_dir" ]; then
    log_work=$(etcd_restore_beside "$log_dir" restoring)
    rm -rf "$log_work" && mkdir -p "$log_work" && mv -T "$work/new/wal" "$log_work/new" || exit
  fi
  printf '%s\n' "${package%/*}" >"$QUORATE_DIR/restore-$unit.source"
  printf '%s\n' "$member_dir" ${log_dir:+"$log_dir"} >"$QUORATE_DIR/restore-$unit"
  while read -r folder; do
    chown -hR "$owner:$(id -g "$owner")" "$(etcd_restore_beside "$folder" restoring)/new"
  done <"$QUORATE_DIR/restore-$unit"
  sync -f "$work" "${log_work:-$work}" "$QUORATE_DIR"
}

etcd_restore_lock() { echo "/etc/systemd/system/$(service_property Id).d/quorate-restore.conf"; }

# Without its log, a member would form a new cluster, so not even a reboot may start it.
# The lock records what a cancel returns to.
etcd_restore_stop() {
  lock=$(etcd_restore_lock)
  if [ ! -e "$lock" ]; then
    mkdir -p "${lock%/*}"
    printf '%s\n' '# Quorate is restoring a snapshot. etcd cannot start while this file exists.' \
      "# State before $started: $(service_property ActiveState)" '[Unit]' "AssertPathExists=!$lock" >"$lock.new"
    sync "$lock.new"
    mv "$lock.new" "$lock"
  fi
  sync "${lock%/*}" /etc/systemd/system
  systemctl daemon-reload
  systemctl stop -- "$unit"
}

# FROM TO
etcd_restore_move() {
  find "$1" -mindepth 1 -maxdepth 1 ! -name 'quorate.*' ! -name lost+found -exec mv -t "$2" {} + &&
    sync "$1" "$2" "$2/.."
}

# FUNCTION. Calls it for each $folder, with $work and $aside. A step that the operator gave up on may still be running.
etcd_restore_each() {
  {
    flock 0
    while read -r folder; do
      work=$(etcd_restore_beside "$folder" restoring) \
      aside=$(etcd_restore_beside "$folder" "before-$(echo "$started" | tr -d :-)")
      "$1"
    done
  } <"$QUORATE_DIR/restore-$unit"
}

etcd_restore_swap() {
  [ -d "$work/new" ] || die "The unpacked snapshot is missing from $work. Start the restore again."
  if [ ! -d "$work/cleared" ]; then
    mkdir -p "$folder" "$aside"
    chmod 700 "$folder" "$aside"
    chown -h --reference="$work/new" "$folder" "$aside"
    etcd_restore_move "$folder" "$aside"
    mkdir "$work/cleared"
    sync "$work"
  fi
  etcd_restore_move "$work/new" "$folder"
  ! have restorecon || restorecon -R "$folder"
  [ -d "$aside" ] && ! rmdir "$aside" 2>/dev/null || return 0
  keep_record "$aside"
  echo "The former contents of $folder are in $aside."
}

etcd_restore_swap_back() {
  if [ -d "$work/cleared" ]; then
    etcd_restore_move "$folder" "$work/new"
    rmdir "$work/cleared"
    sync "$work"
  fi
  [ -d "$aside" ] || return 0
  etcd_restore_move "$aside" "$folder"
  rmdir "$aside"
}

etcd_restore_tidy() { rm -rf "$work"; }

# The run's journal decides this, so every member comes to the same answer.
etcd_restore_is_complete() { [ "$(printf %s "${all_swapped:-}" | wc -l)" = "$(printf %s "$all_peer" | wc -l)" ]; }

# This also runs after a cancel or a skipped step.
# Either all members start with the snapshot, or all return to their former state.
etcd_restore_start() {
  lock=$(etcd_restore_lock) wanted=inactive
  if etcd_restore_is_complete; then
    [ ! -e "$lock" ] || etcd_restore_each etcd_restore_swap >/dev/null
    echo "This member has the data of the snapshot."
    wanted=active
  elif [ -e "$lock" ]; then
    etcd_restore_each etcd_restore_swap_back
    wanted=$(sed -n "s/^# State before $started: //p" "$lock")
    [ -n "$wanted" ] ||
      die "etcd was not started: an earlier restore was left unfinished, so the members' data may differ." \
        "Restore again."
    echo "The snapshot was not restored. This member has its former data."
    (etcd_read_disk && etcd_has_data) || wanted=inactive
  fi
  [ ! -e "$lock" ] || {
    rm "$lock"
    sync "${lock%/*}"
  }
  systemctl daemon-reload
  systemctl reset-failed -- "$unit" 2>/dev/null || true
  case $wanted in
    activ*) systemctl start --no-block -- "$unit" ;;
    *) systemctl -q is-active -- "$unit" || echo "etcd stays stopped: it was not running, or has no data." ;;
  esac
  etcd_restore_each etcd_restore_tidy
  # Any other staged snapshot may belong to another instance on this host.
  [ -e "$QUORATE_DIR/restore-$unit.source" ] || return 0
  read -r staged <"$QUORATE_DIR/restore-$unit.source"
  [ ! -e "$staged/.staged" ] || rm -rf "$staged"
  rm "$QUORATE_DIR/restore-$unit.source"
}
