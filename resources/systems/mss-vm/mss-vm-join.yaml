# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-vm-join
title: Join an appliance to the cluster (guided)
system: mss-vm
source:
  document: Management and Security Server Deployment Guide
  section: 4.2.1 Clustering when using the appliance
versions:
  - {from: ">=14.0.0 <15.0.0", to: ">=14.0.0 <15.0.0"}
users:
  cut-off: false
  impact: The cluster keeps serving. The new node loses its own application data and gets the cluster's.
needs-package: false
undo: You can remove the node again under Cluster Management > Nodes, but its former data is lost once it has joined.

parameters:
  - {id: new-node, type: text, title: Host name of the node that joins, format: host-name, example: mss-4.example.com}

checks: [all-nodes-ready, no-disagreements, no-foreign-work]

steps:
  - on-one:
      steps:
        - {do: run, action: new-node-is-unknown, title: Verify that the node is not a member yet, expected: 2 s, limit: 2 min}
        - do: manual
          title: Prepare {new-node}
          instructions: >-
            Install the same products on {new-node} as on the cluster, and make sure that it is healthy. Joining deletes its
            application data, such as configured sessions. If it replaces a node, remove that node from the cluster first.
          question: Does {new-node} have the same products, and may its data be deleted?
          expected: 5 min
          limit: 24 h
        - {do: checks, title: Check the cluster, expected: 2 s, limit: 2 min}
        - do: manual
          title: Join {new-node} to the cluster
          instructions: >-
            Sign in to the console of {new-node} as root and open Cluster. Enter {address}, the user root and the root password of
            {node}, then click Join Cluster. Joining takes 5 to 15 minutes.
          link: "https://{new-node}:9443/"
          look-for: Cluster Status lists every node as Ready.
          question: Have you started the join?
          proof: new-node-is-ready
          point-of-no-return: true
          expected: 10 min
          limit: 24 h
        - do: manual
          title: Add {new-node} to Quorate
          instructions: >-
            After this run, add {new-node} with Cluster > Edit connection. Until then, Quorate reports an unlisted member and
            takes no node offline. If the number of nodes is now even, join another one.
          question: Have you noted this?
          expected: 1 min
          limit: 24 h
