# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: etcd-upgrade
title: Upgrade etcd from a package file
former-sha256: 8f59b04859eefb74f5514907f0c9e3f1de6022e4cb1b404943ea4f137896ba6a
system: etcd
source:
  document: etcd documentation
  section: Upgrade etcd from 3.4 to 3.5
versions:
  - {from: ">=3.4.0 <3.5.0", to: ">=3.4.0 <3.6.0"}
  - {from: ">=3.5.0 <3.6.0", to: ">=3.5.0 <3.6.0"}
  # Going to 3.6 from an earlier patch release can corrupt the member list.
  - {from: ">=3.5.26 <3.6.0", to: ">=3.6.0 <3.7.0"}
  - {from: ">=3.6.0 <3.7.0", to: ">=3.6.0 <3.7.0"}
users:
  cut-off: false
  impact: >-
    The cluster serves throughout. Clients of the member that restarts have to reconnect, and writes pause briefly when
    the leader changes.
wants-backup: true
stabilisation: $stabilisation
undo: >-
  While at least one member runs the old minor version, you can reinstall the old package on the others. Once the last
  member is upgraded, the cluster version rises, and you can roll back only by restoring the snapshot that this run took.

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
    cure: Upgrade one minor version at a time, and to 3.5.26 or later before 3.6.
  - id: package-staged-everywhere
    severity: error
    title: The package is staged on every node
    cure: Stage the package on every node.
  - id: disk-free
    severity: error
    title: Every node has 200 MB of free disk space
    cure: Free some disk space on the node.
    parameters: {bytes-min: 200000000}
  - id: backup-recent
    severity: error
    title: A snapshot is downloaded before the first change
    cure: Take a new snapshot.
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
  - on-one:
      steps:
        - do: run
          action: take-backup
          title: Take and download a snapshot
          expected: 10 s
          limit: 30 min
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
          action: move-leader
          title: Move the leadership to another member
          when: leader
          expected: 2 s
          limit: 3 min
        - do: run
          action: install
          title: Install the package and restart etcd
          when: not-on-target
          expected: 10 s
          limit: 15 min
        - do: wait-back
          title: Wait until the node is healthy
          expected: 1 min
          limit: 10 min
  - on-one:
      steps:
        - do: run
          action: cluster-version-raised
          title: Check the cluster version
          expected: 2 s
          limit: 3 min
  - once:
      steps:
        - do: checks
          title: Run the final cluster check
          expected: 2 s
          limit: 2 min
