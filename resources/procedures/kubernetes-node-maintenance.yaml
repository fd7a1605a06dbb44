# SPDX-License-Identifier: GPL-3.0-or-later
# Takes the control-plane nodes of a Kubernetes cluster out one at a time, so that an operator can work on them.
format: 1
id: kubernetes-node-maintenance
title: Kubernetes node maintenance, one node at a time
system: generic
platform: kubernetes
source:
  document: Kubernetes documentation, Administer a Cluster
  section: Safely Drain a Node
versions:
  - from: ">=1.20.0 <2.0.0" # our lab runs 1.20; the eviction subresource is older still
    to: ">=1.20.0 <2.0.0"
users:
  cut-off: false
  impact: Pods move to other nodes. The effect on users depends on the workloads and their disruption budgets.
needs-package: false
stabilisation: 2 min
undo: >-
  Until work on a node begins, uncordoning it reverts everything except the moved pods. Any work done on the node must
  be rolled back manually.

parameters:
  - id: instructions
    type: text
    title: Instructions for each node
    default: Perform the maintenance work on {node}, and restart it if necessary.
  - id: command
    type: text
    title: Command to run on each node (replaces the instructions)
    default: ""
  - id: unmanaged-pods
    type: flag
    title: Delete unmanaged pods (they are not recreated)
    default: false
  - id: local-data
    type: flag
    title: Delete pods with local data (emptyDir data is lost)
    default: false
  - id: pod-grace
    type: duration
    title: Grace period for each pod (overrides the pod's own)
    default: ""
  - id: drain-limit
    type: duration
    title: Timeout for draining a node
    default: 10 min

obligations:
  - id: node-cordoned
    title: Node is cordoned

checks:
  - id: all-nodes-ready
    severity: error
    title: Every control-plane node is ready
    cure: Return the node to service. Maintenance can start or continue only when every control-plane node is ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one node going offline
    cure: Return the missing nodes to service, or lower the reserve.
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: Check the network between the nodes, and wait until they all report the same members.
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: Wait for the other operation to finish, and uncordon any nodes that are still cordoned.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a control-plane node after the maintenance.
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
        - do: gate
          title: Quorum check
          expected: 5 s
          limit: 2 min
        - do: cordon
          title: Cordon the node
          expected: 5 s
          limit: 2 min
          opens: node-cordoned
        - do: drain
          title: Drain the node
          unmanaged-too: $unmanaged-pods
          local-data-too: $local-data
          grace: $pod-grace
          drain-limit: $drain-limit
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
          retry:
            attempts-max: 2 # what a disruption budget blocks, a third try does not move either
            pause: 5 s
        - do: gate
          title: Quorum check before the maintenance work
          expected: 5 s
          limit: 2 min
        - do: manual
          title: Perform the maintenance work
          only-without: command
          instructions: "{instructions}"
          question: Is the work on {node} complete, and is the node running?
          takes-node-away: true
          expected: 15 min
          limit: 30 min
        - do: manual
          title: Run the command on the node
          only-with: command
          instructions: "Sign in to {node} and run: {command}"
          question: Did the command succeed on {node}, and is the node running?
          takes-node-away: true
          expected: 15 min
          limit: 30 min
        - do: wait-back
          title: Wait for the node to be ready
          expected: 4 min
          warn-after: 10 min
          limit: 15 min
        - do: resume
          title: Uncordon the node
          expected: 5 s
          limit: 5 min
          closes: node-cordoned
        - do: wait-back
          title: Verify that the node is stable
          expected: 2 min
          warn-after: 10 min
          limit: 15 min
