# SPDX-License-Identifier: GPL-3.0-or-later
# Shared by the commands of the stand-in for MSS. A step out of the vendor's order is recorded as a violation.
# shellcheck shell=bash
self=$(uname -n)
state=/var/opt/opentext/csp/state

record() { echo "$(date +%s.%N) $1 $self ${2:-}" >>/var/log/trace; }
refuse() { echo "$1" >&2; exit 1; }
api() { # path [options of curl…]
  path=$1
  shift
  curl -fsk -m 20 -H "Authorization: Bearer $(cut -d , -f 1 /etc/csp/tokens.csv)" "$@" "https://127.0.0.1:6443$path"
}
state_of() { curl -fsk -m 5 "https://$1/state/$2" || echo unknown; } # host file

# Prints "NAME Ready" or "NAME NotReady" for each member.
nodes() {
  api /api/v1/nodes | jq -r '.items[] | "\(.metadata.name) \(if .status.conditions[0].status == "True" then "" else "Not" end)Ready"'
}

# The node list lags behind, so each member is asked itself.
is_up() { curl -fsk -m 20 -o /dev/null "https://$1:6443/readyz"; }
are_others_ready() {
  nodes | while read -r name status; do
    [ "$name" = "$self" ] || { [ "$status" = Ready ] && is_up "$name"; } || exit 1
  done
}

# From the first change until `cspctl cluster scale`, no node serves users.
begin_change() { # event
  are_others_ready || record violation "$1 began while another node was not ready"
  record "$1"
  api /api/v1/namespaces/default/configmaps -o /dev/null --json '{"metadata":{"name":"scaled-down"}}' || true
}

install_product() { # rpm file
  rpm --quiet -U --replacepkgs "$1"
  rpm -q --queryformat '%{VERSION}\n' mss >"$state/version"
}
