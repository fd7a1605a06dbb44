# SPDX-License-Identifier: GPL-3.0-or-later
# Many clusters behind the stand-in `ssh`, which describes how to make a host fail.
# shellcheck shell=bash
estate_dir=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")")

# From now on, Quorate's programs reach the hosts that are folders below this one.
use_stand_in() { # folder
  export QUORATE_SSH=$estate_dir/ssh STAND_IN_HOSTS=$1 DBUS_SESSION_BUS_ADDRESS=disabled:
}

# Connects the clusters c001, c002, … with the hosts c001-1, c001-2 and c001-3, of which two must be ready.
connect_clusters() { # quoratectl, home, first number, last number [environment]
  local cluster said
  mkdir -p "$2/systems/demo"
  cp "$estate_dir/system.yaml" "$2/systems/demo/"
  for cluster in $(seq -f c%03g "$3" "$4"); do
    mkdir -p "$STAND_IN_HOSTS/$cluster"-{1,2,3}
    if ! said=$("$1" --home "$2" connect --system demo --accept-system --name "$cluster" --environment "${5:-production}" \
      "$cluster"-{1,2,3} 2>&1 </dev/null); then
      echo "$said" >&2
      return 1
    fi
  done
}
