#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The fault matrix on real hosts. See README.md.
# Usage: [QUORATE_FAULTS=PATTERN] matrix.sh QUORATECTL [SYSTEM]
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/../hosts/lib.sh"

readonly cluster_lost=3 # see matrix.py
export QUORATE_LAB_DISK=1G PYTHONDONTWRITEBYTECODE=1

# A state that the advice did not end leaves a cluster that is of no use for the next one.
try_all_faults() { # hosts system
  local status=$cluster_lost
  while ((status == cluster_lost)); do
    [[ ! -e lab ]] || lab down
    rm -rf --one-file-system lab "$home"
    start_lab "$@"
    [[ $2 != patroni ]] || on 1 'patronictl -c /etc/patroni/config.yml edit-config --force -q -s ttl=20 -s retry_timeout=8'
    connect "$2" >/dev/null
    status=0
    lab in /usr/bin/python3 -u "$source_dir/tests/faults/matrix.py" "$folder/lab" "$2" "$1" "$quoratectl" || status=$?
  done
  return "$status"
}

case_etcd() { try_all_faults 3 etcd; }
case_galera() { try_all_faults 3 galera; }
case_keepalived() { try_all_faults 2 keepalived; }
case_patroni() { try_all_faults 3 patroni; }

if (($# == 1)); then
  reason=$("$lab_script" check 2>&1) || missing "${reason#lab: }"
  printf '%s\n' patroni keepalived galera etcd | xargs -P 2 -n 1 "$0" "$1"
else
  run_case "$@"
fi
