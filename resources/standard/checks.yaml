# SPDX-License-Identifier: GPL-3.0-or-later
# The defaults of each check. `standard` says which procedures have it among their standard checks.
all-nodes-ready:
  standard: always
  title: Every node is ready
  cure: Repair the nodes that are not ready before you continue.
quorum-margin:
  standard: without-outage
  title: The cluster stays available without one node
  cure: Restore the unavailable nodes, or lower the reserve.
no-disagreements:
  standard: always
  title: The nodes agree on the state of the cluster
  cure: Check the network between the nodes, and that you listed every member once.
no-foreign-work:
  standard: always
  title: No other maintenance is in progress
  cure: Wait until the other maintenance has finished.
node-conditions:
  standard: always
  title: No node reports an error
  cure: Correct the error that the node reports.
versions-supported:
  standard: with-paths
  title: The upgrade path is supported
  cure: Choose a package that the procedure supports for the running version.
package-staged-everywhere:
  standard: with-package
  title: The package is staged on every node
  cure: Stage the package on every node.
backup-recent:
  standard: with-backup
  title: A backup is downloaded before the first change
  cure: Create a new backup.
mixed-versions:
  standard: with-target
  severity: warning
  title: All nodes run the same version
  cure: This is expected when you continue an interrupted upgrade.
  before-each-node: false
disk-free:
  title: Every node has enough free disk space
  cure: Free some disk space on the node.
verification-passed:
  title: The last installation passed verification
  cure: Repair the node or restore its snapshot. Do not install over it.
odd-voters:
  severity: warning
  title: The number of voters is odd
  cure: Add or remove a node afterwards.
  before-each-node: false
snapshot-taken:
  severity: warning
  title: Every node has a snapshot
  cure: Take a snapshot of every node. Snapshots are the only way to roll back.
  before-each-node: false
activations-current:
  severity: warning
  title: No activation file is obsolete
  cure: Remove the older files on the Products tab, or users may be disconnected after the upgrade.
  before-each-node: false
