#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The checks before a node is stopped, and the comparison afterwards.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

blocking() { { ctl_json preflight || true; } | jq -r '[.checks[] | select(.blocks) | "\(.node):\(.id)"] | unique | join(" ")'; }
boot_of() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }

# A definition with no checks of its own.
connect_web() { # hosts
  start_lab "$1"
  on_each "$hosts" 'systemctl -q enable --now nginx'
  mkdir -p "$home/systems/web"
  cat >"$home/systems/web/system.yaml" <<'YAML'
format: 2
id: web
title: Web
ssh: {sudo: true}
service: nginx
package: {kind: deb}
poll:
  answers:
    page: {run: 'curl -sS -m 3 -o /dev/null http://127.0.0.1/'}
  jq: '{ready: .page.ok, version: "1.0"}'
rules: [{at-least: 1}]
actions:
  prepare: {run: 'logger maintenance'}
YAML
  connect web --accept-system
}

case_refusals() {
  connect_web 2
  trace restart systemctl 'restart*nginx'
  ctl cluster read-only on
  ctl preflight
  expect_output '^No blocking problems'
  expect_output '^Not verified: The configuration'
  expect_equal "files left on the host" "$(on 1 'find /run /var/lib /var/tmp /dev/shm -maxdepth 1 -name "quorate*"')" ''
  ctl cluster read-only off
  plan web-restart

  on 1 'systemctl -q disable nginx; mount -t tmpfs tmpfs /srv'
  on 2 'systemctl -q mask nginx; mv /usr/bin/logger /opt'
  expect_equal "the failed checks" "$(blocking)" 'host-1:mounts host-1:starts-at-boot host-2:starts-at-boot host-2:tools host-2:unit'
  exits 1 ctl preflight --procedure web-restart
  refused checks-failed node reboot host-1 --yes
  expect_output 'would not start at boot: nginx.service'
  refused checks-failed upgrade --plan plan.yaml --yes --override tools
  expect_output 'host-2: nginx.service is masked'
  refused not-overridable upgrade --plan plan.yaml --yes --override quorum-margin
  expect_equal "restarts" "$(events restart)" ''

  # Nothing here can test nginx's configuration, so the restart fails. It says why.
  on 2 'systemctl -q unmask nginx; mv /opt/logger /usr/bin'
  on_each "$hosts" 'echo "no_such_directive;" >>/etc/nginx/nginx.conf'
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop '.*' 'unknown directive'
}

case_reboot() {
  local before
  connect_web 2
  ctl node reboot host-1 --yes
  await_healthy
  on 2 'printf "[Service]\nExecStart=python3 -m http.server 6432\n[Install]\nWantedBy=multi-user.target\n" >/etc/systemd/system/pool.service
    systemctl start pool'
  await "the port" on 2 'ss -ltn | grep :6432'
  before=$(boot_of 2)
  refused checks-failed node reboot host-2 --yes
  expect_equal "the boot" "$(boot_of 2)" "$before"
  refused not-whole node reboot host-2 --yes --override starts-at-boot
  expect_output 'pool.service is no longer running.*tcp/6432'
  grep -rqa --exclude='*.log' 'overriding the check starts-at-boot' "$home" || fail "the activity does not record the override"
}

case_unpatched_host() {
  connect_web 2
  trace reboot systemctl reboot
  lab repository "$(update_of supervisor 99)"
  plan web-patch-os
  on_each "$hosts" 'echo "deb [trusted=yes] http://127.0.0.1:8081/ ./" >/etc/apt/sources.list; echo "Acquire::Retries 0;" >/etc/apt/apt.conf.d/retries'
  refused updates-unknown plan --procedure web-patch-os
  exits 1 ctl upgrade --plan plan.yaml --yes
  expect_stop '.*' 'index could not be refreshed'
  expect_equal "reboots" "$(events reboot)" ''
}

run_case "$@"
