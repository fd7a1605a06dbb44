# Quorate plan: Kubernetes node maintenance, one node at a time
format: 1
hash: "56d084829b1c8a829d552f39e2fee76b06db0228728edaf4f977d63cbda67aa1"
procedure:
  id: kubernetes-node-maintenance
  title: "Kubernetes node maintenance, one node at a time"
  sha256: "45525c34c266ecf44d7844b73c4c64d86cc78f53ef65a1dbe4617dd7a99e1dee"
cluster:
  id: c1
  name: practice
  system: generic
  platform: kubernetes
  environment: test
  address: "127.0.0.1:19443"
target: 1.32.3
source:
  cp-1: 1.32.3
  cp-2: 1.32.3
  cp-3: 1.32.3
order:
  - cp-1
  - cp-2
  - cp-3
voters: 3
policy:
  freshness: 15 s
  reserve: 0
stabilisation: 2 min
green-interval: 10 s
speed: 1
users:
  cut-off: false
  impact: Pods move to other nodes. The effect on users depends on the workloads and their disruption budgets.
undo: "Until work on a node begins, uncordoning it reverts everything except the moved pods. Any work done on the node must be rolled back manually."
planned-at: "2026-11-21T10:00:00.000Z"

warnings:
  - id: no-spare-voter
    severity: info
    text: "While a node is offline, one more failure would stop the cluster (3 voters, 2 needed for quorum)."
  - id: manual-steps
    severity: warning
    text: "3 of 27 steps are manual. An operator must be present for the whole run."

obligations:
  - id: node-cordoned/cp-1
    title: "Node is cordoned: cp-1"
  - id: node-cordoned/cp-2
    title: "Node is cordoned: cp-2"
  - id: node-cordoned/cp-3
    title: "Node is cordoned: cp-3"

checks:
  - id: all-nodes-ready
    severity: error
    title: Every control-plane node is ready
    cure: Return the node to service. Maintenance can start or continue only when every control-plane node is ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one node going offline
    cure: "Return the missing nodes to service, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: "Check the network between the nodes, and wait until they all report the same members."
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: "Wait for the other operation to finish, and uncordon any nodes that are still cordoned."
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

    # cp-1
  - id: "0001"
    do: checks
    title: Check the cluster
    node: cp-1
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0002"
    do: gate
    title: Quorum check
    node: cp-1
    waits-for: Quorum check for cp-1
    expected: 5 s
    limit: 2 min
  - id: "0003"
    do: cordon
    title: Cordon the node
    node: cp-1
    expected: 5 s
    limit: 2 min
    opens: node-cordoned/cp-1
  - id: "0004"
    do: drain
    title: Drain the node
    node: cp-1
    drain-limit: 10 min
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
    retry:
      attempts-max: 2
      pause: 5 s
    takes-voter-away: true
  - id: "0005"
    do: gate
    title: Quorum check before the maintenance work
    node: cp-1
    waits-for: Quorum check for cp-1
    expected: 5 s
    limit: 2 min
  - id: "0006"
    do: manual
    title: Perform the maintenance work
    node: cp-1
    instructions: "Perform the maintenance work on cp-1, and restart it if necessary."
    question: "Is the work on cp-1 complete, and is the node running?"
    waits-for: Your confirmation
    expected: 15 min
    limit: 30 min
    takes-voter-away: true
    repeatable: false
  - id: "0007"
    do: wait-back
    title: Wait for the node to be ready
    node: cp-1
    waits-for: "cp-1 ready and voting, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0008"
    do: resume
    title: Uncordon the node
    node: cp-1
    expected: 5 s
    limit: 5 min
    closes: node-cordoned/cp-1
  - id: "0009"
    do: wait-back
    title: Verify that the node is stable
    node: cp-1
    waits-for: "cp-1 ready and voting, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # cp-2
  - id: "0010"
    do: checks
    title: Check the cluster
    node: cp-2
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0011"
    do: gate
    title: Quorum check
    node: cp-2
    waits-for: Quorum check for cp-2
    expected: 5 s
    limit: 2 min
  - id: "0012"
    do: cordon
    title: Cordon the node
    node: cp-2
    expected: 5 s
    limit: 2 min
    opens: node-cordoned/cp-2
  - id: "0013"
    do: drain
    title: Drain the node
    node: cp-2
    drain-limit: 10 min
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
    retry:
      attempts-max: 2
      pause: 5 s
    takes-voter-away: true
  - id: "0014"
    do: gate
    title: Quorum check before the maintenance work
    node: cp-2
    waits-for: Quorum check for cp-2
    expected: 5 s
    limit: 2 min
  - id: "0015"
    do: manual
    title: Perform the maintenance work
    node: cp-2
    instructions: "Perform the maintenance work on cp-2, and restart it if necessary."
    question: "Is the work on cp-2 complete, and is the node running?"
    waits-for: Your confirmation
    expected: 15 min
    limit: 30 min
    takes-voter-away: true
    repeatable: false
  - id: "0016"
    do: wait-back
    title: Wait for the node to be ready
    node: cp-2
    waits-for: "cp-2 ready and voting, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0017"
    do: resume
    title: Uncordon the node
    node: cp-2
    expected: 5 s
    limit: 5 min
    closes: node-cordoned/cp-2
  - id: "0018"
    do: wait-back
    title: Verify that the node is stable
    node: cp-2
    waits-for: "cp-2 ready and voting, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # cp-3
  - id: "0019"
    do: checks
    title: Check the cluster
    node: cp-3
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0020"
    do: gate
    title: Quorum check
    node: cp-3
    waits-for: Quorum check for cp-3
    expected: 5 s
    limit: 2 min
  - id: "0021"
    do: cordon
    title: Cordon the node
    node: cp-3
    expected: 5 s
    limit: 2 min
    opens: node-cordoned/cp-3
  - id: "0022"
    do: drain
    title: Drain the node
    node: cp-3
    drain-limit: 10 min
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
    retry:
      attempts-max: 2
      pause: 5 s
    takes-voter-away: true
  - id: "0023"
    do: gate
    title: Quorum check before the maintenance work
    node: cp-3
    waits-for: Quorum check for cp-3
    expected: 5 s
    limit: 2 min
  - id: "0024"
    do: manual
    title: Perform the maintenance work
    node: cp-3
    instructions: "Perform the maintenance work on cp-3, and restart it if necessary."
    question: "Is the work on cp-3 complete, and is the node running?"
    waits-for: Your confirmation
    expected: 15 min
    limit: 30 min
    takes-voter-away: true
    repeatable: false
  - id: "0025"
    do: wait-back
    title: Wait for the node to be ready
    node: cp-3
    waits-for: "cp-3 ready and voting, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0026"
    do: resume
    title: Uncordon the node
    node: cp-3
    expected: 5 s
    limit: 5 min
    closes: node-cordoned/cp-3
  - id: "0027"
    do: wait-back
    title: Verify that the node is stable
    node: cp-3
    waits-for: "cp-3 ready and voting, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
work:
  kind: other
