# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-legacy-promote
title: Replace a lost master with a slave (guided)
system: mss-legacy
source:
  document: Technical note 7021591
  section: When the master server goes down
purpose: recovery
users:
  cut-off: false
  impact: >-
    The slaves keep running. The new master's settings overwrite those of all other servers, so changes that had not
    reached it are lost.
undo: Until another server points to the new master, you can make it a slave again and start the old master.
needs-package: false

parameters:
  - {id: new-master, type: text, title: The slave that becomes the master}

checks: [no-foreign-work]

steps:
  - on-nodes:
      nodes: $new-master
      steps:
        - do: manual
          title: Switch off {master}
          instructions: >-
            Make sure that the old master, {master}, is switched off and does not start again by itself. Take it out of the load
            balancer.
          question: Is {master} switched off?
          proof: master-is-down
          expected: 2 min
          limit: 24 h
        - do: manual
          title: Check the settings of {node}
          instructions: >-
            Copy the MSSData folder of every slave to a safe place. Then check the sessions, the access control and the security
            settings of {node}, because all servers will get them. With HTTPS, {node} and each other slave must trust each
            other's certificates.
          question: Is {node} configured as all servers should be?
          link: "{scheme}://{address}:{port}/{context}/"
          expected: 15 min
          limit: 24 h
        - do: manual
          title: Promote {node}
          instructions: >-
            Open Settings > Replication, select the role Master, and click Save Settings. Choose the transport and the
            passphrase that the slaves use, and save again. From version 12.5, wait until Database Status is Up.
          question: Is {node} saved as the master?
          link: "{scheme}://{address}:{port}/{context}/"
          expected: 2 min
          limit: 24 h
        - do: manual
          title: Point the other slaves to {node}
          instructions: >-
            On every other slave, open Settings > Replication. Replace {master} with the host name, port and servlet context of
            {node}, and click Test.
          question: Did the test pass on every other slave?
          point-of-no-return: true
          expected: 5 min
          limit: 24 h
        - do: manual
          title: Add the slaves on {node}
          instructions: >-
            Open Settings > Replication. For each slave, enter its host name, port and servlet context under Add Replication
            Slave Server and click Add to Table. Then select it and click Test.
          question: Did the test pass for every slave?
          link: "{scheme}://{address}:{port}/{context}/"
          proof: page-answers
          expected: 5 min
          limit: 24 h
        - do: manual
          title: Tell Quorate about the new master
          instructions: >-
            After this run, choose Cluster > Edit connection, remove {master}, and make {node} the setting master. If the old master
            returns, make it standalone before it can reach the others, and then add it as a slave.
          question: Have you noted this?
          expected: 1 min
          limit: 24 h
