#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The operator's hooks, and the two recipes of docs/guide/hooks.md against real HAProxy and Alertmanager.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

readonly hooks=/etc/quorate/hooks

add_hook() { # file
  local host moment
  for host in $hosts; do
    for moment in before after; do lab put "$host" "$hooks/$moment-node.d" "$1"; done
    on "$host" "chmod -R 755 $hooks"
  done
}

# Prints what has happened on a host since the last call.
take_events() { on "$1" 'touch /var/log/trace; cut -d " " -f 2 /var/log/trace; rm /var/log/trace' | xargs; }
restart_node() { with_stabilisation ctl node restart host-1 --yes "$@"; }

case_order_and_failures() {
  start_idle_service
  trace restart systemctl 'restart*app'
  trace reboot systemctl reboot
  cat >./1 <<'HOOK'
#!/bin/sh
moment=${0%-node.d/*}
event=${moment##*/}${0##*/}
echo "$(date +%s.%N) $event $QUORATE_NODE" >>/var/log/trace
echo "$QUORATE_CLUSTER $QUORATE_ACTION $(id -u) $(systemctl is-active app)" >/var/log/hook
[ ! -e "/run/fail-$event" ] || { echo "The balancer refuses."; exit 7; }
HOOK
  cp 1 2
  add_hook 1
  add_hook 2
  on 3 "rm -r $hooks/before-node.d"
  connect_idle_service --name "it's \$HOME"
  plan service-restart
  expect_output 'hook before-node.d/2: on host-[12] and host-[12]'
  ctl upgrade --plan plan.yaml --yes
  for host in 1 2; do expect_equal "host-$host" "$(take_events "$host")" 'before1 before2 restart after1 after2'; done
  expect_equal "host-3" "$(take_events 3)" 'restart after1 after2'
  expect_equal "the environment" "$(on 1 'cat /var/log/hook')" "it's \$HOME restart 0 active"

  note "retry and override"
  on 1 'touch /run/fail-before2 /run/fail-after2'
  exits 1 restart_node
  expect_stop operation-failed 'The balancer refuses'
  exits 1 ctl run retry
  exits 1 ctl run override before-node.d/2
  ctl run override after-node.d/2
  expect_equal "the events" "$(take_events 1)" 'before1 before2 before2 restart after1 after2'
  expect_nothing_owed

  note "cancel"
  on 1 'rm /run/fail-after2'
  exits 1 restart_node
  cancel_failed_run
  expect_equal "the events" "$(take_events 1)" 'before1 before2 after1 after2'
  expect_nothing_owed

  note "a node action"
  exits 1 ctl node reboot host-1 --yes
  expect_equal "the events" "$(take_events 1)" 'before1 before2'
  status_json | grep -o 'after-node hooks have not run'
  on 1 'rm /run/fail-before2'
  ctl node reboot host-1 --yes
  expect_equal "the events" "$(take_events 1)" 'before1 before2 reboot after1 after2'
  expect_equal "the environment" "$(on 1 'cat /var/log/hook')" "it's \$HOME reboot 0 active"
  on 1 'test ! -e /var/lib/quorate/after-node-due'

  note "a broken link"
  on 3 "rm -r $hooks/after-node.d/*; ln -s /opt/removed $hooks/after-node.d/1"
  exits 1 ctl node restart host-3 --yes
  expect_output 'after-node.d/1 is a broken link'
  exits 1 ctl node reboot host-3 --yes
  expect_equal "the events" "$(take_events 3)" ''

  note "hooks that others can change"
  for script in "chown admin $hooks/after-node.d/2" "chown -R root $hooks; chmod 1777 $hooks/before-node.d"; do
    on 1 "$script"
    exits 1 restart_node
    expect_output 'writable only by root'
    exits 1 ctl node reboot host-1 --yes
  done
  restart_node --override hooks
  expect_equal "the events" "$(take_events 1)" restart
}

balancer_state() { on 3 'echo show stat | socat - tcp:127.0.0.1:9999' | awk -F , '$2 == "host-1" { print $18 }'; }
silenced() { on 3 'curl -fsS 127.0.0.1:9093/api/v2/silences' | jq -r '.[] | "\(.matchers[0].value) \(.status.state)"'; }

case_recipes() {
  start_lab 3 etcd
  lab install 1 socat
  lab install 3 prometheus-alertmanager socat
  on 3 'printf "global\n stats socket ipv4@*:9999 level admin\nlisten app\n bind :81\n server host-1 10.78.0.11:2379\n" >/etc/haproxy/haproxy.cfg
    echo ARGS=--cluster.listen-address= >/etc/default/prometheus-alertmanager
    systemctl restart haproxy prometheus-alertmanager'
  awk '/^```sh/ { file = n++ ? "10-silence" : "20-pool=app"; next } /^```/ { file = "" }
    file { sub(/[a-z]+\.example\.org/, "10.78.0.13"); print >file }' "$source_dir/docs/guide/hooks.md"
  add_hook 10-silence
  add_hook 20-pool=app
  trace restart systemctl 'restart*etcd'
  connect etcd
  hold restart
  with_stabilisation ctl_start node restart host-1 --yes
  await_event restart
  expect_equal "during the restart" "$(balancer_state), $(silenced)" 'MAINT, host-1(:.*)? active'
  ctl_kill
  release restart
  ctl run resume
  expect_equal "afterwards" "$(balancer_state), $(silenced)" 'no check, host-1(:.*)? expired'
}

run_case "$@"
