# Quorate plan: Kubernetes node maintenance, one node at a time
format: 1
hash: "3fb136af9912d823a390e4f4086ba017ad0f928db39f1b9d1707130c907a680c"
procedure:
  id: kubernetes-node-maintenance
  title: "Kubernetes node maintenance, one node at a time"
  sha256: "788a0dfbc8ad03cccd8c611702347214607b2f7c3a77d25f674b8180e5038aa6"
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
  impact: "Pods move from the node to others; how much of that users notice is decided by the workloads and their disruption budgets."
undo: "Until the work on a node begins, uncordoning it undoes everything but the moved pods. What was done on the node is for whoever did it to undo."
planned-at: "2026-11-21T10:00:00.000Z"

warnings:
  - id: no-spare-voter
    severity: info
    text: "While a node is out, one more failure stops the cluster (3 voters, 2 needed)."
  - id: manual-steps
    severity: warning
    text: "3 of 27 steps are done by hand: someone has to be there for the whole run."

obligations:
  - id: node-cordoned/cp-1
    title: "A node takes no new work (cordoned): cp-1"
  - id: node-cordoned/cp-2
    title: "A node takes no new work (cordoned): cp-2"
  - id: node-cordoned/cp-3
    title: "A node takes no new work (cordoned): cp-3"

checks:
  - id: all-nodes-ready
    severity: error
    title: Every control-plane node is ready
    cure: "Bring the node back first; maintenance may only begin, and go on, with every control-plane node ready."
  - id: quorum-margin
    severity: error
    title: One node may leave
    cure: "Bring back the nodes that are missing, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: "Look at the network between the nodes; wait until each names the same members."
  - id: no-foreign-work
    severity: error
    title: Nothing else is at work on the cluster
    cure: "Wait until the other work has ended, and uncordon what was left cordoned."
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: "Read the node's own message and put it right before going on."
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a control-plane node after the maintenance.
    before-each-node: false

steps:

    # cp-1
  - id: "0001"
    do: checks
    title: Check the cluster again
    node: cp-1
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0002"
    do: gate
    title: "May the node leave?"
    node: cp-1
    waits-for: a fresh yes of the gate for cp-1
    expected: 5 s
    limit: 2 min
  - id: "0003"
    do: cordon
    title: Let the node take no new work
    node: cp-1
    expected: 5 s
    limit: 2 min
    opens: node-cordoned/cp-1
  - id: "0004"
    do: drain
    title: Move its pods to other nodes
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
    title: Look again right before the work
    node: cp-1
    waits-for: a fresh yes of the gate for cp-1
    expected: 5 s
    limit: 2 min
  - id: "0006"
    do: manual
    title: Do your work on the node
    node: cp-1
    instructions: "Do your work on cp-1; restart it if the work needs that."
    question: "Is the work on cp-1 done, and the node switched on again?"
    waits-for: "a person's answer"
    expected: 15 min
    limit: 30 min
    takes-voter-away: true
    repeatable: false
  - id: "0007"
    do: wait-back
    title: Wait until the node is back
    node: cp-1
    waits-for: "cp-1 ready, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0008"
    do: resume
    title: Let the node take work again
    node: cp-1
    expected: 5 s
    limit: 5 min
    closes: node-cordoned/cp-1
  - id: "0009"
    do: wait-back
    title: Be sure of the node before the next one
    node: cp-1
    waits-for: "cp-1 ready, voter, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # cp-2
  - id: "0010"
    do: checks
    title: Check the cluster again
    node: cp-2
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0011"
    do: gate
    title: "May the node leave?"
    node: cp-2
    waits-for: a fresh yes of the gate for cp-2
    expected: 5 s
    limit: 2 min
  - id: "0012"
    do: cordon
    title: Let the node take no new work
    node: cp-2
    expected: 5 s
    limit: 2 min
    opens: node-cordoned/cp-2
  - id: "0013"
    do: drain
    title: Move its pods to other nodes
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
    title: Look again right before the work
    node: cp-2
    waits-for: a fresh yes of the gate for cp-2
    expected: 5 s
    limit: 2 min
  - id: "0015"
    do: manual
    title: Do your work on the node
    node: cp-2
    instructions: "Do your work on cp-2; restart it if the work needs that."
    question: "Is the work on cp-2 done, and the node switched on again?"
    waits-for: "a person's answer"
    expected: 15 min
    limit: 30 min
    takes-voter-away: true
    repeatable: false
  - id: "0016"
    do: wait-back
    title: Wait until the node is back
    node: cp-2
    waits-for: "cp-2 ready, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0017"
    do: resume
    title: Let the node take work again
    node: cp-2
    expected: 5 s
    limit: 5 min
    closes: node-cordoned/cp-2
  - id: "0018"
    do: wait-back
    title: Be sure of the node before the next one
    node: cp-2
    waits-for: "cp-2 ready, voter, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # cp-3
  - id: "0019"
    do: checks
    title: Check the cluster again
    node: cp-3
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0020"
    do: gate
    title: "May the node leave?"
    node: cp-3
    waits-for: a fresh yes of the gate for cp-3
    expected: 5 s
    limit: 2 min
  - id: "0021"
    do: cordon
    title: Let the node take no new work
    node: cp-3
    expected: 5 s
    limit: 2 min
    opens: node-cordoned/cp-3
  - id: "0022"
    do: drain
    title: Move its pods to other nodes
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
    title: Look again right before the work
    node: cp-3
    waits-for: a fresh yes of the gate for cp-3
    expected: 5 s
    limit: 2 min
  - id: "0024"
    do: manual
    title: Do your work on the node
    node: cp-3
    instructions: "Do your work on cp-3; restart it if the work needs that."
    question: "Is the work on cp-3 done, and the node switched on again?"
    waits-for: "a person's answer"
    expected: 15 min
    limit: 30 min
    takes-voter-away: true
    repeatable: false
  - id: "0025"
    do: wait-back
    title: Wait until the node is back
    node: cp-3
    waits-for: "cp-3 ready, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0026"
    do: resume
    title: Let the node take work again
    node: cp-3
    expected: 5 s
    limit: 5 min
    closes: node-cordoned/cp-3
  - id: "0027"
    do: wait-back
    title: Be sure of the node before the next one
    node: cp-3
    waits-for: "cp-3 ready, voter, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
