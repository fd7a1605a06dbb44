# SPDX-License-Identifier: GPL-3.0-or-later
# CipherTrust Manager 2.11, cluster kept and serving: online, in place, one minor version at a time.
format: 1
id: cm-online
title: CipherTrust Manager, online in place (practice)
former-sha256: 18838abec3dcdcf5af60bf5c9f7369f29cddf7fed36edd54f062fc013e17867d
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
    The cluster serves throughout. The first node locks the shared database for under 30 s, when any node may answer
    with errors; clients of the node being upgraded must do without it for 10 minutes or more.
needs-package: true
wants-backup: true
stabilisation: 2 min # peers.md section 8: etcd voters
undo: >-
  Until the first node has installed the package nothing needs to be undone. After that there is no way back for a
  cluster but to build it anew on the old version and restore the backup taken by this run; a backup of the new version
  can never be restored on the old one.

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is up and operating normally
    cure: Put it right first; remove obsolete members before anything else.
  - id: quorum-margin
    severity: error
    title: One node may leave
    cure: Bring back the nodes that are missing, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: Remove obsolete members and re-join those that are not active.
  - id: no-foreign-work
    severity: error
    title: Nothing else is at work on the cluster
    cure: Wait until the other work has ended.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Read the node's own message and put it right before going on.
  - id: verification-passed
    severity: error
    title: What was installed last was verified
    cure: Do not install over it; ask the vendor.
  - id: versions-supported
    severity: error
    title: One minor version at a time, by a tested path
    cure: Upgrade the whole cluster to the minor version in between first.
  - id: package-staged-everywhere
    severity: error
    title: The package lies on every node, verified
    cure: Stage the package again; it must have the same SHA-256 on every node.
  - id: disk-free
    severity: error
    title: 12 GB are free beside the package
    cure: Free space on the node, for example by removing old packages, backups and logs.
    parameters:
      bytes-min: 12000000000 # the document: 12 GB, not counting the package
  - id: backup-recent
    severity: error
    title: Backup and backup key are downloaded
    cure: Take the backup again; without its key it cannot be read.
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the upgrade.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: Expected when an upgrade is taken up again; finish it soon, mixed versions misbehave.

steps:
  - once:
      steps:
        - do: take-backup
          title: Take and download a backup and its key
          expected: 2 min
          warn-after: 10 min
          limit: 30 min
  - each:
      order: leader-last
      parallel: 1
      steps:
        - do: checks
          title: Check the cluster again
          expected: 10 s
          limit: 2 min
        - do: gate
          title: May the node leave?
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
          title: Look again right before the restart
          when: reboot-needed
          expected: 5 s
          limit: 2 min
        - do: reboot
          title: Restart the node
          when: reboot-needed
          expected: 5 min
          warn-after: 10 min # the document: out for 10 minutes or more
          limit: 15 min      # peers.md section 8
        - do: wait-back
          title: Wait until the node operates normally
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
  - once:
      steps:
        - do: wait-all-ready
          title: Wait until all nodes are ready
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
