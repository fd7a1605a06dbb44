# SPDX-License-Identifier: GPL-3.0-or-later
# Any systemd service with a health command (docs/systems/service.md)
format: 2
id: service
title: Any systemd service
ssh: {sudo: true}
service: any
package: {kind: [deb, rpm]}
components:
  service: {}

settings:
  - {id: unit, required: true}
  - {id: health, label: Health command, title: Command that succeeds only while the node is healthy, required: true, needs-review: true}
  - {id: min-up, label: Must stay up, title: Number of nodes that must stay up, required: true}
  # Some listen on a port only while they lead, as ZooKeeper does.
  - {id: compare-own-ports, label: Compare ports, title: Whether the service must reopen all its ports (true or false), default: "false"}

discover:
  answers:
    unit: {run: unit_facts, as: pairs}
  jq: |
    .unit.pairs
    | {found: (.program != null),
       settings: {program, "installed-by", packages},
       refuses: ({install: .["cannot-install"]} | with_entries(select(.value)))}

poll:
  answers:
    version: {run: 'installed_version; next_answer $? health; run_health'}
    health: {from: version}
  jq: |
    (.health | [.text, .error | splits("\n") | select(test("\\S"))] | last // "no output") as $said
    | {ready: .health.ok, version: (.version.text | scan("\\S+") // null)}
      + (if .health.ok then {}
         elif .health.status | IN(126, 127) then {unknown: "The health command cannot run (\($said)). Correct the setting health."}
         elif .health.status == 124 then {reason: "The health command timed out."}
         else {reason: "The health command failed: \($said)"} end)

rules:
  - at-least: $min_up

procedures:
  upgrade: {title: Upgrade the service from a package file}
  repository-upgrade: {title: Upgrade the service from a repository}
  rollback: {title: Roll back the service}
  rollback-offline: {title: Roll back the service with all nodes stopped}
  restart: {title: "Restart the service, one node at a time"}
  patch-os: {title: Patch the operating system of the hosts and reboot}
  start: {title: Start the stopped nodes}
