# SPDX-License-Identifier: GPL-3.0-or-later
# Replication slots that a move of the primary loses, or leaves behind.
# shellcheck shell=sh disable=SC2154

# HOST:PORT PERMANENT-SLOTS. Prints the logical slots that this replica keeps up to date. A former primary may still
# have a stale slot of the same name. If the replica admits no query from here, Patroni's configuration is believed.
postgres_carried_slots() (
  query="select slot_name from pg_replication_slots s where slot_type = 'logical' and not temporary
    and to_jsonb(s) ->> 'conflicting' is distinct from 'true' and to_jsonb(s) ->> 'wal_status' is distinct from 'lost'
    and (slot_name = any (string_to_array('$2', ' ')) or to_jsonb(s) ->> 'synced' = 'true'
      or exists (select from pg_stat_activity where backend_type like 'pg_failover_slots%'))"
  postgres_ask_member "$1" superuser false "$query" 2>/dev/null ||
    postgres_ask_member "$1" replication false "$query" 2>/dev/null ||
    echo "$2" | tr ' ' '\n'
)

# The successor is chosen only at the switchover, so every candidate must have each slot.
patroni_check_logical_slots() (
  patroni_leads || not_applicable
  patroni_needs_database
  slots=$(postgres_rows "select slot_name::text from pg_replication_slots s
    where slot_type = 'logical' and not temporary and to_jsonb(s) ->> 'wal_status' is distinct from 'lost'") || exit
  [ -n "$slots" ] || exit 0
  config=$(observe patroni_ask config)
  permanent=$(printf '%s\n' "$config" | sed -En 's/^(permanent_(replication_)?)?slots\.([a-z0-9_]+)\.plugin=.*/\3/p' |
    paste -sd ' ')
  [ "$(printf '%s\n' "$config" | value_of postgresql.use_slots)" != false ] || permanent=''
  candidates=$(patroni_candidates) || exit
  [ -n "$candidates" ] ||
    fail_unknown "No replica can take over now, so it is unknown whether the new primary would have these logical" \
      "replication slots: $(printf '%s\n' "$slots" | paste -sd , | sed 's/,/, /g')."
  lost=$(printf '%s\n' "$candidates" | while read -r _ _ _ address _; do
    printf '%s\n' "$slots" | grep -vxFe "$(postgres_carried_slots "$address" "$permanent")" || true
  done | sort -u | paste -sd , | sed 's/,/, /g')
  [ -z "$lost" ] ||
    die "The new primary would lack these logical replication slots, so their consumers would miss changes: $lost." \
      "Any that remain on this node keep WAL, and become cleanup tasks."
)

# LINE of patroni_service's facts. "Idle=" lists as TYPE:NAME the slots of a replica that have no consumer.
# This prints "Left=" with those that Patroni neither advances nor drops. Patroni may keep the physical slot of an
# absent member, so such a slot counts only if Patroni is told to leave it alone.
patroni_note_left_slots() {
  case $1 in Idle=?*) ;; *) return 0 ;; esac
  dynamic=''
  { read -r dynamic <"$data/patroni.dynamic.json"; } 2>/dev/null || true
  case $1$dynamic in *logical:* | *'"ignore_slots"'* | *'"use_slots": false'*) ;; *) return 0 ;; esac
  printf '%s\n' "$dynamic" | json_flatten | idle=${1#Idle=} awk -F = '
    function is_ignored(name,  i, entry) {
      for (i in entries) {
        entry = "ignore_slots." i "."
        if (v[entry "database"] v[entry "plugin"] != "" || v[entry "type"] == "logical") continue
        if (v[entry "name"] == "" || v[entry "name"] == name) return 1
      }
      return 0
    }
    {
      v[$1] = $2
      split($1, part, ".")
      if (part[1] == "ignore_slots") entries[part[2]]
      if (part[1] ~ /^(permanent_(replication_)?)?slots$/) declared[part[2]]
    }
    END {
      is_managing = v["postgresql.use_slots"] != "false"
      count = split(ENVIRON["idle"], slots, " ")
      for (n = 1; n <= count; n++) {
        split(slots[n], slot, ":")
        if (is_managing && slot[2] in declared) continue
        if (!is_managing || slot[1] == "logical" || is_ignored(slot[2])) left = left " " slots[n]
      }
      print "Left=" substr(left, 2)
    }'
}
