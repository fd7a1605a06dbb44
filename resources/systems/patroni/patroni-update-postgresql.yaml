# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-update-postgresql
title: Update PostgreSQL to a newer minor release
system: patroni
source: {document: PostgreSQL documentation, section: "Log-Shipping Standby Servers, Planning"}
needs-package: false
kinds: [member, database, delayed, delayed-database]
users:
  cut-off: false
  impact: >-
    Clients of a replica are disconnected while it restarts. The switchover disconnects the clients of the primary, and
    writes fail for a few seconds. In strict synchronous mode, writes also wait while the last synchronous standby is offline.
undo: A minor release keeps the format of the data. To go back, install the former versions that the report lists.
stabilisation: $stabilisation
parameters:
  - {id: version, type: text, title: Version to install (empty for the one that each host prefers), default: ""}
  - {id: stabilisation, type: duration, title: How long a node must stay healthy before the next one starts (at least 10 s), default: 1 min}
  - {id: wait-for-transactions, type: flag, title: Wait for long transactions instead of aborting them, default: false}
  - {id: update-extensions, type: flag, title: Update the extensions in every database afterwards, default: false}
steps:
  - on-nodes:
      steps:
        - {do: run, action: download-postgresql, title: Download and try the new version, expected: 30 s, limit: 60 min}
  - each:
      steps:
        - {do: run, action: no-long-transactions, only-with: wait-for-transactions, title: Wait for long transactions, expected: 2 s, limit: 10 min}
        - {do: checks, title: Check the cluster, expected: 2 s, limit: 2 min}
        - {do: gate, title: Check that the node can go offline, expected: 2 s, limit: 2 min}
        - {do: run, action: switchover, when: leader, title: Run a checkpoint and switch over, expected: 10 s, limit: 10 min}
        - {do: run, action: update-postgresql, title: Install the updates and restart PostgreSQL, expected: 30 s, limit: 30 min}
        - {do: wait-back, title: Wait until the node is healthy, expected: 1 min, limit: 10 min}
  - on-nodes:
      steps:
        - {do: run, action: extensions, when: leader, title: Look for outdated extensions, expected: 2 s, limit: 30 min}
  - once:
      steps:
        - {do: checks, title: Run the final cluster check, expected: 2 s, limit: 2 min}
