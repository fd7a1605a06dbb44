# Quorate plan: CipherTrust Manager, online in place (practice), to 2.11.0
format: 1
hash: "6df2645abf7b1510ceaa9769e7d6013af77e40e6922cf242465740a682304344"
procedure:
  id: cm-online
  title: "CipherTrust Manager, online in place (practice)"
  sha256: f2097c90f8f15b952592b72719ccb08f3a5961d484f8881089c6c2dff32f917d
cluster:
  id: c1
  name: practice
  system: cm
  platform: nodeadmin
  environment: practice
  address: "127.0.0.1:19443"
package:
  id: cm-appliance-2.11.0
  name: cm-appliance
  version: 2.11.0
  size: 268435456
  sha256: "5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a"
  signed-by: "CN=Practice publisher"
  path: "/packages/sample"
target: 2.11.0
source:
  node-1: 2.10.0
  node-2: 2.10.0
  node-3: 2.10.0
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
  cut-off: false
  impact: "The cluster serves throughout. The first node locks the shared database for under 30 s, when any node may answer with errors; clients of the node being upgraded must do without it for 10 minutes or more."
undo: "Until the first node has installed the package nothing needs to be undone. After that there is no way back for a cluster but to build it anew on the old version and restore the backup taken by this run; a backup of the new version can never be restored on the old one."
planned-at: "2026-11-21T10:00:00.000Z"
backup-folder: "/backups/practice"

warnings:
  - id: no-spare-voter
    severity: info
    text: "While a node is out, one more failure stops the cluster (3 voters, 2 needed)."

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is up and operating normally
    cure: "Put it right first; remove obsolete members before anything else."
  - id: quorum-margin
    severity: error
    title: One node may leave
    cure: "Bring back the nodes that are missing, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: Remove obsolete members and re-join those that are not active.
  - id: no-foreign-work
    severity: error
    title: Nothing else is at work on the cluster
    cure: Wait until the other work has ended.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: "Read the node's own message and put it right before going on."
  - id: verification-passed
    severity: error
    title: What was installed last was verified
    cure: "Do not install over it; ask the vendor."
  - id: versions-supported
    severity: error
    title: "One minor version at a time, by a tested path"
    cure: Upgrade the whole cluster to the minor version in between first.
    parameters:
      paths: ">=2.8.0 <2.9.0 to >=2.8.0 <2.10.0, one minor at a time; >=2.9.0 <2.10.0 to >=2.9.0 <2.11.0, one minor at a time; >=2.10.0 <2.11.0 to >=2.10.0 <2.12.0, one minor at a time; >=2.11.0 <2.12.0 to >=2.11.0 <2.12.0, one minor at a time"
  - id: package-staged-everywhere
    severity: error
    title: "The package lies on every node, verified"
    cure: "Stage the package again; it must have the same SHA-256 on every node."
  - id: disk-free
    severity: error
    title: "12 GB are free beside the package"
    cure: "Free space on the node, for example by removing old packages, backups and logs."
    parameters:
      bytes-min: "12000000000"
  - id: backup-recent
    severity: error
    title: Backup and backup key are downloaded
    cure: "Take the backup again; without its key it cannot be read."
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the upgrade.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: "Expected when an upgrade is taken up again; finish it soon, mixed versions misbehave."

steps:
  - id: "0001"
    do: take-backup
    title: Take and download a backup and its key
    expected: 2 min
    warn-after: 10 min
    limit: 30 min

    # node-2
  - id: "0002"
    do: checks
    title: Check the cluster again
    node: node-2
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0003"
    do: gate
    title: "May the node leave?"
    node: node-2
    waits-for: a fresh yes of the gate for node-2
    expected: 5 s
    limit: 2 min
  - id: "0004"
    do: install-package
    title: Install the package
    node: node-2
    package: cm-appliance-2.11.0
    when: not-on-target
    expected: 8 min
    warn-after: 20 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0005"
    do: gate
    title: Look again right before the restart
    node: node-2
    when: reboot-needed
    waits-for: a fresh yes of the gate for node-2
    expected: 5 s
    limit: 2 min
  - id: "0006"
    do: reboot
    title: Restart the node
    node: node-2
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0007"
    do: wait-back
    title: Wait until the node operates normally
    node: node-2
    waits-for: "node-2 ready, 2.11.0, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-3
  - id: "0008"
    do: checks
    title: Check the cluster again
    node: node-3
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0009"
    do: gate
    title: "May the node leave?"
    node: node-3
    waits-for: a fresh yes of the gate for node-3
    expected: 5 s
    limit: 2 min
  - id: "0010"
    do: install-package
    title: Install the package
    node: node-3
    package: cm-appliance-2.11.0
    when: not-on-target
    expected: 8 min
    warn-after: 20 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0011"
    do: gate
    title: Look again right before the restart
    node: node-3
    when: reboot-needed
    waits-for: a fresh yes of the gate for node-3
    expected: 5 s
    limit: 2 min
  - id: "0012"
    do: reboot
    title: Restart the node
    node: node-3
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0013"
    do: wait-back
    title: Wait until the node operates normally
    node: node-3
    waits-for: "node-3 ready, 2.11.0, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-1
  - id: "0014"
    do: checks
    title: Check the cluster again
    node: node-1
    waits-for: every check without an error
    expected: 10 s
    limit: 2 min
  - id: "0015"
    do: gate
    title: "May the node leave?"
    node: node-1
    waits-for: a fresh yes of the gate for node-1
    expected: 5 s
    limit: 2 min
  - id: "0016"
    do: install-package
    title: Install the package
    node: node-1
    package: cm-appliance-2.11.0
    when: not-on-target
    expected: 8 min
    warn-after: 20 min
    limit: 1 h
    takes-voter-away: true
    repeatable: false
    point-of-no-return: true
  - id: "0017"
    do: gate
    title: Look again right before the restart
    node: node-1
    when: reboot-needed
    waits-for: a fresh yes of the gate for node-1
    expected: 5 s
    limit: 2 min
  - id: "0018"
    do: reboot
    title: Restart the node
    node: node-1
    when: reboot-needed
    expected: 5 min
    warn-after: 10 min
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0019"
    do: wait-back
    title: Wait until the node operates normally
    node: node-1
    waits-for: "node-1 ready, 2.11.0, voter, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # the cluster
  - id: "0020"
    do: wait-all-ready
    title: Wait until all nodes are ready
    waits-for: "every node ready, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
