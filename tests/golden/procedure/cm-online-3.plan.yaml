# Quorate plan: CipherTrust Manager, online in place (practice), to 2.11.0
format: 1
hash: "98618ec87b4d73d7e7eb4ddd0f57bdec9bff1f309b2b9dbbfe2a0fdea5c86a09"
procedure:
  id: cm-online
  title: "CipherTrust Manager, online in place (practice)"
  sha256: "620edda5f54774bc717fca48bea3bf1acde2803250ca9d909805120e020d7d23"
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
  impact: "The cluster stays available. The first node locks the shared database for less than 30 s, and any node may return errors during that time. Each node is unavailable to its clients for 10 minutes or more."
undo: "No rollback is needed until the first node has installed the package. After that, the only way to roll back is to rebuild the cluster on the old version and restore the backup from this run. A backup of the new version cannot be restored on the old one."
planned-at: "2026-11-21T10:00:00.000Z"
backup-folder: "/backups/practice"

warnings:
  - id: no-spare-voter
    severity: info
    text: "While a node is offline, one more failure would stop the cluster (3 voters, 2 needed for quorum)."

checks:
  - id: all-nodes-ready
    severity: error
    title: All nodes are operating normally
    cure: "Remove any obsolete members, then repair the nodes that are not ready."
  - id: quorum-margin
    severity: error
    title: The cluster tolerates one node going offline
    cure: "Return the missing nodes to service, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The nodes agree on members and leader
    cure: "Remove obsolete members, and rejoin inactive ones."
  - id: no-foreign-work
    severity: error
    title: No other operation is in progress
    cure: Wait for the other operation to finish.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: verification-passed
    severity: error
    title: The last installation passed verification
    cure: Do not install over it. Contact the vendor.
  - id: versions-supported
    severity: error
    title: The upgrade path is tested (one minor version at a time)
    cure: Upgrade the whole cluster to the intermediate minor version first.
    parameters:
      paths: ">=2.8.0 <2.9.0 to >=2.8.0 <2.10.0, one minor at a time; >=2.9.0 <2.10.0 to >=2.9.0 <2.11.0, one minor at a time; >=2.10.0 <2.11.0 to >=2.10.0 <2.12.0, one minor at a time; >=2.11.0 <2.12.0 to >=2.11.0 <2.12.0, one minor at a time"
  - id: package-staged-everywhere
    severity: error
    title: The package is staged and verified on every node
    cure: Stage the package. Its SHA-256 must be the same on every node.
  - id: disk-free
    severity: error
    title: "12 GB of disk space is free in addition to the package"
    cure: "Free up disk space on the node, for example by removing old packages, backups and logs."
    parameters:
      bytes-min: "12000000000"
  - id: backup-recent
    severity: error
    title: The backup and its key are downloaded
    cure: Create the backup again. It cannot be restored without its key.
  - id: odd-voters
    severity: warning
    title: The number of voters is odd
    cure: Add or remove a node after the upgrade.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: "This is expected if you are continuing an upgrade. Finish it soon, because mixed versions can cause errors."

steps:
  - id: "0001"
    do: take-backup
    title: Create and download a backup and its key
    expected: 2 min
    warn-after: 10 min
    limit: 30 min

    # node-2
  - id: "0002"
    do: checks
    title: Check the cluster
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
    title: Quorum check before the restart
    node: node-2
    when: reboot-needed
    waits-for: Quorum check for node-2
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
    title: Wait for the node to be ready
    node: node-2
    waits-for: "node-2 ready and voting on 2.11.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-3
  - id: "0008"
    do: checks
    title: Check the cluster
    node: node-3
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0009"
    do: gate
    title: Quorum check
    node: node-3
    waits-for: Quorum check for node-3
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
    title: Quorum check before the restart
    node: node-3
    when: reboot-needed
    waits-for: Quorum check for node-3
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
    title: Wait for the node to be ready
    node: node-3
    waits-for: "node-3 ready and voting on 2.11.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # node-1
  - id: "0014"
    do: checks
    title: Check the cluster
    node: node-1
    waits-for: No blocking checks
    expected: 10 s
    limit: 2 min
  - id: "0015"
    do: gate
    title: Quorum check
    node: node-1
    waits-for: Quorum check for node-1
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
    title: Quorum check before the restart
    node: node-1
    when: reboot-needed
    waits-for: Quorum check for node-1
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
    title: Wait for the node to be ready
    node: node-1
    waits-for: "node-1 ready and voting on 2.11.0, stable for 2 min"
    expected: 4 min
    warn-after: 10 min
    limit: 15 min

    # the cluster
  - id: "0020"
    do: wait-all-ready
    title: Wait for all nodes to be ready
    waits-for: "All nodes ready, stable for 2 min"
    expected: 2 min
    warn-after: 10 min
    limit: 15 min
work:
  kind: upgrade
  from:
    - "2.10.0"
  to: "2.11.0"
