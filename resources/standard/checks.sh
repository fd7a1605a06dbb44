# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh

# FOLDER BYTES. Ends the script unless the folder's file system has that much free space.
require_space() {
  set -- "$1" "$2" "$(df -Pk "$1" | awk 'NR == 2 { print $4 }')"
  [ -n "$3" ] || die "The free space of $1 cannot be read."
  [ $(($3 * 1024)) -ge "$2" ] || die "$1 needs $(($2 / 1000000)) MB of free space, but has $(($3 * 1024 / 1000000)) MB."
}
