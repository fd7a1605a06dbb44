#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Tests schedule.txt and affected.sh. Usage: schedule-test.sh FILE, where FILE lists the build's tests, each first on its line.
set -euo pipefail
here=$(dirname "$0")

expect() { # what actual expected
  [[ $2 == "$3" ]] || { echo "$1: expected '$3', got '$2'" >&2; exit 1; }
}
adds() { expect "the tests for '$1'" "$(tr ' ' '\n' <<<"$1" | "$here/affected.sh" | xargs)" "$2"; }
rows() { grep '^[a-z]' "$here/schedule.txt"; }

adds '' ''
adds 'README.md docs/core/ssh/Client.cpp' ''
adds 'resources/systems/etcd/system.yaml tests/hosts/etcd.sh' hosts_etcd_not_ready
adds tests/lab/stand-ins/mss/cspctl hosts_mss_vm_join
adds resources/systems/mss-legacy/system.yaml hosts_mss-legacy_installer_fails
adds tests/lab/stand-ins/appliance.py 'hosts_ciphertrust_panes hosts_pulse-secure_panes'
adds 'README.md resources/node/job.sh' 'hosts_faults_two_consoles hosts_ssh_oddities'
adds core/platform/kubernetes/CMakeLists.txt 'kubernetes_integration kubernetes_maintenance_integration_rare'

for system in "$here"/../../resources/systems/*/; do
  path=resources/systems/$(basename "$system")/system.yaml
  count=1
  [[ $path != */kubeadm/* ]] || count=0 # its lab is too slow for CI, where recordings cover the definition
  expect "the number of tests for $path" "$("$here/affected.sh" <<<"$path" | wc -l)" "$count"
done

# The list has no line for the rare cases of a program, nor for the test that builds Kubernetes.
unknown=$(rows | awk 'NR == FNR { known[$1]; known[$1 "_rare"]; next } !($1 in known) && $1 != "lab_kubernetes" { print $1 }' "$1" -)
expect "unknown tests" "$unknown" ''
scripts=("$here"/../hosts/*.sh)
old_only=$(awk '/^case_/ { name = FILENAME; gsub(/.*\/|\.sh$/, "", name); name = "hosts_" name substr($1, 5, index($1, "(") - 5) }
  /^(case_.*\{)? +needs_old_versions/ { print name }' "${scripts[@]}")
newest=$(rows | awk '$2 == "newest" { print $1 }')
expect "cases on newest that need old versions" "$(comm -12 <(sort <<<"$old_only") <(sort <<<"$newest"))" ''
on_newest=$(rows | awk -v all="$(grep -c '^hosts_' "$1")" '$4 == "daily" && /^hosts_/ { all--; daily += $2 == "newest"; next }
  { others += $2 == "newest" } END { print (daily >= 1), (3 * others >= all) }')
expect "whether a daily case, and a third of the others, run on newest" "$on_newest" '1 1'
too_long=$(rows | awk '$4 != "" { sum[$4 == "daily" ? "daily" : "added"] += $3 } END { for (kind in sum) if (sum[kind] > 900) print kind }')
expect "kinds of tests that take more than 900 s together" "$too_long" ''
