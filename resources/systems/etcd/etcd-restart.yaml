# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: etcd-restart
title: Restart etcd, one member at a time
system: etcd
source:
  document: etcd documentation
  section: Operations guide
versions:
  - {from: ">=3.4.0 <4.0.0", to: ">=3.4.0 <4.0.0"}
users:
  cut-off: false
  impact: >-
    The cluster serves throughout. Clients of the member that restarts have to reconnect, and writes pause briefly when
    the leader changes.
needs-package: false
stabilisation: $stabilisation
undo: >-
  A restart changes nothing that has to be undone.

parameters:
  - id: stabilisation
    type: duration
    title: How long a node must stay healthy before the next one starts (at least 10 s)
    default: 1 min

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is ready
    cure: Repair the nodes that are not ready before you continue.
  - id: quorum-margin
    severity: error
    title: The cluster stays available without one node
    cure: Restore the unavailable nodes, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on the state of the cluster
    cure: Check the network between the nodes, and that you listed every member once.
  - id: no-foreign-work
    severity: error
    title: No other maintenance is in progress
    cure: Wait until the other maintenance has finished.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: odd-voters
    severity: warning
    title: The number of etcd members is odd
    cure: Add or remove a member afterwards.
    before-each-node: false

steps:
  - each:
      steps:
        - do: run
          action: same-version-on-disk
          title: Check that a restart will not change the version
          expected: 2 s
          limit: 2 min
        - do: checks
          title: Check the cluster
          expected: 2 s
          limit: 2 min
        - do: gate
          title: Check that the node can go offline
          expected: 2 s
          limit: 2 min
        - do: run
          action: move-leader
          title: Move the leadership to another member
          when: leader
          expected: 2 s
          limit: 3 min
        - do: run
          action: restart
          title: Restart etcd
          expected: 5 s
          limit: 10 min
        - do: wait-back
          title: Wait until the node is healthy
          expected: 1 min
          limit: 10 min
  - once:
      steps:
        - do: checks
          title: Run the final cluster check
          expected: 2 s
          limit: 2 min
