# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-vm-remove
title: Remove a node from the cluster (guided)
system: mss-vm
source:
  document: Management and Security Server Deployment Guide
  section: 3.4 Uninstalling; 4.2 Clustering
purpose: recovery
users:
  cut-off: false
  impact: The other nodes keep serving. The removed node loses its data, and its sessions end.
undo: A removed node can return only as a new installation that joins the cluster.
needs-package: false

parameters:
  - {id: old-node, type: text, title: "The node to remove, named as under Cluster Management > Nodes", format: host-name, example: mss-3}

values:
  - {id: witness, title: A node that stays in the cluster}

checks: [no-foreign-work]

steps:
  - on-one:
      steps:
        - {do: run, action: may-remove, title: Check that the node can be removed, capture: witness, expected: 2 s, limit: 2 min}
        - do: manual
          title: Delete {old-node}
          instructions: >-
            Take {old-node} out of the load balancer or the cluster's DNS name. Open Cluster Management > Nodes, check that no
            other node has failed in the meantime, and click Delete next to {old-node}.
          question: Have you deleted {old-node}?
          link: "https://{address}/adminconsole"
          proof: is-removed
          point-of-no-return: true
          expected: 5 min
          limit: 24 h
        - do: manual
          title: Retire {old-node}
          instructions: >-
            If {old-node} still runs, open Products in its console on port 9443, and uninstall each product. Otherwise, make
            sure that it stays switched off.
          question: Is {old-node} uninstalled or switched off?
          expected: 10 min
          limit: 24 h
        - do: manual
          title: Remove {old-node} from Quorate
          instructions: >-
            If {old-node} is listed in Quorate, remove it with Cluster > Edit connection after this run. Until then, Quorate reports
            it as unavailable. If the number of nodes is now even, join another one.
          question: Have you noted this?
          expected: 1 min
          limit: 24 h
