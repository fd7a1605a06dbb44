# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-vm-revert
title: Revert MSS to its snapshots (guided)
system: mss-vm
source:
  document: Management and Security Server Deployment Guide
  section: 6 Upgrading
purpose: rollback
repairs: [not-ready, not-serving, node-error, pressure, "step:scale", "task:ssh"]
users:
  cut-off: true
  impact: All nodes are powered off together. Everything that has changed since the snapshots is lost.
undo: >-
  Until the nodes are reverted, cancelling has you power them on again. After that, only a snapshot of the newer state
  can bring it back.
needs-package: false
stabilisation: $stabilisation

parameters:
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}

obligations:
  - {id: power, title: Make sure that the nodes are powered on again}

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
        - do: manual
          title: Power off all nodes
          instructions: >-
            Shut down these nodes: {nodes}. A node that kept running would pass its newer data on to the reverted ones.
          question: Are all nodes powered off?
          takes-node-away: true
          opens: power
          expected: 5 min
          limit: 24 h
        - do: manual
          title: Revert all nodes
          instructions: >-
            Take a snapshot of the present state if you may need it. Then revert every node to its snapshot from before the
            upgrade.
          question: Is every node reverted?
          point-of-no-return: true
          expected: 10 min
          limit: 24 h
        - do: manual
          title: Power on all nodes
          instructions: Power on every node, and check that its clock is correct.
          question: Are all nodes running?
          closes: power
          expected: 2 min
          limit: 24 h
        - {do: wait-all-ready, title: Wait until all nodes are Ready, expected: 5 min, limit: 30 min}
  - on-nodes:
      steps:
        - {do: run, action: serves-users, title: Verify that the node serves users, expected: 2 s, limit: 20 min}
