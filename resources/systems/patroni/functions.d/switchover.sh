# SPDX-License-Identifier: GPL-3.0-or-later
# Choosing the primary's successor, and moving the role to it.
# shellcheck shell=sh disable=SC2154,SC2015,SC2030,SC2031

# URL. Prints the furthest position in the write-ahead log that this member has, and the one that it has applied.
patroni_positions() { patroni_api -f --url "$1/patroni" | exec_json_flatten | patroni_positions_in; }

# The same for the flattened status on standard input. It belongs in a pipeline.
patroni_positions_in() {
  exec awk -F = '
    $1 ~ /^xlog\..*location$/ && $2 + 0 > furthest + 0 { furthest = $2 }
    $1 ~ /^xlog\.(replayed_)?location$/ { applied = $2 }
    END { print furthest + 0 ? furthest : 0, applied + 0 ? applied : 0 }'
}

# URL. Patroni does not judge the lag of a replica with the tag noloadbalance, so that is computed here.
patroni_in_sync() (
  patroni_api -f -o /dev/null --url "$1/replica?lag=$max_lag" 2>/dev/null && exit
  patroni_api -f --url "$1/health" | exec_json_flatten | grep -qix tags.noloadbalance=true || exit
  primary=$(patroni_positions "$(patroni_members | awk '$1 == 0 { print $3 }')")
  replica=$(patroni_positions "$1")
  bytes_max=$(printf '%s\n' "$max_lag" | tr -d ' B' | tr k K | numfmt --from iec) || exit
  [ "${primary% *}" -gt 0 ] && [ $((${primary% *} - ${replica#* })) -le "$bytes_max" ]
)

# Prints the lines of patroni_members for those whose role and tags let them take over, the best first.
# A standby cluster has no synchronous standby, whatever its configuration says.
patroni_candidates() (
  all=$(print_once observe patroni_members) || exit
  patroni_read_reply config || fail_unknown "Patroni does not report its configuration."
  ranks=12
  if patroni_is_synchronous synchronous_mode; then
    case $(patroni_ask cluster) in *.role=standby_leader*) ;; *) ranks=1 ;; esac
  fi
  ! has_line_starting '1 ' "$all" || ranks=1
  printf '%s\n' "$all" | grep "^[$ranks] " || true
)

# URL HOST:PORT NAME. On the primary, fails with the reason why this candidate cannot take over now.
patroni_judge_candidate() (
  default_lag_bytes=1048576
  # The primary is asked first, so that what it writes meanwhile does not count as lag.
  own=$(patroni_api -f --url "$endpoint/patroni" | exec_json_flatten) || true
  printf '%s\n' "$own" | patroni_followers_in | grep -qxFe "$3" || die "$3 does not stream from the primary."
  primary=$(printf '%s\n' "$own" | patroni_positions_in)
  status=$(patroni_api -f --url "$1/patroni" 2>/dev/null) || die "Patroni on $3 does not respond."
  status=$(printf '%s\n' "$status" | exec_json_flatten)
  read_value watchdog_failed "$status"
  [ "$q_value" != true ] || die "$3 cannot use its required watchdog."
  read_value tags.nofailover "$status"
  case $q_value in [tT][rR][uU][eE]) die "$3 has the tag nofailover." ;; esac
  patroni_in_sync "$1" || die "$3 is more than $max_lag behind."
  patroni_read_reply config || true
  read_value maximum_lag_on_failover "$reply_lines"
  case $q_value in '' | *[!0-9]*) bytes_max=$default_lag_bytes ;; *) bytes_max=$q_value ;; esac
  replica=$(printf '%s\n' "$status" | patroni_positions_in)
  [ $((${primary% *} - ${replica% *})) -le "$bytes_max" ] || die "$3 is more than maximum_lag_on_failover behind."
  [ ! -x "$bin/pg_isready" ] || postgres_accepts "$2" 2 >/dev/null || die "$3 accepts no connections at $2."
)

# Prints the name of the best candidate that can take over. $new_leader limits the choice to one.
# A busy replica may need a moment, and Patroni needs a cycle to choose a synchronous standby.
patroni_successor() (
  wait_seconds=15
  deadline=$(($(date +%s) + wait_seconds))
  patroni_read || bin=/nonexistent
  while true; do
    candidates=$(patroni_candidates) || exit
    verdicts=$(printf '%s\n' "$candidates" | grep . | while read -r _ _ url address name; do
      [ "${new_leader:-$name}" = "$name" ] || continue
      patroni_judge_candidate "$url" "$address" "$name" 2>&1 || continue
      printf '%s\n' "successor=$name"
      break
    done)
    read_value successor "$verdicts"
    [ -z "$q_value" ] || { printf '%s\n' "$q_value" && exit; }
    [ "$(date +%s)" -lt "$deadline" ] || break
    sleep 1
    read_afresh
  done
  barred='Tags can bar a replica, and synchronous mode allows only a synchronous standby.'
  die "No replica${new_leader:+ named $new_leader} can take over, so the primary was left alone." \
    "$(printf '%s\n' "${verdicts:-$barred}" | paste -sd ' ')"
)

patroni_check_candidate() (
  [ "$kind" != witness ] || die "A witness has no database."
  all=$(patroni_members)
  rank=$(printf '%s\n' "$all" | while read -r rank _ _ _ name; do [ "$name" != "$member_name" ] || echo "$rank"; done)
  case $rank in
    0) die "This node is already the primary." ;;
    3) die "Its tags bar this replica from taking over." ;;
    '') fail_unknown "Patroni does not list the member $member_name." ;;
  esac
  patroni_candidates | cut -d ' ' -f 5- | grep -qxFe "$member_name" ||
    die "In synchronous mode, only a synchronous standby can take over."
)

# Only a container has an excuse for not trying the successor's port.
patroni_check_successor() {
  patroni_leads || not_applicable
  if [ "$installed_by" != container ]; then
    patroni_needs_database
    need_tools "$bin/pg_isready"
  fi
  patroni_successor
}

# RANK. Another member leads, and those up to this rank follow it, directly or in a cascade.
patroni_settled() (
  [ "$(patroni_api -f --url "$endpoint/health" | exec_json_flatten | value_of role)" = replica ] ||
    die "This node is not a running replica."
  all=$(patroni_members)
  patroni_api -f -o /dev/null --url "$(echo "$all" | awk '$1 == 0 { print $3 }')/leader" ||
    die "The cluster has no primary."
  streaming=$(echo "$all" | while read -r _ _ url _; do patroni_followers "$url"; done)
  printf '%s\n' "$all" | while read -r rank _ url _ name; do
    [ "$rank" = 0 ] || [ "$rank" -gt "$1" ] ||
      { printf '%s\n' "$streaming" | grep -qxFe "$name" && { [ "$rank" = 3 ] || patroni_in_sync "$url"; }; } ||
      die "$name does not follow the new primary."
  done
)

patroni_primary_name() { patroni_members | grep '^0 ' | cut -d ' ' -f 5-; }

# PRIMARY CANDIDATE. patronictl exits with 0 when it is refused, and stops waiting before a slow switchover has ended.
patroni_request_switchover() (
  wait_seconds=120
  result=$(patroni_ctl switchover --leader "$1" --candidate "$2" --force 2>&1) || true
  printf '%s\n' "$result"
  printf '%s\n' "$result" | grep -qi 'switched over to\|falling back to DCS\|status unknown' || exit
  deadline=$(($(date +%s) + wait_seconds))
  until patroni_primary_name | grep -qvxFe "$1"; do
    [ "$(date +%s)" -lt "$deadline" ] || die "No other member has become the primary within $wait_seconds s."
    sleep 1
  done
)

# A delayed replica reconnects only when it has replayed what it has, so those that are no candidates get some time to
# follow.
patroni_switchover() (
  follow_seconds=30
  [ "$kind" != witness ] || exit 0
  status=$(patroni_api -o /dev/null -w '%{http_code}' --url "$endpoint/leader")
  [ "$status" = 200 ] || {
    echo "This node is no longer the primary."
    exit 0
  }
  postgres_prepare_stop || exit
  primary=$(patroni_primary_name)
  candidate=$(patroni_successor)
  postgres_watch_stop patroni_request_switchover "$primary" "$candidate"
  deadline=$(($(date +%s) + follow_seconds))
  until patroni_settled 3 2>/dev/null || [ "$(date +%s)" -ge "$deadline" ]; do sleep 1; done
)
