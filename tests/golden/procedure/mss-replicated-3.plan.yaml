# Quorate plan: MSS before 14, one server at a time (practice), to 13.2.0
format: 1
hash: "497dac75ec4f293968bbfa3490ca44ee93b4a432556676c68cd3eff366160a47"
procedure:
  id: mss-replicated
  title: "MSS before 14, one server at a time (practice)"
  sha256: "49e27c184d886dfe27035ac2a7e22ce076754adcf1af22946578e587565e3de9"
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
  impact: "Users cannot work with a server while it is being upgraded. Until all servers are upgraded, changes on one server are not replicated to the others."
undo: "Until the first server has installed the package, restoring replication reverts everything. After that, the only way to roll back is to restore the snapshot of every server."
planned-at: "2026-11-21T10:00:00.000Z"

warnings:
  - id: users-cut-off
    severity: warning
    text: "Users cannot work with a server while it is being upgraded. Until all servers are upgraded, changes on one server are not replicated to the others."
  - id: no-spare-voter
    severity: info
    text: "While a node is offline, one more failure would stop the cluster (3 voters, 2 needed for quorum)."

obligations:
  - id: replication-apart
    title: Replication is disabled

checks:
  - id: all-nodes-ready
    severity: error
    title: Every server is ready
    cure: Return the server to service. The upgrade can start or continue only when every server is ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one server going offline
    cure: "Return the missing servers to service, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The servers agree on the members
    cure: Check the network between the servers.
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: Wait for the other operation to finish.
  - id: node-conditions
    severity: error
    title: No server reports an error
    cure: Correct the error that the server reports.
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: "Remove the older files on the Products tab, or users may be disconnected after the upgrade."
    before-each-node: false
  - id: verification-passed
    severity: error
    title: The last installation passed verification
    cure: Repair the server or restore its snapshot. Do not install over it.
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: Upgrade to an intermediate version first.
    parameters:
      paths: ">=12.0.0 <14.0.0 to >=12.0.0 <14.0.0"
  - id: package-staged-everywhere
    severity: error
    title: The package is staged and verified on every server
    cure: Stage the package. Its SHA-256 must be the same on every server.
  - id: disk-free
    severity: error
    title: There is enough disk space for the installation
    cure: "Free up disk space on the server, for example by removing old packages and logs."
    parameters:
      bytes-min: "1000000000"
      package-copies: "2"
  - id: mixed-versions
    severity: warning
    title: All servers run the same version
    cure: "This is expected if you are continuing an upgrade. Otherwise, find out why the versions differ."
  - id: snapshot-taken
    severity: warning
    title: Every node has a snapshot
    cure: Take a snapshot of every node. Snapshots are the only way to roll back.
    before-each-node: false

steps:
  - id: "0001"
    do: split-replication
    title: Disable replication (replicas first)
    expected: 10 s
    limit: 5 min
    opens: replication-apart

    # node-2
  - id: "0002"
    do: checks
    title: Check the servers
    node: node-2
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0003"
    do: gate
    title: Quorum check
    node: node-2
    waits-for: Quorum check for node-2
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
    title: Quorum check before the restart
    node: node-2
    when: reboot-needed
    waits-for: Quorum check for node-2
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
    title: Return the server to service
    node: node-2
    expected: 10 s
    limit: 5 min
  - id: "0009"
    do: wait-back
    title: Wait for the server to be ready
    node: node-2
    waits-for: "node-2 ready and voting on 13.2.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-3
  - id: "0010"
    do: checks
    title: Check the servers
    node: node-3
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0011"
    do: gate
    title: Quorum check
    node: node-3
    waits-for: Quorum check for node-3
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
    title: Quorum check before the restart
    node: node-3
    when: reboot-needed
    waits-for: Quorum check for node-3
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
    title: Return the server to service
    node: node-3
    expected: 10 s
    limit: 5 min
  - id: "0017"
    do: wait-back
    title: Wait for the server to be ready
    node: node-3
    waits-for: "node-3 ready and voting on 13.2.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-1
  - id: "0018"
    do: checks
    title: Check the servers
    node: node-1
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0019"
    do: gate
    title: Quorum check
    node: node-1
    waits-for: Quorum check for node-1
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
    title: Quorum check before the restart
    node: node-1
    when: reboot-needed
    waits-for: Quorum check for node-1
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
    title: Return the server to service
    node: node-1
    expected: 10 s
    limit: 5 min
  - id: "0025"
    do: wait-back
    title: Wait for the server to be ready
    node: node-1
    waits-for: "node-1 ready and voting on 13.2.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # the cluster
  - id: "0026"
    do: wait-all-ready
    title: Wait for all servers to be ready
    waits-for: "All nodes ready, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
  - id: "0027"
    do: restore-replication
    title: Restore replication (primary first)
    expected: 10 s
    limit: 5 min
    closes: replication-apart
work:
  kind: upgrade
  from:
    - "13.1.0"
  to: "13.2.0"
