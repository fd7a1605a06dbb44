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
