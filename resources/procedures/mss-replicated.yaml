# SPDX-License-Identifier: GPL-3.0-or-later
# Management and Security Server before 14: servers that stand alone, or are tied by replication.
format: 1
id: mss-replicated
title: MSS before 14, one server at a time (practice)
former-sha256: 1b123f3c1739abe36481cd9184a847faf9a5fe2145e6f7b15474872d3b550479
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
    Users of a server cannot work with it while it is upgraded. From the first server to the last, what is changed on one
    of them does not reach the others.
needs-package: true
wants-backup: false
stabilisation: 2 min # peers.md section 8
undo: >-
  Until the first server has installed the package, putting the replication together again undoes everything. After that
  the only way back is the snapshot of each machine taken before.

obligations:
  - id: replication-apart
    title: The replication is taken apart

checks:
  - id: all-nodes-ready
    severity: error
    title: Every server is ready
    cure: Bring the server back first; the upgrade may only begin, and go on, with every server ready.
  - id: quorum-margin
    severity: error
    title: One server may leave
    cure: Bring back the servers that are missing, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The servers agree on who belongs together
    cure: Look at the network between the servers.
  - id: no-foreign-work
    severity: error
    title: Nothing else is at work on the servers
    cure: Wait until the other work has ended.
  - id: node-conditions
    severity: error
    title: No server reports an error
    cure: Read the server's own message and put it right before going on.
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: Remove the older files (Products & services); left in place they can cut users off after the upgrade.
    before-each-node: false
  - id: verification-passed
    severity: error
    title: What was installed last was verified
    cure: Repair the server or set it back to its snapshot; do not install over it.
  - id: versions-supported
    severity: error
    title: The step between the versions is supported
    cure: Upgrade to a version in between first.
  - id: package-staged-everywhere
    severity: error
    title: The package lies on every server, verified
    cure: Stage the package again; it must have the same SHA-256 on every server.
  - id: disk-free
    severity: error
    title: Enough disk space for the installation
    cure: Free space on the server, for example by removing old packages and logs.
    parameters:
      bytes-min: 1000000000 # our own choice; the document names none
      package-copies: 2     # peers.md section 8: twice the package
  - id: mixed-versions
    severity: warning
    title: All servers run the same version
    cure: Expected when an upgrade is taken up again; otherwise find out why.
  - id: snapshot-taken
    severity: warning
    title: Snapshots of the machines were taken
    cure: Take a snapshot of every machine; it is the only way back.
    before-each-node: false

steps:
  - once:
      steps:
        - do: split-replication
          title: Take the replication apart, the replicas first
          expected: 10 s
          limit: 5 min
          opens: replication-apart
  - each:
      order: leader-last
      parallel: 1
      steps:
        - do: checks
          title: Check the servers again
          expected: 10 s
          limit: 2 min
        - do: gate
          title: May the server leave?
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
          title: Look again right before the restart
          when: reboot-needed
          expected: 5 s
          limit: 2 min
        - do: reboot
          title: Restart the server
          when: reboot-needed
          expected: 5 min
          warn-after: 10 min # peers.md section 8
          limit: 15 min
        - do: resume
          title: Let the server work again
          expected: 10 s
          limit: 5 min
        - do: wait-back
          title: Wait until the server is back
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
  - once:
      steps:
        - do: wait-all-ready
          title: Wait until all servers are ready
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
        - do: restore-replication
          title: Put the replication together again, the primary first
          expected: 10 s
          limit: 5 min
          closes: replication-apart
