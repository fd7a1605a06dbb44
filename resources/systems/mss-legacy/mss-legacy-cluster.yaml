# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-legacy-cluster
title: Upgrade to 12.7 or 12.8 and form a cluster (guided)
system: mss-legacy
source:
  document: Management and Security Server 12.8 Installation Guide
  section: Upgrade Replicated Servers
requires: {nodes-min: 2, fact: master-listed, reason: "Connect at least two servers, and name one of them in the setting master"}
versions:
  - {from: ">=12.2.0 <12.7.0", to: ">=12.7.0 <12.9.0", notice: Clustering replaces replication. The vendor recommends at least three servers.}
method: {keeps-cluster: false}
users:
  cut-off: true
  impact: Each server is unavailable while it is upgraded. Until the end, changes on one server do not reach the others.
needs-package: false
from: $running-version
target: $version
stabilisation: $stabilisation
repairs: [master-down] # during its own upgrade
rollback: mss-legacy-revert
undo: >-
  Until the first server is upgraded, mss-legacy-replicate enables replication again. After that, you can roll back only to
  backups or snapshots of your own.

parameters:
  - {id: running-version, type: text, title: The version that the servers run now}
  - {id: version, type: text, title: The version that you are going to install}
  - {id: stabilisation, type: duration, title: How long a server must stay healthy before the next one starts (at least 10 s), default: 2 min}

values:
  - {id: server-count, title: Number of servers, format: '[0-9]+'}

obligations:
  - {id: standalone, title: The servers are in standalone mode}

checks:
  - {id: all-nodes-ready, title: Every server responds, cure: Start the servers that do not respond.}
  - {id: no-disagreements, title: Every server is listed once, cure: Edit the connection and list each server once.}
  - {id: snapshot-taken, title: Snapshots or backups of the servers were taken, cure: "Take a snapshot of every server, or copy its MSSData folder."}

steps:
  - on-nodes:
      nodes: leader
      steps:
        - do: manual
          phase: Prepare
          title: Compare the list of servers
          instructions: >-
            Quorate cannot read which servers replicate. In the Administrative WebStation, open Settings > Replication, and
            compare the master and its table of slaves with these servers: {nodes}
          question: How many servers are there, including the master?
          link: "{scheme}://{address}:{port}/{context}/"
          capture: server-count
          expected: 2 min
          limit: 24 h
        - {do: run, action: all-listed, title: Check that every server is connected, expected: 2 s, limit: 2 min}
  - once:
      steps:
        - do: manual
          title: Make every server standalone
          instructions: >-
            On each slave, open Settings > Replication, select the role Standalone, and save. Only then do the same on the master,
            {master}.
          link: "{scheme}://{first-address}:{port}/{context}/"
          question: Are all servers standalone?
          opens: standalone
          expected: 5 min
          limit: 24 h
  - each:
      steps:
        - {do: checks, phase: Upgrade the nodes, title: Check the servers, expected: 2 s, limit: 2 min}
        - {do: gate, title: Check that the server can go offline, expected: 2 s, limit: 2 min}
        - do: manual
          title: Upgrade {node} to {version}
          instructions: >-
            Run the vendor's installer on {node}, as the Installation Guide of version {version} describes. Quorate cannot read the
            version, so verify it yourself.
          link: "{scheme}://{address}:{port}/{context}/"
          look-for: The Administrative WebStation opens and shows version {version}.
          question: Does {node} run version {version}?
          takes-node-away: true
          installs: true
          point-of-no-return: true
          expected: 20 min
          limit: 24 h
        - {do: wait-back, title: Wait until the server responds, expected: 2 min, warn-after: 10 min, limit: 15 min}
  - once:
      steps:
        - do: manual
          phase: Form the cluster
          title: Join the servers to {master}
          instructions: |-
            Continue only if all servers run the same version. If that is still the old one, enable replication again instead.
            1. On {master}, open Configure Settings > Clustering, and select the Database Network Adapter that the others can reach.
            2. On each other server, do the same, and join it to {master}. It loses its own configuration.
            3. Give each server the activation files, package data and Credential Store settings of {master}. They are not replicated.
            4. After this run, clear the setting master in Quorate.
          link: "{scheme}://{master}:{port}/{context}/"
          look-for: The list of nodes on {master} has every server.
          question: Do the servers share their configuration again?
          closes: standalone
          expected: 20 min
          limit: 24 h
  - on-nodes:
      steps:
        - {do: run, action: page-answers, title: Verify that the server responds, expected: 2 s, limit: 5 min}
