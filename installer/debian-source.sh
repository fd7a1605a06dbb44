#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Downloads and unpacks a Debian source package, which apt verifies. The machine's apt configuration is not changed.
# Usage: debian-source.sh FOLDER PACKAGE[/RELEASE]
set -euo pipefail

# Prints a deb-src line for each of Debian's own repositories that apt uses here.
source_lines() {
  local uri release component origin key
  apt-get indextargets --format '$(REPO_URI)|$(RELEASE)|$(COMPONENT)|$(ORIGIN)|$(SIGNED_BY)' 'Created-By: Packages' |
    sort -u | while IFS='|' read -r uri release component origin key; do
    [[ $origin == Debian* && $component == main ]] || continue
    [[ $key == '$('* ]] && key= # not set
    printf 'deb-src %s%s %s %s\n' "${key:+[signed-by=$key] }" "$uri" "$release" "$component"
  done
}

fetch() { # deb-src lines, options…
  local apt=(apt-get -q -o Dir::Etc::sourcelist="$PWD/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null
    -o Dir::State::lists="$PWD/apt/lists" -o APT::Sandbox::User=root)
  echo "$1" >apt/sources.list
  "${apt[@]}" update && "${apt[@]}" source --only-source "${@:2}" "$package"
}

readonly package=${2%/*}
mkdir -p "$1/apt/lists/partial"
cd "$1"
[[ -n $(source_lines) ]] || apt-get -q update
lines=$(source_lines)
[[ -n $lines ]] || { echo "apt knows no Debian repository" >&2; exit 1; }
[[ $2 != */* ]] || lines=$(sed -n "s/ bookworm main$/ ${2#*/} main/p" <<<"$lines")
fetch "$lines" && exit
echo "WARNING: the mirror does not serve the latest source of $package. Trying without Debian's security updates." >&2
lines=$(grep -v -e -security <<<"$lines")
fetch "$lines" && exit
echo "WARNING: the mirror does not serve Debian's changes to $package. Trying the upstream source alone." >&2
fetch "$lines" --tar-only --download-only
tar -xf "$package"_*.orig.tar.?z --strip-components=1 --one-top-level="$package-upstream"
