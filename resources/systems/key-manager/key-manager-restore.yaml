# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: key-manager-restore
title: Restore Key Manager from a backup of the same version (guided)
system: key-manager
source:
  document: PrivX Key Manager Installation Manual
  section: Backing Up Recovery Data
purpose: restore
repairs: [not-ready, not-serving]
users:
  cut-off: true
  impact: All servers are stopped together. Everything that Key Manager has recorded since the database backup is lost.
undo: Until you restore the database, cancelling starts everything again.
needs-package: false
stabilisation: $stabilisation

parameters:
  - {id: backup-version, type: text, title: The version that the backup was taken from, format: '[0-9]+\.[0-9]+\.[0-9]+', example: 7.0.0}
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}

obligations:
  - {id: programs, title: Make sure that the programs of supervisord run again}
  - {id: data, title: The restore may be incomplete}

checks: [no-foreign-work]

steps:
  - on-nodes:
      steps:
        - {do: run, action: fits-backup, phase: Prepare, title: Check the version, expected: 2 s, limit: 2 min}
  - once:
      steps:
        - do: manual
          title: Check the backup
          instructions: >-
            You need the database backup, and key-manager-settings.tar.gz of each server whose settings are lost. Running jobs are
            interrupted, so let them finish if you can. Stop any server that is not among these: {nodes}
          question: Are all of these prerequisites met?
          expected: 10 min
          limit: 24 h
  - outage:
      steps:
        - on-nodes:
            steps:
              - {do: run, action: stop-server, phase: Stop the services, title: Stop all Key Manager services, opens: programs, expected: 10 s, limit: 10 min}
              - {do: run, action: end-leftovers, title: Stop the remaining processes, expected: 2 s, limit: 5 min}
        - do: manual
          phase: Restore
          title: Restore the database
          instructions: Back up the database as it is now. Then restore your backup with the database's own tools.
          question: Is the database restored?
          opens: data
          point-of-no-return: true
          expected: 15 min
          limit: 24 h
        - do: manual
          title: Restore the settings files
          instructions: >-
            If a server has lost its settings, copy its own key-manager-settings.tar.gz to it, and unpack that as root with
            "tar -xzf FILE -C /". The services start next, so the database must be complete.
          question: Are the database and the settings complete?
          closes: data
          expected: 5 min
          limit: 24 h
        - on-nodes:
            steps:
              - {do: run, action: start-server, phase: Start the services, title: Start Key Manager, closes: programs, expected: 20 s, limit: 10 min}
        - {do: wait-all-ready, title: Wait until all servers are ready, expected: 5 min, limit: 15 min}
