# SPDX-License-Identifier: GPL-3.0-or-later
# The appliance form of Management and Security Server 14: online updates and an upgrade package, one node at a time.
format: 1
id: mss-appliance
title: MSS appliance, one node at a time (practice)
former-sha256: 3dc3bf877dc2474acf5a8c21709e67b298fca5ed47320ea7da79400a6e4f26a2
system: mss
source:
  document: Management and Security Server 14, Deployment Guide
  section: 6.2.3 Manage appliance software updates
versions:
  - from: ">=14.0.0 <15.0.0"
    to: ">=14.0.0 <15.0.0"
users:
  cut-off: true
  impact: Users cannot work with the cluster from the first node to the end of the update; plan a maintenance window.
needs-package: true
wants-backup: false
stabilisation: 2 min # peers.md section 8: etcd voters
undo: >-
  Until the first node has installed the package nothing needs to be undone. After that the only way back is the
  snapshot of each machine taken before; a node is never set back to an older version on its own.

obligations:
  - id: ssh-started
    title: SSH is running on a node

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is ready
    cure: Bring the node back first; the update may only begin, and go on, with every node ready.
  - id: quorum-margin
    severity: error
    title: One node may leave
    cure: Bring back the nodes that are missing, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: Look at the network between the nodes; wait until each names the same members and the same leader.
  - id: no-foreign-work
    severity: error
    title: Nothing else is at work on the cluster
    cure: Wait until the other work has ended; switch off automatic updates.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Read the node's own message and put it right before going on.
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: Remove the older files (Products & services); left in place they can cut users off after the upgrade.
    before-each-node: false
  - id: verification-passed
    severity: error
    title: What was installed last was verified
    cure: Repair the node or set it back to its snapshot; do not install over it.
  - id: versions-supported
    severity: error
    title: The step between the versions is supported
    cure: Upgrade to a version in between first.
  - id: package-staged-everywhere
    severity: error
    title: The package lies on every node, verified
    cure: Stage the package again; it must have the same SHA-256 on every node.
  - id: disk-free
    severity: error
    title: Enough disk space for the installation
    cure: Free space on the node, for example by removing old packages and logs.
    parameters:
      bytes-min: 1000000000 # our own choice; the document names none
      package-copies: 2     # peers.md section 8: twice the package
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the update.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: Expected when an update is taken up again; otherwise find out why.
  - id: snapshot-taken
    severity: warning
    title: Snapshots of the machines were taken
    cure: Take a snapshot of every machine; it is the only way back.
    before-each-node: false

steps:
  - each:
      order: leader-last
      parallel: 1
      steps:
        - do: checks
          title: Check the cluster again
          expected: 10 s
          limit: 2 min
        - do: look-for-updates
          title: Look for online updates
          expected: 30 s
          limit: 5 min
        - do: gate
          title: May the node leave?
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
          title: Look again right before the restart
          when: reboot-needed
          expected: 5 s
          limit: 2 min
        - do: reboot
          title: Restart the node
          when: reboot-needed
          expected: 5 min
          warn-after: 10 min # peers.md section 8
          limit: 15 min      # the document: up to 15 minutes
        - do: resume
          title: Let the node work again
          expected: 10 s
          limit: 5 min
        - do: wait-back
          title: Wait until the node is back
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
        # Updates can appear after updates: look again until nothing is left, at most three times.
        - repeat:
            times-max: 3
            steps:
              - do: look-for-updates
                title: Look for online updates again
                expected: 30 s
                limit: 5 min
              - do: gate
                title: May the node leave again?
                when: updates-available
                limit: 2 min
              - do: install-updates
                title: Install the new updates
                when: updates-available
                warn-after: 30 min
                limit: 60 min
              - do: gate
                title: Look again right before the restart
                when: reboot-needed
                limit: 2 min
              - do: reboot
                title: Restart the node
                when: reboot-needed
                warn-after: 10 min
                limit: 15 min
              - do: wait-back
                title: Wait until the node is back
                when: restarted-since-gate
                warn-after: 10 min
                limit: 15 min
        - do: wait-back
          title: Be sure of the node before the next one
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
          title: Wait until all nodes are ready
          expected: 5 min
          warn-after: 10 min
          limit: 15 min # the document: up to 15 minutes
        - do: stop-service
          service: ssh
          title: Stop SSH again
          expected: 10 s
          limit: 5 min
          closes: ssh-started
