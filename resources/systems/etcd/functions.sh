# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # settings are variables

# Otherwise the JSON gateway does the work.
has_etcdctl() { etcd_ctl endpoint status >/dev/null 2>&1; }

is_healthy() { etcd_health -f || service_failure; }

# Prints this member's ID if it leads.
leading_id() (
  status=$(etcd_status) || exit
  printf '%s\n' "$status" | json_flatten |
    awk -F = '/header\.member_id=/ { self = $2 } /(^|\.)leader=/ { leader = $2 } END { if (self == leader "") print self }'
)

move_leader() (
  self=$(leading_id)
  [ -n "$self" ] || { echo "This member no longer leads."; exit 0; }
  next=$(etcd_members | json_flatten | awk -F '[.=]' -v self="$self" '
    $3 == "ID" && $4 != self "" { id[$2] = $4 } /isLearner=true$/ { delete id[$2] }
    END { for (n = 0; n < NR; n++) if (n in id) { print id[n]; exit } }')
  [ -n "$next" ] || die "etcd named no other voting member that could lead."
  if has_etcdctl; then etcd_ctl move-leader "$(printf %x "$next")"; exit; fi
  etcd_http /v3/maintenance/transfer-leadership -f -m 30 -d "{\"targetID\": \"$next\"}"
)

# etcdctl may run as another user, so it starts in an open folder inside a closed one.
snapshot_with_etcdctl() (
  closed=$(mktemp -d "$backup.XXXXXX")
  trap 'rm -rf "$closed"' EXIT
  mkdir -m 777 "$closed/open" && cd "$closed/open" && etcd_ctl snapshot save db && mv db .. && [ ! -L ../db ] && mv ../db "$backup"
)

# A snapshot ends with its SHA-256.
snapshot_from_gateway() (
  umask 077
  etcd_http /v3/maintenance/snapshot -f -m 0 -d '{}' | awk -F '"' '{ for (i = 2; i < NF; i++) if ($i == "blob") print $(i + 2) }' | base64 -d >"$backup"
  [ "$(head -c -32 "$backup" | sha256sum | cut -c 1-64)" = "$(tail -c 32 "$backup" | od -An -v -tx1 | tr -d ' \n')" ] ||
    die "etcd's JSON gateway sent no complete snapshot, and etcdctl does not work: $(etcd_ctl endpoint status 2>&1 | tail -n 1)"
)
