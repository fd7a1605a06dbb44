#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Installs the deb in a bare Debian root. An ordinary user then upgrades a practice cluster in the window, and the package is
# removed. Usage: deb.sh FILE.deb [FOLDER for the pictures]. It needs root.
set -euo pipefail

deb=$(readlink -f "$1")
work=$(mktemp -d)
readonly deb work pictures=${2:-}
readonly root=$work/root
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"
fail() { echo "FAILED: $*" >&2; exit 1; }

# Runs a script in the root, in namespaces of its own. All its processes end with it.
inside() { # user script
  unshare --net --pid --fork --mount --mount-proc="$root/proc" sh -ec '
    ip link set lo up
    mount --rbind /dev "$1/dev"
    exec env -i HOME="$3" USER="$2" LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin chroot --userspec="$2:$2" "$1" bash -euc "cd; $4"
  ' sh "$root" "$1" "$(awk -F : -v user="$1" '$1 == user { print $6 }' "$root/etc/passwd")" "$2"
}

apt-get indextargets --format '$(ORIGIN) deb $(REPO_URI) $(RELEASE) main' 'Created-By: Packages' | sed -n 's/^Debian //p' |
  sort -u >"$work/sources.list"
apt-config dump | grep -i '^Acquire::https\?::' >"$work/proxy.conf" || true
cp "$deb" "$work/quorate.deb"
# Only the display is added. Whatever else the programs need must come from the package's dependencies.
mmdebstrap --quiet --variant=apt --aptopt="$work/proxy.conf" --include=xvfb,xauth \
  --customize-hook="copy-in $work/quorate.deb /tmp" \
  --customize-hook='chroot "$1" apt-get install -qq --no-install-recommends /tmp/quorate.deb >/dev/null' \
  bookworm "$root" "$work/sources.list"
chroot "$root" useradd -m -U quser
chroot "$root" dpkg -L quorate >"$work/files"

inside quser '
  quorate-sandbox up --system mss --nodes 3 --dir cluster --speed 300
  quorate-sandbox package --dir cluster --version 14.2.0 --size 1M -o new.qpkg
  xvfb-run -s "-screen 0 1366x768x24" quorate cluster/cluster.json --package new.qpkg --demo-drive pictures --demo-look 300
  test "$(quoratectl status | grep -c "node-.*14\.2\.0")" = 3
  quoratectl system new mine
  quoratectl system check .local/share/quorate/systems/mine # this needs quorate-helper
  source /usr/share/bash-completion/completions/quoratectl
  COMP_WORDS=(quoratectl cert li) COMP_CWORD=2
  _quoratectl quoratectl
  test "${COMPREPLY[*]}" = list
  zcat /usr/share/man/man1/quoratectl.1.gz | grep -c "^\.SS cert list"
  quorate-sandbox down --dir cluster
' || fail "the installed programs did not work"
[[ -z $pictures ]] || cp -r "$(find "$root" -xdev -type d -path '*/quser/pictures')" "$pictures"

inside root 'dpkg --purge quorate'
while read -r path; do
  [[ ! -f $root$path ]] || fail "$path was left behind"
done <"$work/files"
inside quser 'test -s .local/share/quorate/quorate.db' || fail "the user's data is gone"
echo passed
