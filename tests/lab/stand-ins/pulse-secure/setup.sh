# SPDX-License-Identifier: GPL-3.0-or-later
# hosts.sh setup DIR pulse-secure active-passive|active-active VERSION
# Makes the hosts one cluster of stand-ins for Pulse Secure, without SSH. Host 1 owns the VIP of an active/passive pair, and the
# last host is the cluster's leader. The administrator is admin, with the password in DIR/password.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables
source "$stand_in/../appliance.sh"

readonly api_password='lab:pass word'

start_gateway() { # host mode version
  verb_run "$1" systemctl -q disable --now ssh
  jq -n --argjson self "$1" --argjson hosts "$hosts" --arg mode "$2" --arg version "$3" --arg password "$api_password" '
    {mode: $mode, version: $version, password: $password, members: [range(1; $hosts + 1) | "host-\(.)"],
     vip: ($mode == "active-passive" and $self == 1), leads: ($self == $hosts), users: 201,
     signed_in: (now + 3600 | strftime("%Y/%m/%d %H:%M:%S"))}' | # an hour ago, in the time zone +02:00
    start_appliance "$1" ive ive.py
}

# A member reports its peers as synchronising for a moment after they are up.
await_peers() { await 120 "host-$1 to see its peers" verb_run "$1" curl -fsS 127.0.0.1:5432/stand-in/settled; }

setup_stand_in() {
  (($# == 2)) || die "pulse-secure needs the cluster's mode and its version"
  printf '%s\n' "$api_password" >"$dir/password"
  on_all_hosts start_gateway "$@"
  on_all_hosts await_peers
}
