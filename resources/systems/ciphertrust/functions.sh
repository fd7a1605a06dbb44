# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # Quorate sets the variables

# The archive is on the disk already, so it is not counted.
need_upgrade_space() {
  usual_bytes=12000000000 new_database_bytes=35000000000 archive_copies=5
  minor=$(echo "${target_version:-0.0}" | cut -d . -f 2)
  case $minor in 14 | 15 | 16) need_space / $new_database_bytes ;; *) need_space / $usual_bytes ;; esac
  [ "$minor" -lt 17 ] || [ ! -f "$package" ] || need_space / $((archive_copies * $(wc -c <"$package")))
}
