# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: keepalived-update-keepalived
title: Upgrade keepalived itself from a repository
system: keepalived
source: {document: Keepalived User Guide, section: "Case Study, Failover using VRRP"}
needs-package: false
users:
  cut-off: false
  impact: >-
    The virtual addresses move to another node, which interrupts service for about a second and breaks open connections.
    While one node of a pair is offline, there is no standby.
undo: To go back, install the former versions that the report lists.
stabilisation: $stabilisation
parameters:
  - {id: version, type: text, title: Version to install, default: latest, format: '.+'}
  - {id: stabilisation, type: duration, title: How long a node must stay healthy before the next one starts (at least 10 s), default: 30 s}
obligations: [{id: keepalived-stopped, title: "Make sure that keepalived runs again, so that the node can take the virtual address"}]
steps:
  - on-nodes:
      steps:
        - {do: run, action: download-keepalived, title: Download and try the new version, expected: 10 s, limit: 60 min}
  - each:
      steps:
        - {do: checks, title: Check the cluster, expected: 2 s, limit: 2 min}
        - {do: gate, title: Check that the node can go offline, expected: 2 s, limit: 2 min}
        - {do: run, action: stop-keepalived, opens: keepalived-stopped, title: Stop keepalived, expected: 2 s, limit: 10 min}
        - {do: run, action: update-keepalived, title: Install the package, expected: 10 s, limit: 15 min}
        - {do: run, action: start-keepalived, closes: keepalived-stopped, title: Start keepalived, expected: 2 s, limit: 10 min}
        - {do: run, action: keepalived-is-current, title: Check that the new program runs, expected: 1 s, limit: 2 min}
        - {do: wait-back, title: Wait until the node is healthy, expected: 1 min, limit: 10 min}
  - once:
      steps:
        - {do: checks, title: Run the final cluster check, expected: 2 s, limit: 2 min}
