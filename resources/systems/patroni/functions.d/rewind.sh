# SPDX-License-Identifier: GPL-3.0-or-later
# Patroni rewinds a former primary when it rejoins, which erases the commits that no other member has received.
# shellcheck shell=sh disable=SC2154,SC2046 # settings are variables; process IDs and folders are split on purpose
# shellcheck disable=SC2030,SC2031 # the locale is meant for one subshell each time

# Succeeds if Patroni is stopped here, and this node was the primary. Reads the configuration.
patroni_was_primary() {
  [ "$kind" != witness ] && [ "$installed_by" != container ] && ! service_pid >/dev/null && patroni_read || return
  [ ! -e "$data/standby.signal" ] && [ ! -e "$data/recovery.conf" ]
}

# SECONDS. Prints the other member that holds the leader lock, if any. patronictl waits for a store that is down.
patroni_other_leader() (
  members=$(
    patroni_stored_members 2>/dev/null &
    asker=$!
    { sleep "$1" && kill $(process_tree "$asker"); } >/dev/null 2>&1 &
    status=0
    wait "$asker" || status=$?
    kill $(process_tree "$!") 2>/dev/null || true
    exit "$status"
  ) 2>/dev/null || exit
  printf '%s\n' "$members" | own=$member_name awk -F '\t' '$1 == "Leader" && $4 != ENVIRON["own"] { print $4 }'
)

# Fails only if its log is known to have no commit after the point where the new primary's timeline begins.
# Until the first checkpoint after a promotion, only the end of the recovery has the present timeline.
patroni_may_have_own_commits() (
  export LC_ALL=C
  timeline=$(postgres_run pg_controldata "$data" |
    sed -n "s/^Latest checkpoint's TimeLineID: *//p; s/^Min recovery ending loc's timeline: *//p" | sort -n | tail -n 1)
  fork=$(patroni_ctl_with_store history -f tsv | awk -F '\t' -v own="$timeline" '$1 == own { print $2 }')
  [ "$fork" -gt 0 ] 2>/dev/null || exit 0
  said=$(postgres_run pg_waldump -p "$data/pg_wal" -t "$timeline" -r Transaction \
    -s "$(printf '%X/%X' $((fork >> 32)) $((fork & 0xFFFFFFFF)))" 2>&1 | grep -m 1 -E 'COMMIT|PREPARE|valid record')
  case $said in *'valid record'*) false ;; esac
)

patroni_need_room_for_copy() (
  IFS='
'
  reason=$(need_room_to_keep $(postgres_folders) 2>&1) ||
    die "The commits that only this former primary has will be lost, because there is no room for a copy. $reason"
)

# Without another primary, this node may lead again, and a copy would only prolong the outage.
patroni_check_rewind() {
  { patroni_was_primary && [ -n "$(patroni_other_leader 10)" ] && patroni_may_have_own_commits; } || not_applicable
  patroni_need_room_for_copy
}

patroni_keep_before_rewind() (
  patroni_was_primary || exit 0
  kept=before-$(date -u +%Y%m%dT%H%M%SZ)
  leader=$(patroni_other_leader 20) || {
    postgres_keep_crash_log "$kept"
    exit
  }
  [ -n "$leader" ] || exit 0
  # Patroni would stop it first too, and the copy of a running server is worthless.
  ! postgres_runs_as_primary || postgres_run pg_ctl -s -D "$data" -m fast stop || exit
  patroni_may_have_own_commits || exit 0
  patroni_need_room_for_copy || {
    was_accepted rewound-data || die "That was not accepted, so Patroni was not started."
    exit 0
  }
  postgres_folders | while read -r place; do keep_by_copying "$place" "$place.$kept" || exit; done || exit
  copy=$(realpath -m "$data").$kept
  postgres_relink "$copy" "$kept" || exit
  sentence="This former primary may have commits that the cluster lacks. Only its copy $copy has them now."
  cleanup_task "$copy" "$sentence Recover what you need, and then delete it."
  echo "$sentence"
)

# SUFFIX. While the store is down, nobody knows whether this node was replaced. Its log has the commits, and is small
# enough to be copied during an outage. A server that was shut down has sent them to its replicas.
postgres_keep_crash_log() (
  ! postgres_runs_as_primary || exit 0
  export LC_ALL=C
  ! postgres_run pg_controldata "$data" | grep -q 'state: *shut down$' || exit 0
  log=$(realpath "$data/pg_wal") copy=$(realpath -m "$data").wal-$1
  need_space "${copy%/*}/" $(($(du -sk "$log" | cut -f 1) * 2048)) 2>/dev/null || {
    echo "Patroni's store does not respond, and there is no room to copy $log."
    exit 0
  }
  keep_by_copying "$log" "$copy" || exit
  cleanup_task "$copy" "$copy is the log of a primary that crashed. Delete it unless commits are missing."
)

# FOLDER SUFFIX. The links of a kept data folder would otherwise lead to the running database's log and tablespaces.
postgres_relink() {
  for link in "$1/pg_wal" "$1"/pg_tblspc/*; do
    moved=$(realpath -m "$link").$2
    [ ! -L "$link" ] || [ ! -d "$moved" ] || run_as "$owner" ln -sfn "$moved" "$link" || return
  done
}
