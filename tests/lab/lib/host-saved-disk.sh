# SPDX-License-Identifier: GPL-3.0-or-later
# Disks on which a system's packages are installed, so that no case has to wait for that. Sourced by hosts.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

verb_software() { "install_software_$1" 1; } # system

# The disk lies between the shared root and each host's own files, which hide its name and keys.
save_disk() ( # system folder
  work=$(mktemp -d "$cache/hosts-work.XXXXXX")
  trap '"$self" down "$work"; rm -rf --one-file-system "$work"' EXIT
  QUORATE_LAB_DISK='' "$self" up "$work" 1
  "$self" software "$work" "$1"
  "$self" down "$work"
  rm -rf "$work"/host-1/upper/var/log/journal/*
  mv "$work/host-1/upper" "$2"
)

# Sets $saved_disk for this lab, unless the system needs no packages beyond the shared root.
use_saved_disk() { # system
  local disk recipe
  recipe=$(declare -f "install_software_$1") || return 0
  [[ $1 != etcd || $profile != debian-12 ]] || return 0
  disk=$root-$1-$(sha256sum <<<"$recipe" | cut -c 1-8)
  (
    flock 8
    [[ -d $disk ]] || save_disk "$1" "$disk" 8>&-
  ) 8>"$disk.lock" >&2
  remember saved_disk "$disk"
}
