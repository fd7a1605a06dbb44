# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh

# The package's folder for this operating system. Amazon Linux 2023 uses that of Red Hat 9.
support_folder() (
  # shellcheck source=/dev/null
  . /etc/os-release
  case $ID-$VERSION_ID in amzn-2023) echo os-support/rhel9 ;; *) echo "os-support/rhel${VERSION_ID%%.*}" ;; esac
)

# STATES [PROGRAM...]
programs_are() (
  states=$1
  shift
  supervisorctl status "$@" | awk -v states="^($states)\$" '{ print } $2 !~ states { bad = 1 } END { exit bad || !NR }'
)

install_rpms() { yum -y install "$@" || die "If packages conflict, remove them, then retry."; }
lacks_licence() { /opt/sshmgr/bin/ssh-mgr-controller --check-license 2>&1 | grep 'No valid licenses found'; }

# GROUP HOSTS. Whether this server has a role: it is among the hosts or, if none are given, its supervisord has the group.
# shellcheck disable=SC2154 # Quorate sets $node
has_group() {
  if [ -n "$2" ]; then echo "$2" | tr ', ' '\n' | grep -qxF "$node"; else supervisorctl status | grep -q "^$1[: ]"; fi
}
