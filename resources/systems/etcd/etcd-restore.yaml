# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: etcd-restore
title: Restore etcd from a snapshot
system: etcd
purpose: restore
source: {document: etcd documentation, section: Disaster recovery}
users:
  cut-off: true
  impact: All members will be stopped. Keys, users, leases and alarms return to their state in the snapshot, which has no v2 data.
# `to` is the version of the snapshot. The installed one is never older.
versions:
  - {from: ">=0.0.0 <4.0.0", to: ">=3.4.27 <3.5.0", notice: "Revisions keep rising, unless the restore tool is older than etcd."}
  - {from: ">=0.0.0 <4.0.0", to: ">=3.5.10 <4.0.0", notice: "Revisions keep rising, unless the restore tool is older than etcd."}
  - {from: ">=0.0.0 <4.0.0", to: ">=0.0.0 <4.0.0", notice: "Restart all clients afterwards: revisions can fall, and watches would then miss changes."}
undo: The present data is moved aside on each host, not deleted. Cancelling puts it back, unless every member already has the snapshot.
repairs: [not-ready, not-serving, partition, diverged, no-successor, node-error, database-full, corrupt, data-lost, data, data-agrees, peers, quota]
stabilisation: 10 s
checks: [all-nodes-ready]
parameters:
  - {id: backup-time, type: text, title: When the snapshot was taken, default: ""}
  - {id: hosts-off, type: text, title: Hosts that are confirmed to be off, default: ""}
values:
  - {id: peer, title: Name and peer URLs of the member, format: '\S+ \S+ revisions-(rise|fall)'}
  - {id: started, title: Start of the restore, format: '[-0-9]+T[0-9:]+Z'}
  - {id: swapped, title: State of the snapshot, format: In place}
obligations:
  - {id: stopped, title: "Make sure that etcd runs again; the unit's drop-in quorate-restore.conf keeps it from starting while the members' data may differ"}
steps:
  - on-nodes:
      steps:
        - {do: run, action: read-peer, capture: peer, title: Read the member's configuration, expected: 2 s, limit: 2 min}
  - on-nodes:
      nodes: first
      steps:
        - {do: run, action: read-clock, capture: started, title: Choose a new cluster token, expected: 1 s, limit: 2 min}
  - on-nodes:
      steps:
        - {do: run, action: unpack-snapshot, title: "Verify and unpack the snapshot of {backup-time}", expected: 5 s, limit: 30 min}
  - outage:
      steps:
        - on-nodes:
            steps:
              - {do: run, action: stop-for-restore, opens: stopped, title: Stop etcd, expected: 3 s, limit: 5 min}
        - on-nodes:
            steps:
              - {do: run, action: swap-data, capture: swapped, title: Move the data aside and put the snapshot in place, expected: 2 s, limit: 5 min}
        - on-nodes:
            steps:
              - {do: run, action: start-restored, closes: stopped, point-of-no-return: true, title: Start etcd, expected: 2 s, limit: 5 min}
        - {do: wait-all-ready, title: Wait until all members are healthy, expected: 15 s, limit: 10 min}
  - on-nodes:
      nodes: first
      steps:
        - {do: run, action: prove-write, title: Check that the cluster accepts a write, expected: 2 s, limit: 2 min}
