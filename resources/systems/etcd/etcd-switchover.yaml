# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: etcd-switchover
title: Move the leadership of etcd
system: etcd
source: {document: etcd documentation, section: etcdctl move-leader}
needs-package: false
users:
  cut-off: false
  impact: Writes pause briefly when the leader changes. No member restarts.
undo: To go back, make the former leader the leader again.
stabilisation: $stabilisation
parameters:
  - {id: to, type: text, title: New leader (empty for any suitable node), default: ""}
  - {id: stabilisation, type: duration, title: How long the nodes must stay healthy afterwards (at least 10 s), default: 10 s}
values:
  - {id: chosen, title: The member that takes over}
checks: [all-nodes-ready, no-disagreements, no-foreign-work, node-conditions]
steps:
  - on-nodes:
      nodes: $to
      optional: true
      steps:
        - {do: run, action: name-member, capture: chosen, title: Identify the new leader, expected: 1 s, limit: 1 min}
  - on-nodes:
      nodes: leader
      steps:
        - {do: run, action: move-leader, only-without: to, title: Move the leadership, expected: 5 s, limit: 10 min}
        - {do: run, action: move-leader-to, only-with: to, title: Move the leadership, expected: 5 s, limit: 10 min}
  - once:
      steps:
        - {do: wait-all-ready, title: Wait until all nodes are healthy, expected: 10 s, limit: 10 min}
  - on-nodes:
      nodes: $to
      optional: true
      steps:
        - {do: run, action: leads, title: Check that it is the leader, expected: 1 s, limit: 1 min}
