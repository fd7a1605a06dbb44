# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-legacy-replicate
title: Set up replication (guided)
system: mss-legacy
source:
  document: Enabling and Configuring Replication, technical note 7021590
  section: Managing Certificates; Configuring Replication; Copying Package Data
versions:
  - {from: ">=12.2.0 <12.7.0", to: ">=12.2.0 <12.7.0"}
requires: {nodes-min: 2, fact: master-listed, reason: "Connect at least two servers, and name one of them in the setting master"}
users:
  cut-off: false
  impact: The servers keep running. The master's sessions, access control and security settings overwrite those of the slaves.
needs-package: false
undo: You can make each server standalone again, slaves first. That does not bring back the settings that a slave had before.

parameters:
  - {id: http, type: flag, title: "The servers replicate over unencrypted HTTP, so they exchange no certificates", default: false}

checks:
  - {id: all-nodes-ready, title: Every server responds, cure: Start the servers that do not respond.}
  - {id: no-disagreements, title: Every server is listed once, cure: Edit the connection and list each server once.}

steps:
  - on-nodes:
      nodes: leader
      steps:
        - do: manual
          phase: Exchange certificates
          title: Make the master {node} trust the slaves
          only-without: http
          instructions: >-
            Open Security Setup > Certificates and view the trusted certificate list. If it has the CA that issued a slave's
            certificate, verify that CA's expiry date, subject and issuer. Otherwise, save the slave's certificate as a .crt file with
            a browser or with "Check trust between servers" in Quorate, and copy it to MSSData/certificates on {node}. Click Import, enter the file name, its
            password if it has one, and a friendly name, and click Submit.
          link: "{scheme}://{address}:{port}/{context}/"
          look-for: The list has the certificate or the CA of every slave.
          question: Does {node} trust every slave?
          expected: 10 min
          limit: 24 h
  - on-nodes:
      nodes: followers
      steps:
        - do: manual
          title: Make the slave {node} trust the master
          only-without: http
          instructions: >-
            Open Security Setup > Certificates and view the trusted certificate list. Unless it has the valid CA that issued the
            certificate of {master}, copy that certificate as a .crt file to MSSData/certificates on {node} and import it.
          link: "{scheme}://{address}:{port}/{context}/"
          look-for: The list has the certificate or the CA of {master}.
          question: Does {node} trust the master?
          expected: 5 min
          limit: 24 h
  - on-nodes:
      nodes: leader
      steps:
        - do: manual
          phase: Enable replication
          title: Make {node} the master
          instructions: >-
            In the Administrative WebStation, open Settings > Replication, select the role Master, change the concurrency lock
            timeout if 180 seconds does not suit you, and click Save Settings. Then choose the transport, keep the default passphrase
            or enter your own, and save again. Use HTTPS if the Security tab sets it as the access protocol.
          link: "{scheme}://{address}:{port}/{context}/"
          look-for: The page shows the transport settings. From version 12.5, wait until Database Status is Up.
          question: Is {node} saved as the master?
          expected: 3 min
          limit: 24 h
  - on-nodes:
      nodes: followers
      steps:
        - do: manual
          title: Make {node} a slave
          instructions: >-
            The master's sessions, access control and security settings will overwrite those of {node}. Open Settings > Replication,
            select the role Slave, set the lock timeout, and click Save Settings. Choose the master's transport and passphrase, and
            save again. Under Add Replication Master Server, enter the host name of {master}, its port and its servlet context, then
            click Add and Test.
          link: "{scheme}://{address}:{port}/{context}/"
          look-for: The Test Result column says Pass. From version 12.5, Database Status is Up.
          question: Did the test from {node} to the master pass?
          point-of-no-return: true
          expected: 3 min
          limit: 24 h
  - on-nodes:
      nodes: leader
      steps:
        - do: manual
          title: Add the slaves on {node}
          instructions: >-
            Open Settings > Replication. For each slave, enter its host name, port and servlet context under Add Replication Slave
            Server and click Add to Table. Then select it and click Test.
          link: "{scheme}://{address}:{port}/{context}/"
          look-for: The Test Result column says Pass for every slave, and there is no error at the top of the page.
          question: Did the test pass for every slave?
          expected: 5 min
          limit: 24 h
  - on-nodes:
      nodes: followers
      steps:
        - do: manual
          phase: Copy package data
          title: Copy to {node} what is not replicated
          instructions: >-
            If the master has packages for Windows sessions, delete the .zip and .msi files in MSSData/deploy/packages on {node} and
            copy the master's there. Repeat that whenever the packages change. To test it, sign in to {node} as a user who gets a
            package, from a client that has it neither installed nor in its Temp\AttachmatePkgs folder. The tabs Certificates,
            Security Proxy, Secure Shell and Credential Store are not replicated either, so configure them on {node} itself.
          link: "{scheme}://{address}:{port}/{context}/"
          question: Does {node} have the master's packages and its own security settings?
          expected: 5 min
          limit: 24 h
        - {do: run, action: page-answers, title: Verify that the slave responds, expected: 2 s, limit: 5 min}
