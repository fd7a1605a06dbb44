# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-upgrade
title: Upgrade Patroni
system: patroni
source:
  document: Patroni documentation
  section: Patroni REST API, Switchover and failover endpoints
versions:
  - {from: ">=3.0.0 <4.0.0", to: ">=3.0.0 <5.0.0"}
  - {from: ">=4.0.0 <5.0.0", to: ">=4.0.0 <5.0.0"}
users:
  cut-off: false
  impact: >-
    Clients of a replica are disconnected while it restarts. The switchover disconnects the clients of the primary, and
    writes fail for a few seconds.
stabilisation: $stabilisation
undo: >-
  PostgreSQL's version and data do not change. To go back, install the old packages on the replicas, switch over, and
  install them on the former primary.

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
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: Choose a package that the procedure supports for the running version.
  - id: package-staged-everywhere
    severity: error
    title: The package is staged on every node
    cure: Stage the package on every node.
  - id: disk-free
    severity: error
    title: Every node has 200 MB of free disk space
    cure: Free some disk space on the node.
    parameters: {bytes-min: 200000000}
  - id: odd-voters
    severity: warning
    title: The number of etcd members is odd
    cure: Add or remove a member afterwards.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: This is expected when you continue an interrupted upgrade.
    before-each-node: false

steps:
  - each:
      steps:
        - do: checks
          title: Check the cluster
          expected: 2 s
          limit: 2 min
        - do: gate
          title: Check that the node can go offline
          expected: 2 s
          limit: 2 min
        - do: run
          action: switchover
          title: Switch over to a replica that is in sync
          when: leader
          expected: 15 s
          limit: 10 min
        - do: run
          action: install
          title: Install the packages and restart Patroni
          when: not-on-target
          expected: 10 s
          limit: 15 min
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
