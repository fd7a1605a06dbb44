#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Pending updates, a patch plan that pins them, and PostgreSQL's minor update.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

# host-1 and host-2 have an update, which replaces a running program only on host-2. host-3 needs nothing.
case_pinned() {
  start_lab 3 etcd
  repack "$(update_of tool 1)" old/tool.deb 'mkdir -p usr/bin; cp /bin/sleep usr/bin/tool'
  repack "$(update_of tool 2)" new/tool.deb 'mkdir -p usr/bin; cp /bin/sleep usr/bin/tool'
  lab repository old/tool.deb
  on_each '1 2' 'dpkg -i /srv/repository/tool.deb'
  lab repository new/tool.deb "$(update_of etcd-server 99)"
  on 3 'dpkg -i /srv/repository/tool.deb; mv /srv/repository /srv/away'
  on 2 'systemd-run -q --unit tool /usr/bin/tool 900'
  trace reboot systemctl reboot
  trace_install
  connect etcd
  exits 3 ctl updates --refresh
  expect_output 'host-3: The package index could not be refreshed'
  refused updates-unknown plan --procedure etcd-patch-os
  on 3 'mv /srv/away /srv/repository'
  ctl updates --refresh
  expect_output 'tool: 1 on host-1 and host-2; 2 on host-3'
  expect_output 'etcd-server .* 99 .*Held back'
  note "a new initrd does not fit"
  on 2 'mount -t tmpfs -o size=10m tmpfs /boot; head -c 4M /dev/zero | tee /boot/vmlinuz-1 >/boot/initrd.img-1
    echo "activate-noawait update-initramfs" >/var/lib/dpkg/info/tool.triggers'
  exits 1 ctl patch --yes
  expect_output '/boot needs 5 MB'
  on 2 'umount /boot; rm /var/lib/dpkg/info/tool.triggers'
  plan etcd-patch-os --param reboot-if-needed=true
  expect_output 'tool +1 +2 +host-1, host-2'

  lab load
  hold install
  ctl_start upgrade --plan plan.yaml --yes
  await_event install
  note "the repository drops the planned version, and Quorate crashes"
  on_each "$hosts" 'rm /srv/repository/*'
  lab repository "$(update_of tool 3)"
  on_each "$hosts" 'apt-get -qq update'
  ctl_kill
  release install
  ctl run resume
  on_each "$hosts" 'dpkg-query -W tool | grep -w 2'
  expect_equal "reboots" "$(events reboot)" 2
  expect_unharmed
  ctl run report --report .
  expect_equal "the report" "$(grep -o 'host-.: [^<]*rebooted' report.html | xargs)" \
    'host-1: 1 package changed; not rebooted host-2: 1 package changed; rebooted'
  grep -F '<td>tool</td><td>1</td><td>2</td><td></td><td>host-1, host-2</td>' report.html
}

sql() { on "$1" "cd /; PGPASSWORD=lab psql -XAtq -h 127.0.0.1 -U postgres -c \"$2\""; } # host statement

case_postgresql() {
  needs_old_versions
  local primary files new
  start_lab 3
  mapfile -t files < <("$lab_script" download postgresql-15 postgresql-client-15 libpq5)
  new=$(dpkg-deb --field "${files[-1]}" Version)
  on_each "$hosts" 'echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/lab'
  for host in $hosts; do lab install "$host" {postgresql-15,postgresql-client-15,libpq5}=oldest; done
  [[ $(on 1 'dpkg-query -W postgresql-15') != *"$new" ]] || skip "Debian offers only one version of PostgreSQL"
  on_each "$hosts" 'systemctl stop postgresql postgresql@15-main' # the package has started Debian's own cluster
  lab setup patroni
  lab repository "${files[@]}" "$(update_of supervisor 99)"
  trace checkpoint setpriv '*\ checkpoint'
  trace switchover patronictl '*switchover*'
  connect patroni
  primary=$(lab leader)
  sql "$primary" "create extension hstore version '1.4'"
  sql "$primary" 'select pg_sleep(600)' 2>/dev/null || true & # until the switchover
  ctl updates --refresh
  expect_output 'Patroni 3.*, PostgreSQL 15\.'
  plan patroni-update-postgresql --param update-extensions=true
  expect_no_match "the plan has an unrelated update" supervisor plan.yaml
  sql "$primary" "select pg_sleep_until(min(xact_start) + '16 s') from pg_stat_activity"
  lab load
  ctl upgrade --plan plan.yaml --yes
  expect_output "would abort: 1.*long-transactions; host-$primary"
  expect_equal "switchovers" "$(events switchover)" "$primary"
  expect_equal "on the primary" "$(cut -d ' ' -f 2 "$(host_file "$primary" /var/log/trace)" | head -n 2 | xargs)" 'checkpoint switchover'
  for host in $hosts; do
    expect_equal "PostgreSQL on host-$host" "$(sql "$host" 'show server_version' | cut -d ' ' -f 1)" "${new%%-*}"
  done
  expect_equal "hstore" "$(sql "$(lab leader)" "select extversion from pg_extension where extname = 'hstore'")" 1.8
  expect_unharmed 2
  refused up-to-date plan --procedure patroni-update-postgresql
}

case_patroni_repository() {
  needs_old_versions
  local files
  start_lab 3 patroni
  mapfile -t files < <(packages patroni)
  lab repository "${files[@]}"
  connect patroni
  plan patroni-upgrade-repository --param version="$(dpkg-deb --field "${files[0]}" Version)"
  lab load
  ctl upgrade --plan plan.yaml --yes
  on_each "$hosts" 'curl -sS -m 10 127.0.0.1:8008/patroni | grep -q "\"version\": \"4"'
  expect_unharmed 2
}

run_case "$@"
