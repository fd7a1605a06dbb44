# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: pulse-reset
title: Downgrade or reset Pulse Secure and erase its data (guided)
system: pulse-secure
source:
  document: Junos Pulse Secure Access Cluster Upgrade
  section: Install Service Package
purpose: recovery
repairs: [not-ready, not-serving, partition, no-owner, two-owners, no-successor, keystore]
users:
  cut-off: true
  impact: >-
    Every member loses its configuration, accounts and network settings, and a FIPS appliance also its keys and certificates. To
    return to the previous version, roll back instead.
undo: Install the present version again, and import the configuration that you exported in the first step.
needs-package: false
stabilisation: $stabilisation

parameters:
  - id: package-version
    type: text
    title: Older version to install, or the running one for a reset
    format: '[0-9]+\.[0-9]+R[0-9]+(\.[0-9]+)?'
    example: 22.7R2.3
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}

obligations:
  - {id: data, title: The node has no data}

checks: [no-foreign-work]

steps:
  - once:
      steps:
        - do: manual
          phase: Prepare
          title: Collect the backups and packages
          instructions: >-
            Under Maintenance > Import/Export, save system.cfg and user.cfg, and note each member's network settings and licences. You
            also need the service package of {package-version}, and the serial console of each of these nodes: {nodes}. To get your
            settings back, you need an export from {package-version} or an older version.
          link: "https://{first-address}:{port}/admin"
          question: Are all of these prerequisites met?
          expected: 15 min
          limit: 24 h
  - outage:
      steps:
        - on-nodes:
            steps:
              - do: manual
                phase: Erase
                title: Reset {node}
                instructions: >-
                  If {node} is in a cluster, remove it under System > Clustering. Under Maintenance > System > Upgrade/Downgrade >
                  Install Service Package, choose the file of {package-version}, select "Delete all system and user data", and click
                  Install Now.
                link: "https://{address}:{port}/admin"
                question: Has the installation started?
                takes-node-away: true
                opens: data
                point-of-no-return: true
                expected: 20 min
                limit: 24 h
        - on-nodes:
            steps:
              - do: manual
                phase: Set up
                title: Set up {node} again
                instructions: >-
                  On the serial console of {node}, enter its network settings, and create the administrator that Quorate uses, with
                  access to the REST API. On {first-node}, import system.cfg and user.cfg or configure it from scratch; any other node
                  joins it under System > Clustering. If the certificate has changed, accept it with Cluster > Edit connection.
                link: "https://{address}:{port}/admin"
                question: Can the account that Quorate uses sign in again?
                closes: data
                expected: 20 min
                limit: 24 h
              - {do: run, action: runs-package, title: Check the version, if-fact: rest, expected: 2 s, limit: 30 min}
        - {do: wait-all-ready, title: Wait until every node is ready, expected: 3 min, limit: 30 min}
