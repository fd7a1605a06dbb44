#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# From one host to a connected cluster, with the shipped definitions.
# shellcheck source-path=SCRIPTDIR
source "$(dirname "$0")/lib.sh"
source "$(dirname "$0")/etcd-layout.sh"

ssh_logins() { on "$1" 'journalctl --sync; journalctl -u ssh | grep -c Accepted || true'; }

case_from_one_host() {
  deploy_etcd 3
  local first second command
  first=$(ssh_logins 1) second=$(ssh_logins 2)
  ctl discover host-1 --ssh-config lab/ssh_config
  expect_equal "the systems found" "$(grep -c '^host-1 runs ' "$output")" 1
  expect_equal "logins on host-1" "$(ssh_logins 1)" $((first + 1))
  expect_equal "logins on host-2" "$(ssh_logins 2)" "$second"

  read -ra command < <(grep '^  quoratectl connect' "$output")
  expect_equal "the proposed hosts" "$(printf '%s\n' "${command[@]: -3}" | sort | xargs)" "host-1 host-2 host-3"
  lab in "$quoratectl" "${command[@]:1}"
  await_healthy

  ctl cluster edit --setting cert-file=/missing.crt
  expect_output 'State unknown.*cert-file'
  exits 3 ctl status
  ctl cluster edit --unset cert-file
  await_healthy
}

run_case "$@"
