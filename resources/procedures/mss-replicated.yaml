# SPDX-License-Identifier: GPL-3.0-or-later
# Management and Security Server before 14: servers that stand alone, or are tied by replication.
format: 1
id: mss-replicated
title: MSS before 14, one server at a time (practice)
system: mss
source:
  document: Enabling and Configuring Replication, technical note 7021590
  section: Upgrading Replication Servers
versions:
  - from: ">=12.0.0 <14.0.0"
    to: ">=12.0.0 <14.0.0"
users:
  cut-off: true
  impact: >-
    Users cannot work with a server while it is being upgraded. Until all servers are upgraded, changes on one server are
    not replicated to the others.
needs-package: true
wants-backup: false
stabilisation: 2 min
undo: >-
  Until the first server has installed the package, restoring replication reverts everything. After that, the only way
  to roll back is to restore the snapshot of every server.

obligations:
  - id: replication-apart
    title: Replication is disabled

checks:
  - id: all-nodes-ready
    severity: error
    title: Every server is ready
    cure: Return the server to service. The upgrade can start or continue only when every server is ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one server going offline
    cure: Return the missing servers to service, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The servers agree on the members
    cure: Check the network between the servers.
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: Wait for the other operation to finish.
  - id: node-conditions
    severity: error
    title: No server reports an error
    cure: Correct the error that the server reports.
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: Remove the older files on the Products tab, or users may be disconnected after the upgrade.
    before-each-node: false
  - id: verification-passed
    severity: error
    title: The last installation passed verification
    cure: Repair the server or restore its snapshot. Do not install over it.
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: Upgrade to an intermediate version first.
  - id: package-staged-everywhere
    severity: error
    title: The package is staged and verified on every server
    cure: Stage the package. Its SHA-256 must be the same on every server.
  - id: disk-free
    severity: error
    title: There is enough disk space for the installation
    cure: Free up disk space on the server, for example by removing old packages and logs.
    parameters:
      bytes-min: 1000000000 # our own choice; the document names none
      package-copies: 2     # twice the package
  - id: mixed-versions
    severity: warning
    title: All servers run the same version
    cure: This is expected if you are continuing an upgrade. Otherwise, find out why the versions differ.
  - id: snapshot-taken
    severity: warning
    title: Every node has a snapshot
    cure: Take a snapshot of every node. Snapshots are the only way to roll back.
    before-each-node: false

steps:
  - once:
      steps:
        - do: split-replication
          title: Disable replication (replicas first)
          expected: 10 s
          limit: 5 min
          opens: replication-apart
  - each:
      order: leader-last
      parallel: 1
      steps:
        - do: checks
          title: Check the servers
          expected: 10 s
          limit: 2 min
        - do: gate
          title: Quorum check
          expected: 5 s
          limit: 2 min
        - do: drain
          title: Drain the server
          expected: 1 min
          limit: 10 min
        - do: install-package
          title: Install the package
          when: not-on-target
          expected: 8 min
          warn-after: 30 min
          limit: 60 min
          point-of-no-return: true
        - do: gate
          title: Quorum check before the restart
          when: reboot-needed
          expected: 5 s
          limit: 2 min
        - do: reboot
          title: Restart the server
          when: reboot-needed
          expected: 5 min
          warn-after: 10 min
          limit: 15 min
        - do: resume
          title: Return the server to service
          expected: 10 s
          limit: 5 min
        - do: wait-back
          title: Wait for the server to be ready
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
  - once:
      steps:
        - do: wait-all-ready
          title: Wait for all servers to be ready
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
        - do: restore-replication
          title: Restore replication (primary first)
          expected: 10 s
          limit: 5 min
          closes: replication-apart
