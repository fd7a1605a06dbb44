# SPDX-License-Identifier: GPL-3.0-or-later
# CipherTrust Manager 2.11, cluster kept and serving: online, in place, one minor version at a time.
format: 1
id: cm-online
title: CipherTrust Manager, online in place (practice)
system: cm
source:
  document: CipherTrust Manager Administration, 2.11
  section: Online In-place Cluster Upgrade
versions:
  - { from: ">=2.8.0 <2.9.0", to: ">=2.8.0 <2.10.0", one-minor-at-a-time: true }
  - { from: ">=2.9.0 <2.10.0", to: ">=2.9.0 <2.11.0", one-minor-at-a-time: true }
  - { from: ">=2.10.0 <2.11.0", to: ">=2.10.0 <2.12.0", one-minor-at-a-time: true }
  - { from: ">=2.11.0 <2.12.0", to: ">=2.11.0 <2.12.0", one-minor-at-a-time: true }
users:
  cut-off: false
  impact: >-
    The cluster stays available. The first node locks the shared database for less than 30 s, and any node may return
    errors during that time. Each node is unavailable to its clients for 10 minutes or more.
needs-package: true
wants-backup: true
stabilisation: 2 min
undo: >-
  No rollback is needed until the first node has installed the package. After that, the only way to roll back is to
  rebuild the cluster on the old version and restore the backup from this run. A backup of the new version cannot be
  restored on the old one.

checks:
  - id: all-nodes-ready
    severity: error
    title: All nodes are operating normally
    cure: Remove any obsolete members, then repair the nodes that are not ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one node going offline
    cure: Return the missing nodes to service, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: Remove obsolete members, and rejoin inactive ones.
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: Wait for the other operation to finish.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: verification-passed
    severity: error
    title: The last installation passed verification
    cure: Do not install over it. Contact the vendor.
  - id: versions-supported
    severity: error
    title: The upgrade path is tested (one minor version at a time)
    cure: Upgrade the whole cluster to the intermediate minor version first.
  - id: package-staged-everywhere
    severity: error
    title: The package is staged and verified on every node
    cure: Stage the package. Its SHA-256 must be the same on every node.
  - id: disk-free
    severity: error
    title: 12 GB of disk space is free in addition to the package
    cure: Free up disk space on the node, for example by removing old packages, backups and logs.
    parameters:
      bytes-min: 12000000000 # the document: 12 GB, not counting the package
  - id: backup-recent
    severity: error
    title: The backup and its key are downloaded
    cure: Create the backup again. It cannot be restored without its key.
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the upgrade.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: This is expected if you are continuing an upgrade. Finish it soon, because mixed versions can cause errors.

steps:
  - once:
      steps:
        - do: take-backup
          title: Create and download a backup and its key
          expected: 2 min
          warn-after: 10 min
          limit: 30 min
  - each:
      order: leader-last
      parallel: 1
      steps:
        - do: checks
          title: Check the cluster
          expected: 10 s
          limit: 2 min
        - do: gate
          title: Quorum check
          expected: 5 s
          limit: 2 min
        - do: install-package
          title: Install the package
          when: not-on-target
          expected: 8 min
          warn-after: 20 min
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
          warn-after: 10 min # the document: out for 10 minutes or more
          limit: 15 min
        - do: wait-back
          title: Wait for the node to be ready
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
  - once:
      steps:
        - do: wait-all-ready
          title: Wait for all nodes to be ready
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
