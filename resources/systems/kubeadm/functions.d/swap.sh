# SPDX-License-Identifier: GPL-3.0-or-later
# A host's swap, now and after its next boot. The files are read, because systemd knows them only as of its last reload.
# shellcheck shell=sh

swap_in_use() { [ ! -e /proc/swaps ] || observe cat /proc/swaps | awk 'NR > 1 { print $1 }' | paste -sd ' '; }

unit_is_masked() { [ "$(readlink "/etc/systemd/system/$1")" = /dev/null ]; }

swap_in_fstab() {
  [ -e /etc/fstab ] || return 0
  observe_list cat /etc/fstab | awk '$1 !~ /^#/ && $3 == "swap" && $4 !~ /(^|,)noauto(,|$)/ { print $1 }' |
    while read -r source; do
      device=$(printf '%s\n' "$source" | sed -E 's/"//g; s|^([A-Z]+)=|/dev/disk/by-\L\1/|')
      unit_is_masked "$(systemd-escape -p --suffix=swap "$device")" || printf '%s\n' "$source in /etc/fstab"
    done
}

# A file in /etc replaces that of the same name in /usr, even if it is empty. A device with a file system is no swap.
swap_in_zram() (
  [ -x /usr/lib/systemd/system-generators/zram-generator ] || exit 0
  [ ! -L /etc/systemd/system-generators/zram-generator ] || exit 0
  ! grep -qE 'systemd\.zram=(0|no|false|off)' /proc/cmdline || exit 0
  for file in /usr/lib/systemd/zram-generator.conf /etc/systemd/zram-generator.conf \
    /usr/lib/systemd/zram-generator.conf.d/*.conf /etc/systemd/zram-generator.conf.d/*.conf; do
    [ ! -e "$file" ] || [ -e "/etc${file#/usr/lib}" ] || observe_list awk 1 "$file"
  done | tr -d ' \t' | awk -F '[][=]' '
    /^\[zram/ { devices[device = $2] }
    $1 == "mount-point" || ($1 == "fs-type" && $2 != "swap") || /^(zram-size|host-memory-limit)=0$/ { other[device] }
    END { for (device in devices) if (!(device in other)) print device }' | while read -r device; do
    unit_is_masked "dev-$device.swap" || unit_is_masked "systemd-zram-setup@$device.service" ||
      unit_is_masked systemd-zram-setup@.service || echo "$device in zram-generator.conf"
  done
)

# The late generator's units are the swap partitions that systemd finds by their type.
swap_in_units() (
  for link in /etc/systemd/system/*.wants/* /etc/systemd/system/*.requires/* /usr/lib/systemd/system/*.wants/*.swap \
    /run/systemd/generator.late/swap.target.*/*; do
    name=${link##*/} folder=${link%/*}
    target=${folder##*/}
    case $name in *.swap | zramswap.* | zram-swap.* | *zram-config.* | dphys-swapfile.*) ;; *) continue ;; esac
    [ ! -e "$link" ] || unit_is_masked "$name" || unit_is_masked "${target%.*}" || printf '%s\n' "the unit $name"
  done
)

swap_at_boot() {
  {
    swap_in_units
    if ! unit_is_masked swap.target; then
      swap_in_fstab
      swap_in_zram
    fi
  } | paste -sd , | sed 's/,/, /g'
}
