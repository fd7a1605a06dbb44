# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-switchover
title: Switch over to another primary
system: patroni
source: {document: Patroni documentation, section: "Patroni REST API, Switchover and failover endpoints"}
needs-package: false
users:
  cut-off: false
  impact: The clients of the primary are disconnected, and writes fail for a few seconds.
undo: To go back, make the former primary the primary again.
stabilisation: $stabilisation
parameters:
  - {id: to, type: text, title: New primary (empty for any suitable node), default: ""}
  - {id: stabilisation, type: duration, title: How long the nodes must stay healthy afterwards (at least 10 s), default: 10 s}
values:
  - {id: chosen, title: The member that takes over}
checks: [all-nodes-ready, no-disagreements, no-foreign-work, node-conditions]
steps:
  - on-nodes:
      nodes: $to
      optional: true
      steps:
        - {do: run, action: name-member, capture: chosen, title: Identify the new primary, expected: 1 s, limit: 1 min}
  - on-nodes:
      nodes: leader
      steps:
        - {do: run, action: switchover, only-without: to, title: Switch over, expected: 5 s, limit: 10 min}
        - {do: run, action: switchover-to, only-with: to, title: Switch over, expected: 5 s, limit: 10 min}
  - once:
      steps:
        - {do: wait-all-ready, title: Wait until all nodes are healthy, expected: 10 s, limit: 10 min}
  - on-nodes:
      nodes: $to
      optional: true
      steps:
        - {do: run, action: leads, title: Check that it is the primary, expected: 1 s, limit: 1 min}
