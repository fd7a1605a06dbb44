# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-linux-scale
title: Scale the cluster after an upgrade
system: mss-linux
source:
  document: Management and Security Server Deployment Guide
  section: 6.3 Upgrading using the Linux installer
purpose: recovery
repairs: [not-serving, "step:scale"]
users:
  cut-off: false
  impact: Users can work again once the cluster is scaled.
undo: Nothing has to be undone.
needs-package: false

checks: [no-foreign-work]

steps:
  - on-nodes:
      steps:
        - {do: run, action: may-scale, title: Check that the node is Ready on the same version, expected: 2 s, limit: 2 min}
  - on-one:
      steps:
        - {do: run, action: scale, title: Scale the cluster, expected: 1 min, limit: 15 min}
  - on-nodes:
      steps:
        - {do: run, action: serves-users, title: Verify that the node serves users, expected: 2 s, limit: 20 min}
