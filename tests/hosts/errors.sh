#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A stopped upgrade quotes the line that names its cause. One run meets five failures, each at a retry of the same installation.
# shellcheck disable=SC2016 # the hosts expand the quoted scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

expect_cause() { # pattern, "Roll back" or "Fix"
  grep -qiE "^Cause: .*$1" "$output" || record_failure "the cause does not match '$1': $(grep '^Cause' "$output" || true)"
  grep -q "^$2" "$output" || record_failure "the advice for '$1' does not begin with '$2'"
}

# The package's script repeats the fault, in case the installation has undone it.
retry_with() { # fault
  lab run "$node" sh -c "cat >/etc/fault; systemctl stop $unit; sh -e /etc/fault" <<<"$1"
  exits 1 ctl run retry
}

fail_in_five_ways() { # system hosts package port, then a bad option with its undoing and its error, and a missing library with its error
  local deb
  start_lab "$2" "$1"
  connect "$1"
  deb=$(next_revision_of "$3")
  repack "$deb" "$deb" 'mkdir -p opt/extra; head -c 100000 /dev/zero >opt/extra/data
    [ -e DEBIAN/postinst ] || { echo "#!/bin/sh" >DEBIAN/postinst; chmod 755 DEBIAN/postinst; }
    sed -i "1a sh -e /etc/fault || exit 1" DEBIAN/postinst'
  on_each "$hosts" 'touch /etc/fault; mkdir /opt/extra; mount -t tmpfs -o size=16k small /opt/extra'

  exits 1 with_stabilisation ctl upgrade --package "$deb" --sha256 "$(sha256 "$deb")" --yes
  expect_cause 'No space left' Fix
  node=$(run_json | jq -r '.stepList[] | select(.state == "failed") | .node | ltrimstr("host-")')

  on "$node" 'umount /opt/extra; echo "cp /etc/site.conf /tmp" >/etc/fault'
  exits 1 ctl run retry
  expect_cause 'site\.conf' 'Roll back'

  retry_with "$5"
  expect_cause "$7" 'Roll back'

  on "$node" "systemctl stop $unit; $6; systemd-run -q --unit=squatter systemd-socket-activate -a -l 0.0.0.0:$4 /bin/true"
  retry_with :
  expect_cause 'already in use' Fix

  on "$node" "systemctl stop $unit squatter"
  retry_with "$8"
  expect_cause "$9" 'Roll back'
}

without_libc() { echo "LC_ALL=C sed -i 's/libc\.so\.6/libq.so.6/' $1"; } # program

case_etcd() {
  unit=etcd
  fail_in_five_ways etcd 3 etcd-server 2380 'echo DAEMON_ARGS=--bogus >>/etc/default/etcd' 'sed -i /bogus/d /etc/default/etcd' bogus \
    "$(without_libc /usr/bin/etcd)" 'libq\.so'
}

case_patroni() {
  unit=patroni
  fail_in_five_ways patroni 3 patroni 8008 'echo "log: {level: bogus}" >>/etc/patroni/config.yml' 'sed -i /bogus/d /etc/patroni/config.yml' bogus \
    'rm -rf /usr/lib/python3/dist-packages/psutil' psutil
  note "the package's script fails while systemd is already starting the service again"
  retry_with 'mkdir -p /etc/systemd/system/patroni.service.d; cd /etc/systemd/system/patroni.service.d
    printf "[Service]\nExecStartPre=/bin/sh -c \"sleep 3; ls /plugin; sleep 1; exit 1\"\n" >slow.conf; systemctl daemon-reload; systemctl reset-failed'
  expect_cause /plugin 'Roll back'
}

case_keepalived() {
  unit=haproxy
  fail_in_five_ways keepalived 2 haproxy 80 'echo "  bogus" >>/etc/haproxy/haproxy.cfg' 'sed -i /bogus/d /etc/haproxy/haproxy.cfg' bogus \
    "$(without_libc /usr/sbin/haproxy)" 'libq\.so'
}

case_galera() {
  unit=mariadb
  fail_in_five_ways galera 3 mariadb-server-core 3306 'printf "[mysqld]\nbogus=1\n" >/etc/mysql/conf.d/bogus.cnf' 'rm /etc/mysql/conf.d/bogus.cnf' bogus \
    "$(without_libc /usr/sbin/mariadbd)" 'libq\.so'
}

run_case "$@"
