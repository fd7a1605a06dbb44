# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: kubeadm-renew-certificates
title: Renew the certificates of Kubernetes
system: kubeadm
source: {document: Kubernetes documentation, section: Certificate Management with kubeadm}
needs-package: false
users:
  cut-off: false
  impact: Pods keep running. Clients of an API server that restarts have to reconnect. Copies of admin.conf keep their old expiry date.
undo: The old certificates stay valid until they expire. Each host keeps a copy in /var/lib/quorate.
stabilisation: $stabilisation
parameters:
  - {id: stabilisation, type: duration, title: How long a node must stay healthy before the next one starts (at least 10 s), default: 10 s}
repairs: [not-ready, not-serving, certificates]
checks: [no-foreign-work]
steps:
  - each:
      kinds: [control-plane]
      steps:
        - {do: run, action: renew-expired, title: Replace any expired certificates, expected: 2 s, limit: 15 min}
  - once:
      steps:
        - {do: wait-all-ready, title: Wait until all nodes are healthy, expected: 10 s, limit: 10 min}
  - each:
      kinds: [control-plane]
      steps:
        - {do: gate, title: Check that the node can go offline, expected: 2 s, limit: 2 min}
        - {do: run, action: hand-over, when: leader, title: Move the leadership to another member, expected: 2 s, limit: 5 min}
        - {do: run, action: renew, title: "Renew, restart and verify", expected: 1 min, limit: 30 min}
        - {do: wait-back, title: Wait until the node is healthy, expected: 10 s, limit: 10 min}
  - on-nodes:
      kinds: [control-plane]
      steps:
        - {do: run, action: all-renewed, title: Check that no certificate was left out, expected: 1 s, limit: 2 min}
