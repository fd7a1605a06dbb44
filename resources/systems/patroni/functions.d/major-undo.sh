# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: undoing its outage before a client has reached the new version. Until that version has
# been started, the primary's own data is intact. After that, the kept replica takes over.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

# Leaves the old cluster ready to start, however far major_convert has come.
major_release_old_cluster() {
  major_stop_server "$staged" 60 immediate
  if [ -d "$aside" ]; then
    rm -rf "$new_data"
    mv -T "$aside" "$old_data"
  fi
  major_stop_server "$old_data" 10 || major_stop_server "$old_data" 60 immediate
  [ ! -e "$old_data/global/pg_control.old" ] || mv "$old_data/global/pg_control.old" "$old_data/global/pg_control"
  rm -rf "$old_data"/pg_tblspc/*/"PG_${new}_"* "$state/strict"
  major_remove_folder new
  sync -f "$old_data"
  major_point_patroni_at old
  rm "$state/stopping"
  sync "$state"
}

major_undo_primary() {
  major_read
  ! major_is_marked opened || die "Clients may have written to PostgreSQL $new. Only a rollback gives that up."
  if major_is_marked started; then
    major_abandon
    echo "The kept replica takes over: yes"
    return
  fi
  ! major_is_marked stopping || major_release_old_cluster
  major_read
  major_start_server
  major_await_leader
  echo "PostgreSQL $old is running again. The kept replica takes over: no"
}

major_take_over() {
  case ${all_takes_over-} in *' yes'*) major_promote ;; esac
}

# Its data has nothing that the new primary lacks, so it is kept only until the copy streams.
major_replace_former_primary() {
  major_read
  major_is_marked started || return 0
  major_rebuild old undo
  major_await 1800 "the copy to stream" patroni_check_streaming
  major_delete_linked
}

# A node that was only fenced takes part again as it was.
major_rejoin() {
  major_read
  rm -f "$state/kept"
  major_start_patroni
}

# A paused Patroni leaves PostgreSQL stopped after a reboot. A failover in its place could lose the last writes.
major_undo_pause() {
  major_read
  ! major_is_marked started || return 0 # the kept replica has resumed Patroni
  major_start_patroni
  leader=$(major_stored_leader)
  if major_is_paused "$endpoint" && [ ! -e "$old_data/standby.signal" ] &&
    [ "${leader:-$member_name}" = "$member_name" ]; then
    major_start_server
    major_await_leader
  fi
  major_resume_patroni
  rm -rf "$staged" "$work" "$lists"
}
