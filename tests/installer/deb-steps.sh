#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the users do in the Debian root of deb.sh. Usage: deb-steps.sh FUNCTION [ARGUMENT…]
set -Eeuo pipefail
trap 'echo "FAILED in line $LINENO: $BASH_COMMAND" >&2' ERR

readonly patience=300 # seconds
readonly unsigned_evidence=3 # there is no keychain
readonly upgrade=(quoratectl upgrade --plan plan.yaml --yes --accept users-cut-off --accept snapshot-taken)
readonly days=(--from 2026-01-05 --to 2026-01-07)

has() { # pattern
  local text
  text=$(cat)
  grep -q -- "$1" <<<"$text" || { tail <<<"$text" && false; }
}
expect_version() { test "$(quoratectl nodes | grep -c "node-.*$1")" = 3; }
expect_intact() { quoratectl verify "$1/evidence.zip" || (($? == unsigned_evidence)); }
in_window() { xvfb-run -s '-screen 0 1366x768x24' quorate "$@"; }
start_cluster() { quorate-sandbox up --system mss --nodes 3 --dir cluster --speed 300; }
make_package() { quorate-sandbox package --dir cluster --version "$1" --size 1M -o "$1.qpkg"; }

plan_upgrade() { # version
  make_package "$1"
  quoratectl package stage "$1.qpkg"
  quoratectl plan --procedure mss-appliance --package "$1.qpkg" -o plan.yaml >/dev/null
}

fill_home() {
  start_cluster
  quoratectl connect cluster/cluster.json
  plan_upgrade 14.2.0
  "${upgrade[@]}" --report report | tail
  expect_version 14.2.0
  printf '%s\n' user,product,start,end {Jörg,Иван}',Büro,2026-01-05T08:00:00Z,2026-01-05T09:00:00Z' >usage.csv
  quoratectl meter import usage.csv
}

expect_accessories() { # package
  quoratectl system new mine
  quoratectl system check .local/share/quorate/systems/mine # this needs quorate-helper
  # shellcheck source=/dev/null
  source /usr/share/bash-completion/completions/quoratectl
  COMP_WORDS=(quoratectl run take) COMP_CWORD=2
  _quoratectl quoratectl
  test "${COMPREPLY[*]}" = take-over
  zcat /usr/share/man/man1/quoratectl.1.gz | has '^\.SS cert list'
  ls "/usr/share/doc/$1"/{docs/quoratectl,resources/systems/system,resources/procedures/procedure}.schema.json
  ls "/usr/share/doc/$1"/docs/{tested,release-notes,reference/commands}.md
}

server() {
  fill_home
  expect_intact report | has 'No keychain is available'
  quoratectl meter report "${days[@]}" --pdf -o usage.pdf
  LANG=de_DE.UTF-8 quoratectl status | has Übungscluster
  expect_accessories quoratectl
  # No SSH server runs here, and only the real client can find that out.
  { quoratectl discover 127.0.0.1 2>&1 || true; } | has refused
}

desktop() {
  start_cluster
  make_package 14.2.0
  in_window cluster/cluster.json --package 14.2.0.qpkg --demo-drive pictures --demo-look 300
  expect_version 14.2.0
  expect_accessories quorate
}

run_ids() { quoratectl run list --json | sed 's/[ "]//g' | grep -oE '\bid:[0-9a-f]{8}\b' | cut -d : -f 2; } # the latest first

save_answers() { # folder
  local command ids
  mapfile -t ids < <(run_ids)
  test "${#ids[@]}" = 2
  mkdir "$1"
  for command in clusters 'run list' "${ids[@]/#/run show }" 'meter '{sessions,peaks}" ${days[*]}"; do
    # shellcheck disable=SC2086 # several words
    quoratectl $command --json >"$1/$command"
  done
}

before_update() {
  fill_home
  quoratectl system new mine
  plan_upgrade 14.3.0
  "${upgrade[@]}" --json >upgrade.json &
  SECONDS=0
  until grep -qs 'Install the package' upgrade.json; do
    kill -0 $!
    ((SECONDS < patience))
    sleep 0.1
  done
  kill -KILL $!
  wait $! || true
  save_answers before
  has '"interrupted"' <'before/run list'
}

after_update() {
  save_answers after
  expect_intact report
  quoratectl system check .local/share/quorate/systems/mine
  quoratectl run report "$(run_ids | tail -n 1)" --report finished
  expect_intact finished
  in_window --exit-after-first-paint
  quoratectl run resume --report resumed | tail
  expect_version 14.3.0
  expect_intact resumed
}

# As root. The cluster keeps running during the update.
start() { # user
  busybox ip link set lo up
  cd "/home/$1"
  if [[ $1 == update ]]; then
    runuser -u "$1" "$0" before_update
    apt-get install -qq --no-install-recommends /tmp/quorate.deb
    dpkg-deb --fsys-tarfile /tmp/quorate.deb | tar -xO ./usr/bin/quoratectl | cmp - /usr/bin/quoratectl
    runuser -u "$1" "$0" after_update
  else
    runuser -u "$1" "$0" "$1"
  fi
}

"$@"
