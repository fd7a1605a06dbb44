# Quorate plan: MSS appliance, one node at a time (practice), to 14.2.0
format: 1
hash: f56c068b4cd1fee7c2f5d20bd689e2112588e1d14c5f9fb9d4f29f3852f03f74
procedure:
  id: mss-appliance
  title: "MSS appliance, one node at a time (practice)"
  sha256: "76210424582e61c04c95173191ea99e8ab4348053fb624be6ae8e5c6d47cafaf"
cluster:
  id: c1
  name: practice
  system: mss
  platform: nodeadmin
  environment: practice
  address: "127.0.0.1:19443"
package:
  id: mss-appliance-14.2.0
  name: mss-appliance
  version: 14.2.0
  size: 268435456
  sha256: "5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a"
  signed-by: "CN=Practice publisher"
  path: "/packages/sample"
target: 14.2.0
source:
  node-1: 14.1.0
  node-2: 14.1.0
  node-3: 14.1.0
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
  impact: Users cannot work with the cluster at any time during the upgrade. Schedule a maintenance window.
undo: "No rollback is needed until the first node has installed the package. After that, the only way to roll back is to restore the snapshot of every node. Never roll back a single node to an older version."
planned-at: "2026-11-21T10:00:00.000Z"

warnings:
  - id: users-cut-off
    severity: warning
    text: Users cannot work with the cluster at any time during the upgrade. Schedule a maintenance window.
  - id: no-spare-voter
    severity: info
    text: "While a node is offline, one more failure would stop the cluster (3 voters, 2 needed for quorum)."

obligations:
  - id: ssh-started
    title: SSH is running on a node

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is ready
    cure: Return the node to service. The upgrade can start or continue only when every node is ready.
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one node going offline
    cure: "Return the missing nodes to service, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: "Check the network between the nodes, and wait until they all report the same members and leader."
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: "Wait for the other operation to finish, and disable automatic updates."
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: activations-current
    severity: warning
    title: No activation file is obsolete
    cure: "Remove the older files on the Products tab, or users may be disconnected after the upgrade."
    before-each-node: false
  - id: verification-passed
    severity: error
    title: The last installation passed verification
    cure: Repair the node or restore its snapshot. Do not install over it.
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: Upgrade to an intermediate version first.
    parameters:
      paths: ">=14.0.0 <15.0.0 to >=14.0.0 <15.0.0"
  - id: package-staged-everywhere
    severity: error
    title: The package is staged and verified on every node
    cure: Stage the package. Its SHA-256 must be the same on every node.
  - id: disk-free
    severity: error
    title: There is enough disk space for the installation
    cure: "Free up disk space on the node, for example by removing old packages and logs."
    parameters:
      bytes-min: "1000000000"
      package-copies: "2"
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the upgrade.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: "This is expected if you are continuing an upgrade. Otherwise, find out why the versions differ."
  - id: snapshot-taken
    severity: warning
    title: Every node has a snapshot
    cure: Take a snapshot of every node. Snapshots are the only way to roll back.
    before-each-node: false

steps:

    # node-2
  - id: "0001"
    do: checks
    title: Check the cluster
    node: node-2
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0002"
    do: look-for-updates
    title: Check for online updates
    node: node-2
    expected: 30 s
    limit: 5 min
  - id: "0003"
    do: gate
    title: Quorum check
    node: node-2
    waits-for: Quorum check for node-2
    expected: 5 s
    limit: 2 min
  - id: "0004"
    do: drain
    title: Drain the node
    node: node-2
    expected: 1 min
    limit: 10 min
    takes-voter-away: true
  - id: "0005"
    do: install-updates
    title: Install the online updates
    node: node-2
    when: updates-available
    expected: 5 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0006"
    do: install-package
    title: Install the package
    node: node-2
    package: mss-appliance-14.2.0
    when: not-on-target
    expected: 8 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0007"
    do: gate
    title: Quorum check before the restart
    node: node-2
    when: reboot-needed
    waits-for: Quorum check for node-2
    expected: 5 s
    limit: 2 min
  - id: "0008"
    do: reboot
    title: Restart the node
    node: node-2
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0009"
    do: resume
    title: Return the node to service
    node: node-2
    expected: 10 s
    limit: 5 min
  - id: "0010"
    do: wait-back
    title: Wait for the node to be ready
    node: node-2
    waits-for: "node-2 ready and voting on 14.2.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0011"
    do: look-for-updates
    title: Check for further online updates
    node: node-2
    expected: 30 s
    limit: 5 min
  - id: "0012"
    do: gate
    title: Quorum check before further updates
    node: node-2
    when: updates-available
    waits-for: Quorum check for node-2
    limit: 2 min
  - id: "0013"
    do: install-updates
    title: Install the new updates
    node: node-2
    when: updates-available
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0014"
    do: gate
    title: Quorum check before the restart
    node: node-2
    when: reboot-needed
    waits-for: Quorum check for node-2
    limit: 2 min
  - id: "0015"
    do: reboot
    title: Restart the node
    node: node-2
    when: reboot-needed
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0016"
    do: wait-back
    title: Wait for the node to be ready
    node: node-2
    when: restarted-since-gate
    waits-for: "node-2 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0017"
    do: look-for-updates
    title: Check for further online updates
    node: node-2
    round: 2
    expected: 30 s
    limit: 5 min
  - id: "0018"
    do: gate
    title: Quorum check before further updates
    node: node-2
    when: updates-available
    round: 2
    waits-for: Quorum check for node-2
    limit: 2 min
  - id: "0019"
    do: install-updates
    title: Install the new updates
    node: node-2
    when: updates-available
    round: 2
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0020"
    do: gate
    title: Quorum check before the restart
    node: node-2
    when: reboot-needed
    round: 2
    waits-for: Quorum check for node-2
    limit: 2 min
  - id: "0021"
    do: reboot
    title: Restart the node
    node: node-2
    when: reboot-needed
    round: 2
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0022"
    do: wait-back
    title: Wait for the node to be ready
    node: node-2
    when: restarted-since-gate
    round: 2
    waits-for: "node-2 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0023"
    do: look-for-updates
    title: Check for further online updates
    node: node-2
    round: 3
    expected: 30 s
    limit: 5 min
  - id: "0024"
    do: gate
    title: Quorum check before further updates
    node: node-2
    when: updates-available
    round: 3
    waits-for: Quorum check for node-2
    limit: 2 min
  - id: "0025"
    do: install-updates
    title: Install the new updates
    node: node-2
    when: updates-available
    round: 3
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0026"
    do: gate
    title: Quorum check before the restart
    node: node-2
    when: reboot-needed
    round: 3
    waits-for: Quorum check for node-2
    limit: 2 min
  - id: "0027"
    do: reboot
    title: Restart the node
    node: node-2
    when: reboot-needed
    round: 3
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0028"
    do: wait-back
    title: Wait for the node to be ready
    node: node-2
    when: restarted-since-gate
    round: 3
    waits-for: "node-2 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0029"
    do: wait-back
    title: Verify that the node is stable
    node: node-2
    waits-for: "node-2 ready and voting on 14.2.0, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # node-3
  - id: "0030"
    do: checks
    title: Check the cluster
    node: node-3
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0031"
    do: look-for-updates
    title: Check for online updates
    node: node-3
    expected: 30 s
    limit: 5 min
  - id: "0032"
    do: gate
    title: Quorum check
    node: node-3
    waits-for: Quorum check for node-3
    expected: 5 s
    limit: 2 min
  - id: "0033"
    do: drain
    title: Drain the node
    node: node-3
    expected: 1 min
    limit: 10 min
    takes-voter-away: true
  - id: "0034"
    do: install-updates
    title: Install the online updates
    node: node-3
    when: updates-available
    expected: 5 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0035"
    do: install-package
    title: Install the package
    node: node-3
    package: mss-appliance-14.2.0
    when: not-on-target
    expected: 8 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0036"
    do: gate
    title: Quorum check before the restart
    node: node-3
    when: reboot-needed
    waits-for: Quorum check for node-3
    expected: 5 s
    limit: 2 min
  - id: "0037"
    do: reboot
    title: Restart the node
    node: node-3
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0038"
    do: resume
    title: Return the node to service
    node: node-3
    expected: 10 s
    limit: 5 min
  - id: "0039"
    do: wait-back
    title: Wait for the node to be ready
    node: node-3
    waits-for: "node-3 ready and voting on 14.2.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0040"
    do: look-for-updates
    title: Check for further online updates
    node: node-3
    expected: 30 s
    limit: 5 min
  - id: "0041"
    do: gate
    title: Quorum check before further updates
    node: node-3
    when: updates-available
    waits-for: Quorum check for node-3
    limit: 2 min
  - id: "0042"
    do: install-updates
    title: Install the new updates
    node: node-3
    when: updates-available
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0043"
    do: gate
    title: Quorum check before the restart
    node: node-3
    when: reboot-needed
    waits-for: Quorum check for node-3
    limit: 2 min
  - id: "0044"
    do: reboot
    title: Restart the node
    node: node-3
    when: reboot-needed
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0045"
    do: wait-back
    title: Wait for the node to be ready
    node: node-3
    when: restarted-since-gate
    waits-for: "node-3 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0046"
    do: look-for-updates
    title: Check for further online updates
    node: node-3
    round: 2
    expected: 30 s
    limit: 5 min
  - id: "0047"
    do: gate
    title: Quorum check before further updates
    node: node-3
    when: updates-available
    round: 2
    waits-for: Quorum check for node-3
    limit: 2 min
  - id: "0048"
    do: install-updates
    title: Install the new updates
    node: node-3
    when: updates-available
    round: 2
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0049"
    do: gate
    title: Quorum check before the restart
    node: node-3
    when: reboot-needed
    round: 2
    waits-for: Quorum check for node-3
    limit: 2 min
  - id: "0050"
    do: reboot
    title: Restart the node
    node: node-3
    when: reboot-needed
    round: 2
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0051"
    do: wait-back
    title: Wait for the node to be ready
    node: node-3
    when: restarted-since-gate
    round: 2
    waits-for: "node-3 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0052"
    do: look-for-updates
    title: Check for further online updates
    node: node-3
    round: 3
    expected: 30 s
    limit: 5 min
  - id: "0053"
    do: gate
    title: Quorum check before further updates
    node: node-3
    when: updates-available
    round: 3
    waits-for: Quorum check for node-3
    limit: 2 min
  - id: "0054"
    do: install-updates
    title: Install the new updates
    node: node-3
    when: updates-available
    round: 3
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0055"
    do: gate
    title: Quorum check before the restart
    node: node-3
    when: reboot-needed
    round: 3
    waits-for: Quorum check for node-3
    limit: 2 min
  - id: "0056"
    do: reboot
    title: Restart the node
    node: node-3
    when: reboot-needed
    round: 3
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0057"
    do: wait-back
    title: Wait for the node to be ready
    node: node-3
    when: restarted-since-gate
    round: 3
    waits-for: "node-3 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0058"
    do: wait-back
    title: Verify that the node is stable
    node: node-3
    waits-for: "node-3 ready and voting on 14.2.0, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # node-1
  - id: "0059"
    do: checks
    title: Check the cluster
    node: node-1
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0060"
    do: look-for-updates
    title: Check for online updates
    node: node-1
    expected: 30 s
    limit: 5 min
  - id: "0061"
    do: gate
    title: Quorum check
    node: node-1
    waits-for: Quorum check for node-1
    expected: 5 s
    limit: 2 min
  - id: "0062"
    do: drain
    title: Drain the node
    node: node-1
    expected: 1 min
    limit: 10 min
    takes-voter-away: true
  - id: "0063"
    do: install-updates
    title: Install the online updates
    node: node-1
    when: updates-available
    expected: 5 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0064"
    do: install-package
    title: Install the package
    node: node-1
    package: mss-appliance-14.2.0
    when: not-on-target
    expected: 8 min
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0065"
    do: gate
    title: Quorum check before the restart
    node: node-1
    when: reboot-needed
    waits-for: Quorum check for node-1
    expected: 5 s
    limit: 2 min
  - id: "0066"
    do: reboot
    title: Restart the node
    node: node-1
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0067"
    do: resume
    title: Return the node to service
    node: node-1
    expected: 10 s
    limit: 5 min
  - id: "0068"
    do: wait-back
    title: Wait for the node to be ready
    node: node-1
    waits-for: "node-1 ready and voting on 14.2.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min
  - id: "0069"
    do: look-for-updates
    title: Check for further online updates
    node: node-1
    expected: 30 s
    limit: 5 min
  - id: "0070"
    do: gate
    title: Quorum check before further updates
    node: node-1
    when: updates-available
    waits-for: Quorum check for node-1
    limit: 2 min
  - id: "0071"
    do: install-updates
    title: Install the new updates
    node: node-1
    when: updates-available
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0072"
    do: gate
    title: Quorum check before the restart
    node: node-1
    when: reboot-needed
    waits-for: Quorum check for node-1
    limit: 2 min
  - id: "0073"
    do: reboot
    title: Restart the node
    node: node-1
    when: reboot-needed
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0074"
    do: wait-back
    title: Wait for the node to be ready
    node: node-1
    when: restarted-since-gate
    waits-for: "node-1 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0075"
    do: look-for-updates
    title: Check for further online updates
    node: node-1
    round: 2
    expected: 30 s
    limit: 5 min
  - id: "0076"
    do: gate
    title: Quorum check before further updates
    node: node-1
    when: updates-available
    round: 2
    waits-for: Quorum check for node-1
    limit: 2 min
  - id: "0077"
    do: install-updates
    title: Install the new updates
    node: node-1
    when: updates-available
    round: 2
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0078"
    do: gate
    title: Quorum check before the restart
    node: node-1
    when: reboot-needed
    round: 2
    waits-for: Quorum check for node-1
    limit: 2 min
  - id: "0079"
    do: reboot
    title: Restart the node
    node: node-1
    when: reboot-needed
    round: 2
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0080"
    do: wait-back
    title: Wait for the node to be ready
    node: node-1
    when: restarted-since-gate
    round: 2
    waits-for: "node-1 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0081"
    do: look-for-updates
    title: Check for further online updates
    node: node-1
    round: 3
    expected: 30 s
    limit: 5 min
  - id: "0082"
    do: gate
    title: Quorum check before further updates
    node: node-1
    when: updates-available
    round: 3
    waits-for: Quorum check for node-1
    limit: 2 min
  - id: "0083"
    do: install-updates
    title: Install the new updates
    node: node-1
    when: updates-available
    round: 3
    warn-after: 30 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
  - id: "0084"
    do: gate
    title: Quorum check before the restart
    node: node-1
    when: reboot-needed
    round: 3
    waits-for: Quorum check for node-1
    limit: 2 min
  - id: "0085"
    do: reboot
    title: Restart the node
    node: node-1
    when: reboot-needed
    round: 3
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0086"
    do: wait-back
    title: Wait for the node to be ready
    node: node-1
    when: restarted-since-gate
    round: 3
    waits-for: "node-1 ready and voting on 14.2.0, stable for 2 min"
    warn-after: 10 min
    limit: 15 min
  - id: "0087"
    do: wait-back
    title: Verify that the node is stable
    node: node-1
    waits-for: "node-1 ready and voting on 14.2.0, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min

    # node-2
  - id: "0088"
    do: start-service
    title: Start SSH on one node
    node: node-2
    service: ssh
    expected: 10 s
    limit: 5 min
    opens: ssh-started
  - id: "0089"
    do: scale-cluster
    title: Scale the cluster
    node: node-2
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    repeatable: false

    # the cluster
  - id: "0090"
    do: wait-all-ready
    title: Wait for all nodes to be ready
    waits-for: "All nodes ready, stable for 2 min"
    expected: 5 min
    warn-after: 10 min
    limit: 15 min

    # node-2
  - id: "0091"
    do: stop-service
    title: Stop SSH
    node: node-2
    service: ssh
    expected: 10 s
    limit: 5 min
    closes: ssh-started
work:
  kind: upgrade
  from:
    - "14.1.0"
  to: "14.2.0"
