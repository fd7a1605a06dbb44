#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Tests what run.sh remembers, with the real ctest on a project whose lab tests are stand-ins.
set -euo pipefail
runner=$(readlink -f "$(dirname "$0")/run.sh")
project=$(mktemp -d)
trap 'rm -rf "$project"' EXIT
cd "$project"

git init -q
mkdir -p build docs core tests/{lab,hosts}
echo build >.gitignore
echo 'case_one() { :; }' | tee tests/hosts/{a,b}.sh >/dev/null
echo 'hosts_a_one debian-12 500 daily' >tests/lab/schedule.txt
for name in hosts_{a,b}_one; do
  echo "add_test($name sh -c \"echo $name >>ran; . ./$name\")
set_tests_properties($name PROPERTIES LABELS lab SKIP_RETURN_CODE 77 RUN_SERIAL ON)"
  : >"build/$name"
done >build/CTestTestfile.cmake

runs() { # why, exit status, tests
  local status=0 actual
  : >build/ran
  setsid --wait "$runner" build >build/log 2>&1 || status=$?
  actual="$status $(sort build/ran | xargs)"
  [[ $actual == "$2 $3" ]] || { echo "$1: expected '$2 $3', got '$actual'"; cat build/log; exit 1; }
}

echo 'exit 1' >build/hosts_b_one
runs "at first" 1 'hosts_a_one hosts_b_one'
echo 'exit 77' >build/hosts_b_one
runs "after a failure" 0 hosts_b_one
: >build/hosts_b_one
runs "after a skip" 0 hosts_b_one
touch README.md docs/picture.png
QUORATE_REWRITE=1 runs "after a change to the docs" 0 ''
grep -Eq '^hosts_a_one +debian-12 +[0-9]{1,2}  daily$' tests/lab/schedule.txt
grep -Eq '^hosts_b_one +debian-12 +[0-9]+$' tests/lab/schedule.txt
runs "after the times were saved" 0 ''
echo '# changed' >>tests/hosts/a.sh
runs "after a change to one script" 0 hosts_a_one
sed -i '/^hosts_b/s/debian-12/newest/' tests/lab/schedule.txt
runs "after a move to another profile" 0 hosts_b_one

touch core/New.cpp
# The second test to run kills the whole run, as soon as the first one's pass is recorded.
# shellcheck disable=SC2016
echo '[ "$(wc -l <ran)" = 2 ] || exit 0
for _ in $(seq 100); do [ "$(wc -l <lab-passes)" -gt '"$(wc -l <build/lab-passes)"' ] || sleep 0.1; done
kill -9 0' | tee build/hosts_{a,b}_one >/dev/null
runs "after a change to the code" 137 'hosts_a_one hosts_b_one'
second=$(tail -n 1 build/ran)
true | tee build/hosts_{a,b}_one
runs "after an interruption" 0 "$second"
