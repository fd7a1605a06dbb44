#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# In a bare Debian root, installs and uses the server package, then the desktop package in its place, and then the desktop package
# over each of the last releases. Usage: deb.sh FOLDER   It holds both debs, and gets the pictures. It needs root.
set -euo pipefail

here=$(dirname "$(readlink -f "$0")")
work=$(mktemp -d)
readonly here work packages=$1 root=$work/root releases=(d7009745 0af48196)
readonly desktop_packages='^(libx11|libxcb|libwayland|libgl1|libegl|libgtk|libqt[56]gui|fontconfig|fonts-|gnome-|kwallet)'
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"
fail() { echo "FAILED: $*" >&2; exit 1; }

# Runs a command in the root, in namespaces of its own. All its processes end with it.
in_root() {
  # shellcheck disable=SC2016 # for the inner shell
  unshare --pid --kill-child --mount --mount-proc="$root/proc" sh -ec '
    mount --rbind /dev "$0/dev"
    exec env -i LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin chroot "$0" "$@"' "$root" "$@"
}
apt_get() { in_root apt-get -qq "$@" >"$work/apt.log" 2>&1 || fail "apt-get $*: $(tail "$work/apt.log")"; }
# Runs a function of deb-steps.sh as a new user of the same name, without a network.
run_steps() {
  in_root useradd -m "$1"
  in_root unshare --net /tmp/deb-steps.sh start "$1" || fail "$1"
}
expect_in_pdf() { pdftotext "$1" - | grep -F "$2" >/dev/null || fail "${1##*/} lacks $2"; }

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

# shellcheck disable=SC2016 # apt's own variables
apt-get indextargets --format '$(ORIGIN) deb $(REPO_URI) $(RELEASE) main' 'Created-By: Packages' | sed -n 's/^Debian //p' |
  sort -u >"$work/sources.list"
apt-config dump | grep -i '^Acquire::https\?::' >"$work/proxy.conf" || true
mmdebstrap --quiet --variant=apt --aptopt="$work/proxy.conf" --dpkgopt=force-unsafe-io --skip=cleanup/apt/lists --include=busybox \
  bookworm "$root" "$work/sources.list"
cp "$packages"/quorate_*.deb "$root/tmp/quorate.deb"
cp "$packages"/quoratectl_*.deb "$root/tmp/quoratectl.deb"
install "$here/deb-steps.sh" "$root/tmp"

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
