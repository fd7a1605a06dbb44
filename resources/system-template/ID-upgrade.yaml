# SPDX-License-Identifier: GPL-3.0-or-later
# The manual page "Procedures" explains every field.
format: 1
id: "@ID@-upgrade"
title: "Upgrade @ID@, one node at a time"
system: "@ID@"
source: # the vendor's instructions that this procedure follows
  document: Your runbook
  section: Rolling upgrade
versions: # narrow this to the upgrade paths that the vendor supports
  - {from: ">=0.0.0 <10000.0.0", to: ">=0.0.0 <10000.0.0"}
users:
  cut-off: false
  impact: Clients of the node that restarts have to reconnect to another node.
needs-package: true
stabilisation: $stabilisation
undo: Describe how the upgrade can be rolled back, and up to which point.

parameters:
  - id: stabilisation
    type: duration
    title: How long a node must stay healthy before the next one starts (at least 10 s)
    default: 1 min

# These are evaluated before the run starts and at every "checks" step.
checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is ready
    cure: Repair the nodes that are not ready before you continue.
  - id: quorum-margin
    severity: error
    title: The cluster stays available without one node
    cure: Return the missing nodes to service, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on the state of the cluster
    cure: Check the network between the nodes, and that you listed every member once.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: Choose a package that the procedure supports for the running version.
  - id: package-staged-everywhere
    severity: error
    title: The package is staged on every node
    cure: Stage the package on every node.

steps:
  # The nodes take turns, and the leader goes last. A step that times out pauses the run.
  - each:
      steps:
        - {do: checks, title: Check the cluster, limit: 2 min}
        # An action that takes the node offline needs a quorum check (gate) before it and a wait-back after it.
        - {do: gate, title: Quorum check, limit: 2 min}
        # If your system has a leader, define an action with "hands-over: true" and run it here:
        # - {do: run, action: hand-over, when: leader, title: Hand over to another node, limit: 2 min}
        - {do: run, action: install, when: not-on-target, title: Install the package, limit: 15 min}
        - {do: wait-back, title: Wait for the node to be ready, limit: 10 min}
  - once:
      steps:
        - {do: checks, title: Run the final cluster check, limit: 2 min}
