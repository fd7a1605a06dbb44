# Quorate plan: MSS before 14, one server at a time (practice), to 13.2.0
format: 1
hash: "52f5fac78a651632f9142c7c272db21728cb9ab789c5b94e76bd898b256cb915"
procedure:
  id: mss-replicated
  title: "MSS before 14, one server at a time (practice)"
  sha256: "34e01210208501f86e09fe0e0e094c5bd3871b1679a3404100cdf98d3890399a"
cluster:
  id: c1
  name: practice
  system: mss
  platform: nodeadmin
  environment: practice
  address: "127.0.0.1:19443"
package:
  id: mss-appliance-13.2.0
  name: mss-appliance
  version: 13.2.0
  size: 268435456
  sha256: "5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a"
  signed-by: "CN=Practice publisher"
  path: "/packages/sample"
target: 13.2.0
source:
  node-1: 13.1.0
  node-2: 13.1.0
  node-3: 13.1.0
order:
  - node-2
  - node-3
  - node-1
voters: 3
policy:
  freshness: 15 s
  reserve: 0
stabilisation: 2 min
green-interval: 10 s
speed: 1
users:
  cut-off: true
  impact: "Users of a server cannot work with it while it is upgraded. From the first server to the last, what is changed on one of them does not reach the others."
undo: "Until the first server has installed the package, putting the replication together again undoes everything. After that the only way back is the snapshot of each machine taken before."
planned-at: "2026-11-21T10:00:00.000Z"

warnings:
  - id: users-cut-off
    severity: warning
    text: "Users of a server cannot work with it while it is upgraded. From the first server to the last, what is changed on one of them does not reach the others."
  - id: no-spare-voter
    severity: info
    text: "While a node is out, one more failure stops the cluster (3 voters, 2 needed)."

obligations:
  - id: replication-apart
    title: The replication is taken apart

checks:
  - id: all-nodes-ready
    severity: error
    title: Every server is ready
    cure: "Bring the server back first; the upgrade may only begin, and go on, with every server ready."
  - id: quorum-margin
    severity: error
    title: One server may leave
    cure: "Bring back the servers that are missing, or lower the reserve."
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
    cure: "Read the server's own message and put it right before going on."
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: "Remove the older files (Products & services); left in place they can cut users off after the upgrade."
    before-each-node: false
  - id: verification-passed
    severity: error
    title: What was installed last was verified
    cure: "Repair the server or set it back to its snapshot; do not install over it."
  - id: versions-supported
    severity: error
    title: The step between the versions is supported
    cure: Upgrade to a version in between first.
    parameters:
      paths: ">=12.0.0 <14.0.0 to >=12.0.0 <14.0.0"
  - id: package-staged-everywhere
    severity: error
    title: "The package lies on every server, verified"
    cure: "Stage the package again; it must have the same SHA-256 on every server."
  - id: disk-free
    severity: error
    title: Enough disk space for the installation
    cure: "Free space on the server, for example by removing old packages and logs."
    parameters:
      bytes-min: "1000000000"
      package-copies: "2"
  - id: mixed-versions
    severity: warning
    title: All servers run the same version
    cure: "Expected when an upgrade is taken up again; otherwise find out why."
  - id: snapshot-taken
    severity: warning
    title: Snapshots of the machines were taken
    cure: "Take a snapshot of every machine; it is the only way back."
    before-each-node: false

steps:
  - id: "0001"
    do: split-replication
    title: "Take the replication apart, the replicas first"
    expected: 10 s
    limit: 5 min
    opens: replication-apart

    # node-2
  - id: "0002"
    do: checks
    title: Check the servers again
    node: node-2
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0003"
    do: gate
    title: "May the server leave?"
    node: node-2
    waits-for: a fresh yes of the gate for node-2
    expected: 5 s
    limit: 2 min
  - id: "0004"
    do: drain
    title: Drain the server
    node: node-2
    expected: 1 min
    limit: 10 min
    takes-voter-away: true
  - id: "0005"
    do: install-package
    title: Install the package
    node: node-2
    package: mss-appliance-13.2.0
    when: not-on-target
    expected: 8 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0006"
    do: gate
    title: Look again right before the restart
    node: node-2
    when: reboot-needed
    waits-for: a fresh yes of the gate for node-2
    expected: 5 s
    limit: 2 min
  - id: "0007"
    do: reboot
    title: Restart the server
    node: node-2
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0008"
    do: resume
    title: Let the server work again
    node: node-2
    expected: 10 s
    limit: 5 min
  - id: "0009"
    do: wait-back
    title: Wait until the server is back
    node: node-2
    waits-for: "node-2 ready, 13.2.0, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-3
  - id: "0010"
    do: checks
    title: Check the servers again
    node: node-3
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0011"
    do: gate
    title: "May the server leave?"
    node: node-3
    waits-for: a fresh yes of the gate for node-3
    expected: 5 s
    limit: 2 min
  - id: "0012"
    do: drain
    title: Drain the server
    node: node-3
    expected: 1 min
    limit: 10 min
    takes-voter-away: true
  - id: "0013"
    do: install-package
    title: Install the package
    node: node-3
    package: mss-appliance-13.2.0
    when: not-on-target
    expected: 8 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0014"
    do: gate
    title: Look again right before the restart
    node: node-3
    when: reboot-needed
    waits-for: a fresh yes of the gate for node-3
    expected: 5 s
    limit: 2 min
  - id: "0015"
    do: reboot
    title: Restart the server
    node: node-3
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0016"
    do: resume
    title: Let the server work again
    node: node-3
    expected: 10 s
    limit: 5 min
  - id: "0017"
    do: wait-back
    title: Wait until the server is back
    node: node-3
    waits-for: "node-3 ready, 13.2.0, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-1
  - id: "0018"
    do: checks
    title: Check the servers again
    node: node-1
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0019"
    do: gate
    title: "May the server leave?"
    node: node-1
    waits-for: a fresh yes of the gate for node-1
    expected: 5 s
    limit: 2 min
  - id: "0020"
    do: drain
    title: Drain the server
    node: node-1
    expected: 1 min
    limit: 10 min
    takes-voter-away: true
  - id: "0021"
    do: install-package
    title: Install the package
    node: node-1
    package: mss-appliance-13.2.0
    when: not-on-target
    expected: 8 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0022"
    do: gate
    title: Look again right before the restart
    node: node-1
    when: reboot-needed
    waits-for: a fresh yes of the gate for node-1
    expected: 5 s
    limit: 2 min
  - id: "0023"
    do: reboot
    title: Restart the server
    node: node-1
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0024"
    do: resume
    title: Let the server work again
    node: node-1
    expected: 10 s
    limit: 5 min
  - id: "0025"
    do: wait-back
    title: Wait until the server is back
    node: node-1
    waits-for: "node-1 ready, 13.2.0, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # the cluster
  - id: "0026"
    do: wait-all-ready
    title: Wait until all servers are ready
    waits-for: "every node ready, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
  - id: "0027"
    do: restore-replication
    title: "Put the replication together again, the primary first"
    expected: 10 s
    limit: 5 min
    closes: replication-apart
