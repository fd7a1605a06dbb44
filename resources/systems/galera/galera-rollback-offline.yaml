# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: galera-rollback-offline
title: Roll back Galera with all nodes stopped
system: galera
purpose: rollback
target: $version
needs-package: false
source: {document: MariaDB documentation, section: Resetting the quorum}
users:
  cut-off: true
  impact: >-
    All nodes are stopped, and the servers go back to the former version. The one with the most transactions forms a new cluster,
    and the others join it.
undo: A joining node that needs a full transfer is overwritten. Where there is room, its data folder is copied first.
repairs: [not-ready, not-serving, partition, diverged, node-error, configuration, packages, unit, same-version]
stabilisation: 10 s
checks: [all-nodes-ready]
parameters:
  - {id: version, type: text, title: "Version to go back to, as the nodes reported it before the upgrade"}
  - {id: node-versions, type: text, title: Nodes that go back to another version, default: "", format: '(\S+=[0-9]\S* ?)*', example: db-2=10.11.18}
  - {id: new-revision, type: text, title: "Package version to revert, if only its revision was new", default: "", format: '([0-9][\w.+:~^-]*)?', example: 1.2.3-4}
values:
  - {id: position, title: Position in the cluster's history, format: 'none|[-0-9a-f]{36}:[0-9]+( recovered)?'}
  - {id: formed, title: History and cache of the new cluster, format: 'none|[-0-9a-f]{36}:-?[0-9]+:-?[0-9]+'}
obligations:
  - {id: stopped, title: Make sure that the service runs again}
steps:
  - outage:
      steps:
        - on-nodes:
            kinds: [member, arbiter]
            steps:
              - {do: run, action: stop-for-bootstrap, opens: stopped, title: Stop the service, expected: 3 s, limit: 20 min}
        - on-nodes:
            steps:
              - {do: run, action: roll-back-offline, title: Install the former version, expected: 30 s, limit: 15 min}
        - on-nodes:
            kinds: [member, arbiter]
            steps:
              - {do: run, action: read-position, capture: position, title: Read the node's position, expected: 5 s, limit: 1 h}
        - on-nodes:
            kinds: [member]
            steps:
              - {do: run, action: bootstrap, capture: formed, title: Form the cluster if this node is the most advanced, expected: 3 s, limit: 1 h}
        - on-nodes:
            kinds: [member]
            steps:
              - {do: run, action: keep-data, title: Copy the data if a full transfer will overwrite it, expected: 5 s, limit: 4 h}
        - on-nodes:
            kinds: [member, arbiter]
            steps:
              - {do: run, action: start-stopped, closes: stopped, title: Start the service, expected: 2 s, limit: 5 min}
        - on-nodes:
            kinds: [member]
            steps:
              - {do: run, action: await-join, title: Wait until the server has joined, expected: 10 s, limit: 2 h}
        - {do: wait-all-ready, title: Wait until all nodes are in sync, expected: 10 s, limit: 2 h}
