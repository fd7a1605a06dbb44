#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Lets real restarts judge the preflight checks. See README.md.
# Usage: [QUORATE_FAULTS=PATTERN] run.sh QUORATECTL [SYSTEM]
# shellcheck source=tests/next-start/lib.sh
source "$(dirname "$0")/lib.sh"

if (($# == 1)); then
  reason=$("$lab_script" check 2>&1) || missing "${reason#lab: }"
  printf '%s\n' galera patroni keepalived etcd | xargs -P 2 -n 1 "$0" "$1"
  "$0" "$1" kubeadm || (($? == 77)) # It needs the machine for itself, and is skipped without conda-forge.
else
  # shellcheck source=/dev/null
  source "$source_dir/tests/next-start/systems/$2.sh"
  run_case "$@"
fi
