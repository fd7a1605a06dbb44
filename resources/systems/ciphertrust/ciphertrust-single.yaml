# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: ciphertrust-single
title: Upgrade an unclustered CipherTrust Manager
system: ciphertrust
source:
  document: CipherTrust Manager Administration 2.11, System Upgrade/Downgrade
  section: System Upgrade for an Unclustered Appliance
requires:
  nodes-max: 1
  without-fact: clustered
  reason: This method is for a single appliance that is not in a cluster.
method: {keeps-cluster: true, skips-versions: true}
versions:
  - {from: ">=2.8.0 <2.12.0", to: ">=2.11.0 <2.12.0"}
  - {from: ">=2.13.0 <2.17.0", to: ">=2.16.0 <2.17.0"}
  - {from: ">=2.15.0 <2.16.0", to: ">=2.18.0 <2.19.0"}
  - {from: ">=2.16.1 <2.19.0", to: ">=2.18.0 <2.19.0"}
  - {from: ">=2.8.0 <3.0.0", to: ">=2.8.0 <3.0.0", one-minor-at-a-time: true}
users:
  cut-off: true
  impact: Clients cannot use the appliance during the upgrade and the reboot, which can take 10 minutes or more.
wants-backup: true
stabilisation: $stabilisation
undo: >-
  Nothing has to be undone until ks_upgrade.sh starts. After that, going back means a factory reset, an upgrade to the old
  version, and a restore of the backup that this run took. A backup of the new version cannot be restored on the old one.

parameters:
  - id: stabilisation
    type: duration
    title: How long a node must stay healthy before the run continues (at least 10 s)
    default: 2 min

checks:
  - standard
  - id: disk-free
    title: Every node has 12 GB free in addition to the archive
    cure: Delete old archives and backups from the node.
    parameters: {bytes-min: 12000000000}

steps:
  - on-one:
      steps:
        - {do: run, action: take-backup, title: Download a backup and its key, expected: 2 min, limit: 2 h}
        - {do: run, action: enough-space, title: Check the free disk space, when: not-on-target, expected: 1 min, limit: 15 min}
  - outage:
      steps:
        - on-nodes:
            steps:
              - do: run
                action: install
                title: Run ks_upgrade.sh
                when: not-on-target
                expected: 10 min
                warn-after: 30 min
                limit: 2 h
                point-of-no-return: true
              - {do: run, action: reboot, title: Reboot the node, expected: 1 min, limit: 15 min}
        - {do: wait-all-ready, title: Wait until the services have started, expected: 3 min, warn-after: 15 min, limit: 30 min}
