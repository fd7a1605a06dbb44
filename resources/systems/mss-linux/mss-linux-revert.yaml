# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-linux-revert
title: Revert MSS to its snapshots (guided)
system: mss-linux
source:
  document: Management and Security Server Deployment Guide
  section: 6 Upgrading
purpose: rollback
repairs: [not-ready, not-serving, node-error, pressure, space, tools, executable, "step:scale"]
users:
  cut-off: true
  impact: All nodes are powered off together. Everything that has changed since the snapshots is lost.
undo: Once the nodes are reverted, only a snapshot of the newer state can bring it back.
needs-package: false
target: $version
stabilisation: $stabilisation

parameters:
  - {id: version, type: text, title: The version before the upgrade}
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}

checks: [no-foreign-work]

steps:
  - once:
      steps:
        - do: manual
          title: Find the snapshots
          instructions: >-
            In your hypervisor, find a snapshot of each of these nodes: {nodes}. All must have been taken together, before the
            first node was upgraded. The nodes share a database, so those that were not upgraded must be reverted too.
            A node whose snapshot is later than the others may not start; it must then be removed and joined again.
          question: Does every node have such a snapshot?
          expected: 5 min
          limit: 24 h
  - outage:
      steps:
        # One step, because the maintenance lease cannot be renewed while all nodes are off.
        - do: manual
          title: Shut down, revert and start all nodes
          instructions: >-
            First shut down all of these nodes: {nodes}. A node that kept running would pass its newer data on to the reverted
            ones. Take a snapshot of the present state if you may need it. Then revert every node to its snapshot from before the
            upgrade, power it on, and check its clock. If this run has paused in the meantime, resume it.
          question: Is every node reverted and running?
          installs: true
          takes-node-away: true
          point-of-no-return: true
          expected: 20 min
          limit: 24 h
        - {do: wait-all-ready, title: Wait until all nodes are Ready, expected: 5 min, limit: 30 min}
  - on-nodes:
      steps:
        - {do: run, action: serves-users, title: Verify that the node serves users, expected: 2 s, limit: 20 min}
