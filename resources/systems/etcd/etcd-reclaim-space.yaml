# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: etcd-reclaim-space
title: Compact, defragment and disarm etcd
system: etcd
source: {document: etcd documentation, section: Maintenance}
purpose: recovery
repairs: [database-full]
needs-package: false
users:
  cut-off: false
  impact: Each member pauses while it is defragmented. Clients that read or watch an older revision have to start again from the current one.
undo: Old revisions cannot be brought back. The current value of every key is kept.
stabilisation: $stabilisation
parameters:
  - {id: stabilisation, type: duration, title: How long a node must stay healthy before the next one starts (at least 10 s), default: 10 s}
checks: [all-nodes-ready, no-disagreements, no-foreign-work]
steps:
  - on-one:
      steps:
        - {do: run, action: compact, title: Discard the old revisions, point-of-no-return: true, expected: 5 s, limit: 30 min}
  - each:
      steps:
        - {do: checks, title: Check the cluster, expected: 2 s, limit: 2 min}
        - {do: gate, title: Check that the node can go offline, expected: 2 s, limit: 2 min}
        - {do: run, action: move-leader, when: leader, title: Move the leadership to another member, expected: 5 s, limit: 10 min}
        - {do: run, action: defragment, title: Defragment the database, expected: 10 s, limit: 30 min}
        - {do: wait-back, title: Wait until the node is healthy, expected: 15 s, limit: 10 min}
  - on-one:
      steps:
        - {do: run, action: disarm, title: Clear the alarm if the database was full, expected: 2 s, limit: 5 min}
  - once:
      steps:
        - {do: checks, title: Run the final cluster check, expected: 2 s, limit: 2 min}
