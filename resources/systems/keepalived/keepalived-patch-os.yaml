# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: keepalived-patch-os
title: Patch the operating system of a keepalived pair and reboot
system: keepalived
source:
  document: Keepalived User Guide
  section: Case Study, Failover using VRRP
versions:
  - {from: ">=2.0.0 <4.0.0", to: ">=2.0.0 <4.0.0"}
users:
  cut-off: false
  impact: >-
    The virtual address moves to the other node, which interrupts service for about a second and breaks open connections.
    While one node is offline, there is no standby.
    HAProxy itself is held at its current version.
needs-package: false
stabilisation: $stabilisation
undo: >-
  Quorate cannot undo updates of the operating system. /var/log/apt/history.log on each node lists the former versions.

parameters:
  - id: stabilisation
    type: duration
    title: How long a node must stay healthy before the next one starts (at least 10 s)
    default: 30 s

obligations:
  - id: keepalived-stopped
    title: keepalived is stopped, so the node cannot take the virtual address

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
  - id: disk-free
    severity: error
    title: Every node has 1 GB of free disk space
    cure: Free some disk space on the node.
    parameters: {bytes-min: 1000000000}

steps:
  - each:
      steps:
        - do: run
          action: same-version-on-disk
          title: Check that a restart will not change the version
          expected: 2 s
          limit: 2 min
        - do: checks
          title: Check the cluster
          expected: 2 s
          limit: 2 min
        - do: gate
          title: Check that the node can go offline
          expected: 2 s
          limit: 2 min
        - do: run
          action: stop-keepalived
          title: Stop keepalived
          opens: keepalived-stopped
          expected: 2 s
          limit: 3 min
        - do: run
          action: patch-os
          title: Install operating system updates
          expected: 3 min
          limit: 60 min
        - do: run
          action: reboot
          title: Reboot the node
          expected: 2 min
          limit: 20 min
        # keepalived has started with the host. This step starts it if the run is cancelled before the reboot.
        - do: run
          action: start-keepalived
          title: Make sure that keepalived runs
          closes: keepalived-stopped
          expected: 2 s
          limit: 3 min
        - do: wait-back
          title: Wait until the node is healthy
          expected: 3 min
          limit: 20 min
  - once:
      steps:
        - do: checks
          title: Run the final cluster check
          expected: 2 s
          limit: 2 min
