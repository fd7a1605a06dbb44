#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs tests/library on a lab host.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

start_host() { # packages…
  start_lab 1
  (($# == 0)) || lab install 1 "$@"
  lab put 1 /opt/library "$source_dir"/resources/standard/*.sh
  lab put 1 /opt/tests "$source_dir"/tests/library/*.sh
}
try() { on 1 "sh /opt/tests/on-host.sh /opt/library $*"; }

case_debian() {
  start_host
  try look_alikes container rights tarball_owner failed_start one_restart apt_files apt_interrupted apt_repository
}

# As on Red Hat's systems, sh is bash and awk is gawk.
case_dnf() {
  start_host dnf createrepo-c gawk
  on 1 'ln -sf bash /bin/sh; runuser -u admin sh /opt/tests/quick.sh /opt/library'
  try dnf look_alikes rights tarball_owner failed_start
}

case_zypper_and_pip() {
  start_host zypper createrepo-c python3-pip
  try zypper pip
}

run_case "$@"
