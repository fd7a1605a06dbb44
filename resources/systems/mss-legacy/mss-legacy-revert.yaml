# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-legacy-revert
title: Restore the servers from snapshots or backups (guided)
system: mss-legacy
purpose: rollback
repairs: [not-ready, not-serving, master-down, "task:slave", "task:master", "task:slave-list", "task:standalone"]
users:
  cut-off: true
  impact: All servers are stopped together. Everything that has changed since the backups is lost.
undo: Once the nodes are reverted, only a snapshot of the newer state can bring it back.
needs-package: false
stabilisation: $stabilisation

parameters:
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}

obligations:
  - {id: stopped, title: Make sure that the servers run again}

checks: [no-foreign-work]

steps:
  - outage:
      steps:
        - do: manual
          title: Stop and restore all servers
          instructions: >-
            Make sure that you have a snapshot, or a copy of MSSData, of each of these servers: {nodes}. Stop MSS on all of
            them, and keep their present MSSData folders. Then revert each snapshot, or put each copy back into an installation of
            the version that it came from.
          question: Is every server restored?
          takes-node-away: true
          opens: stopped
          point-of-no-return: true
          expected: 20 min
          limit: 24 h
        - do: manual
          title: Start all servers
          instructions: >-
            Start the master first, because its settings overwrite those of the slaves. Then start the slaves, check each
            server's version, and click Test for each slave under Settings > Replication on the master.
          question: Did the test pass for every slave?
          closes: stopped
          expected: 10 min
          limit: 24 h
        - {do: wait-all-ready, title: Wait until all servers respond, expected: 2 min, limit: 15 min}
