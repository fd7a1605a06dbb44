# SPDX-License-Identifier: GPL-3.0-or-later
# A bare Debian in the folder $root, for the tests that source this file. They set $work, a folder of their own, and run as root.
# shellcheck shell=bash disable=SC2154

fail() {
  echo "FAILED: $*" >&2
  exit 1
}

# Takes the packages from the mirror that this machine uses, with its settings for a proxy and for a mirror that is a snapshot.
make_root() { # release (bookworm, trixie or sid), further packages…
  local mirror included
  # shellcheck disable=SC2016 # apt's own variables
  mirror=$(apt-get indextargets --format '$(LABEL) $(REPO_URI)' 'Created-By: Packages' | sed -n 's/^Debian //p' | head -n 1)
  [[ -n $mirror ]] || fail "apt knows no repository of Debian. Run apt-get update"
  apt-config dump | grep -iE '^Acquire::(https?::|Check-Valid-Until )' >"$work/mirror.conf" || true
  included=$(IFS=, && echo "busybox,passwd,${*:2}")
  mmdebstrap --quiet --variant=apt --aptopt="$work/mirror.conf" --dpkgopt=force-unsafe-io --skip=cleanup/apt/lists \
    --keyring=/usr/share/keyrings/debian-archive-keyring.gpg --include="${included%,}" "$1" "$root" "deb $mirror $1 main"
}

# Runs a command in the root, in namespaces of its own. All its processes end with it.
in_root() {
  # shellcheck disable=SC2016 # for the inner shell
  unshare --pid --kill-child --mount --mount-proc="$root/proc" sh -ec '
    mount --rbind /dev "$0/dev"
    exec env -i LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin chroot "$0" "$@"' "$root" "$@"
}

apt_get() {
  in_root apt-get -qq "$@" >"$work/apt.log" 2>&1 || fail "apt-get $*: $(tail "$work/apt.log")"
}

# Runs a function of deb-steps.sh as a new user of the same name, without a network.
run_steps() { # function [script that adds functions to deb-steps.sh]
  local script=${2:-deb-steps.sh}
  install "$(dirname "${BASH_SOURCE[0]}")/deb-steps.sh" "${@:2}" "$root/tmp"
  in_root useradd -m "$1"
  in_root unshare --net "/tmp/${script##*/}" start "$1" || fail "$1"
}

expect_in_pdf() {
  pdftotext "$1" - | grep -F "$2" >/dev/null || fail "${1##*/} lacks $2"
}
