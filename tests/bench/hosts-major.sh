# SPDX-License-Identifier: GPL-3.0-or-later
# The outage of a major upgrade of PostgreSQL. Sourced by hosts.sh, which needs the profile newest for it.
# shellcheck shell=bash disable=SC2154 # hosts.sh and lib.sh set the variables

# shellcheck source=tests/hosts/major-cluster.sh
source "$source_dir/tests/hosts/major-cluster.sh"

readonly recipe=${QUORATE_BENCH_RECIPE:+$(readlink -f "$QUORATE_BENCH_RECIPE")}
readonly major_rounds=${QUORATE_BENCH_ROUNDS:-3}

record_outage() { record "$1" "$(jq '.longestPause * 1000 | round' "$2/load.json")"; } # series lab

major_with_quorate() { # series scale
  new_lab 3 patroni 15
  find_roles
  fill "$2"
  connect patroni >/dev/null
  ctl "${to_new[@]}" --rehearse >/dev/null
  record "$1-predicted" "$(sed -En 's/.*Expected outage: about ([0-9]+) s.*/\1000/p' "$output" | tail -n 1)"
  lab load
  upgrade ctl >major.log || fail "$(<major.log)"
  lab verdict --outage 600 >verdict.log || fail "$(<verdict.log)"
  record_outage "$1" lab
}

major_with_recipe() {
  lab down
  rm -rf --one-file-system lab
  (cd "$source_dir" && REPLICA=copy "$recipe" "$folder/lab" setup upgrade) >recipe.log 2>&1 || fail "$(tail recipe.log)"
  record_outage recipe lab
}

bench_major() {
  local round figure="Outage of PostgreSQL's upgrade from 15 to 17"
  for ((round = 0; round < major_rounds; ++round)); do
    major_with_quorate major 5
    [[ -z $recipe ]] || major_with_recipe
    major_with_quorate major-large 50
  done
  if [[ -n $recipe ]]; then
    compare "$figure, against the same steps by hand" major recipe ≤ 1.5
  else
    row "$figure, against the same steps by hand" "" "" "" "" "skipped: QUORATE_BENCH_RECIPE names no script"
  fi
  compare "The same with ten times the data, against the smaller database" major-large major ≤ 2
  compare "The same against the rehearsal's prediction" major major-predicted ≤ 2
  compare "The prediction against the outage" major-predicted major ≤ 2
}
