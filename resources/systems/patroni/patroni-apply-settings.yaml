# SPDX-License-Identifier: GPL-3.0-or-later
# A higher limit such as max_connections must reach the replicas before the primary, and a lower one after it. Two rounds cover both.
format: 1
id: patroni-apply-settings
title: Apply pending PostgreSQL settings
system: patroni
source: {document: Patroni documentation, section: "Patroni configuration, PostgreSQL parameters that touch shared memory"}
needs-package: false
users:
  cut-off: true
  impact: >-
    The primary restarts without a switchover, so writes fail until it is back. Clients of a replica are disconnected while it
    restarts, which it may do twice.
undo: Change the settings back, and run this procedure again.
stabilisation: $stabilisation
parameters:
  - {id: stabilisation, type: duration, title: How long a node must stay healthy before the next one starts (at least 10 s), default: 1 min}
steps:
  - each:
      kinds: [member, database, delayed, delayed-database]
      steps:
        - {do: checks, title: Check the cluster, expected: 2 s, limit: 2 min}
        - {do: gate, title: Check that the node can go offline, expected: 2 s, limit: 2 min}
        - {do: run, action: restart-pending, title: Restart PostgreSQL if a setting is pending, expected: 5 s, limit: 15 min}
        - {do: wait-back, title: Wait until the node is healthy, expected: 1 min, limit: 10 min}
  - each:
      role: replica in sync
      optional: true
      steps:
        - {do: gate, title: Check that the node can go offline, expected: 2 s, limit: 2 min}
        - {do: run, action: restart-pending, title: Restart PostgreSQL if a setting is pending, expected: 5 s, limit: 15 min}
        - {do: wait-back, title: Wait until the node is healthy, expected: 1 min, limit: 10 min}
  - on-nodes:
      steps:
        - {do: run, action: settings-applied, title: Check that the settings took effect, expected: 2 s, limit: 2 min}
  - once:
      steps:
        - {do: checks, title: Run the final cluster check, expected: 2 s, limit: 2 min}
