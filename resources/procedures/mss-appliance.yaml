# SPDX-License-Identifier: GPL-3.0-or-later
# The appliance form of Management and Security Server 14: online updates and an upgrade package, one node at a time.
format: 1
id: mss-appliance
title: MSS appliance, one node at a time (practice)
system: mss
source:
  document: Management and Security Server 14, Deployment Guide
  section: 6.2.3 Manage appliance software updates
versions:
  - from: ">=14.0.0 <15.0.0"
    to: ">=14.0.0 <15.0.0"
users:
  cut-off: true
  impact: Users cannot work with the cluster at any time during the upgrade. Schedule a maintenance window.
needs-package: true
wants-backup: false
stabilisation: 2 min
undo: >-
  No rollback is needed until the first node has installed the package. After that, the only way to roll back is to
  restore the snapshot of every node. Never roll back a single node to an older version.

obligations:
  - id: ssh-started
    title: SSH is running on a node

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is ready
    cure: Return the node to service. The upgrade can start or continue only when every node is ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one node going offline
    cure: Return the missing nodes to service, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: Check the network between the nodes, and wait until they all report the same members and leader.
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: Wait for the other operation to finish, and disable automatic updates.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: Remove the older files on the Products tab, or users may be disconnected after the upgrade.
    before-each-node: false
  - id: verification-passed
    severity: error
    title: The last installation passed verification
    cure: Repair the node or restore its snapshot. Do not install over it.
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: Upgrade to an intermediate version first.
  - id: package-staged-everywhere
    severity: error
    title: The package is staged and verified on every node
    cure: Stage the package. Its SHA-256 must be the same on every node.
  - id: disk-free
    severity: error
    title: There is enough disk space for the installation
    cure: Free up disk space on the node, for example by removing old packages and logs.
    parameters:
      bytes-min: 1000000000 # our own choice; the document names none
      package-copies: 2     # twice the package
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the upgrade.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: This is expected if you are continuing an upgrade. Otherwise, find out why the versions differ.
  - id: snapshot-taken
    severity: warning
    title: Every node has a snapshot
    cure: Take a snapshot of every node. Snapshots are the only way to roll back.
    before-each-node: false

steps:
  - each:
      order: leader-last
      parallel: 1
      steps:
        - do: checks
          title: Check the cluster
          expected: 10 s
          limit: 2 min
        - do: look-for-updates
          title: Check for online updates
          expected: 30 s
          limit: 5 min
        - do: gate
          title: Quorum check
          expected: 5 s
          limit: 2 min
        - do: drain
          title: Drain the node
          expected: 1 min
          limit: 10 min
        - do: install-updates
          title: Install the online updates
          when: updates-available
          expected: 5 min
          warn-after: 30 min
          limit: 60 min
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
          title: Restart the node
          when: reboot-needed
          expected: 5 min
          warn-after: 10 min
          limit: 15 min      # the document: up to 15 minutes
        - do: resume
          title: Return the node to service
          expected: 10 s
          limit: 5 min
        - do: wait-back
          title: Wait for the node to be ready
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
        # Updates can appear after updates: check again until none are left, at most three times.
        - repeat:
            times-max: 3
            steps:
              - do: look-for-updates
                title: Check for further online updates
                expected: 30 s
                limit: 5 min
              - do: gate
                title: Quorum check before further updates
                when: updates-available
                limit: 2 min
              - do: install-updates
                title: Install the new updates
                when: updates-available
                warn-after: 30 min
                limit: 60 min
              - do: gate
                title: Quorum check before the restart
                when: reboot-needed
                limit: 2 min
              - do: reboot
                title: Restart the node
                when: reboot-needed
                warn-after: 10 min
                limit: 15 min
              - do: wait-back
                title: Wait for the node to be ready
                when: restarted-since-gate
                warn-after: 10 min
                limit: 15 min
        - do: wait-back
          title: Verify that the node is stable
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
  - on-one:
      steps:
        - do: start-service
          service: ssh
          title: Start SSH on one node
          expected: 10 s
          limit: 5 min
          opens: ssh-started
        - do: scale-cluster
          title: Scale the cluster
          expected: 5 min
          warn-after: 10 min
          limit: 15 min
        - do: wait-all-ready
          title: Wait for all nodes to be ready
          expected: 5 min
          warn-after: 10 min
          limit: 15 min # the document: up to 15 minutes
        - do: stop-service
          service: ssh
          title: Stop SSH
          expected: 10 s
          limit: 5 min
          closes: ssh-started
