#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# In a bare Debian root, installs and uses the server package, then the desktop package in its place, and then the desktop package
# over each of the last releases. Usage: deb.sh FOLDER   It holds both debs, and gets the pictures. It needs root.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
work=$(mktemp -d)
readonly here work packages=$1 root=$work/root releases=(0af48196 8e7712d8)
readonly desktop_packages='^(libx11|libxcb|libwayland|libgl1|libegl|libgtk|libqt[56]gui|fontconfig|fonts-|gnome-|kwallet)'
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"
# shellcheck source=tests/installer/root.sh
source "$here/root.sh"

check_server() {
  # With all that apt recommends, except xauth. That comes with openssh-client, which a server has already.
  apt_get install --simulate --install-recommends /tmp/quoratectl.deb xauth-
  grep -q '^Inst libqt6core' "$work/apt.log" || fail "apt did not list what it would install"
  ! sed -n 's/^Inst //p' "$work/apt.log" | grep -E "$desktop_packages" || fail "the server package brings parts of a desktop"
  apt_get install --no-install-recommends /tmp/quoratectl.deb
  run_steps server
  expect_in_pdf "$root/home/server/report/report.pdf" 14.2.0
  expect_in_pdf "$root/home/server/usage.pdf" Büro
}

check_desktop() {
  local path
  in_root dpkg -L quoratectl >"$work/files"
  # Only the display is added. Whatever else the programs need must come from the package's dependencies.
  apt_get install --no-install-recommends --autoremove /tmp/quorate.deb xvfb xauth
  in_root dpkg -L quorate >>"$work/files"
  run_steps desktop
  cp -rT "$root/home/desktop/pictures" "$packages/pictures"
  apt_get purge quorate
  while read -r path; do
    [[ ! -f $root$path ]] || fail "$path was left behind"
  done <"$work/files"
  [[ -s $root/home/desktop/.local/share/quorate/quorate.db ]] || fail "the user's data is gone"
}

# What must survive in an answer. Prose may change, and fields may be added.
facts() {
  jq -c 'paths(scalars != null) as $path | getpath($path) | select(type != "string" or test("^\\S+$")) | [$path, .]' "$1" | sort
}

check_update() { # commit
  local old answer
  old=$("$here/released-deb.sh" "$1")
  cp "$old" "$root/tmp/released.deb"
  apt_get install --no-install-recommends /tmp/released.deb
  apt_get install --no-install-recommends --download-only /tmp/quorate.deb
  run_steps update
  for answer in "$root/home/update/before"/*; do
    facts "$answer" >"$work/facts"
    [[ -s $work/facts ]] || fail "the release had no answer to: ${answer##*/}"
    ! facts "${answer/\/before\///after/}" | comm -23 "$work/facts" - | grep . || fail "these values are gone from: ${answer##*/}"
  done
  expect_in_pdf "$root/home/update/finished/report.pdf" 14.2.0
  expect_in_pdf "$root/home/update/resumed/report.pdf" 14.3.0
  # The next release needs a root without this version and its user.
  apt_get purge quorate
  in_root userdel update
  rm -r "$root/home/update"
}

make_root bookworm
cp "$packages"/quorate_*.deb "$root/tmp/quorate.deb"
cp "$packages"/quoratectl_*.deb "$root/tmp/quoratectl.deb"

check_server
echo "passed: the server package"
check_desktop
echo "passed: the desktop package"
for release in "${releases[@]}"; do
  if git -C "$here" cat-file -e "$release" 2>/dev/null; then
    check_update "$release"
    echo "passed: the update from $release"
  else
    echo "skipped: the update from $release, because this checkout lacks that commit"
  fi
done
