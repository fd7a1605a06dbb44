# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-major-rollback
title: Go back to the former major version of PostgreSQL
system: patroni
source: {document: PostgreSQL documentation, section: pg_upgrade}
needs-package: false
purpose: rollback
users:
  cut-off: true
  impact: >-
    What clients have written to the new version is lost. PostgreSQL is stopped until the kept replica ({keep}) has become the
    primary. There is no standby until the others have been copied.
undo: Until the kept replica is promoted, a failure or a cancel starts the upgraded nodes again.
releases: $keep
stabilisation: $stabilisation
checks: [no-foreign-work]
# The upgraded nodes may be in any state, because their data is set aside.
repairs: [not-ready, not-serving, no-owner, no-successor, paused, node-error, archiver, configuration, postgresql-configuration, recovery-flags,
  running-backup, suspended, synchronous-standby, pending-settings, start-files, "task:paused", "task:fenced", "task:pooler"]
parameters:
  - {id: keep, type: text, title: The kept replica (Quorate fills it in), default: ""}
  - {id: stabilisation, type: duration, title: How long the cluster must stay healthy afterwards (at least 10 s), default: 10 s}
obligations:
  - {id: fenced, title: "The unit's drop-in quorate-major-upgrade.conf may keep Patroni from starting"}
kinds: [member, database, delayed, delayed-database]
steps:
  - outage:
      steps:
        - on-nodes:
            except: $keep
            steps:
              - {do: run, action: major-abandon, opens: fenced, title: Stop the upgraded node for good, expected: 3 s, limit: 5 min, retry: {attempts-max: 1}}
        - on-nodes:
            nodes: $keep
            steps:
              - {do: run, action: major-promote, point-of-no-return: true, title: Promote the kept replica, expected: 10 s, limit: 30 min}
              - {do: run, action: major-upgrade-stanza, title: Upgrade the stanza of pgBackRest if it is used, expected: 1 s, limit: 10 min}
        - on-nodes:
            steps:
              - {do: run, action: major-resume-pooler, title: Resume PgBouncer if it is there, expected: 1 s, limit: 2 min}
        - on-nodes:
            except: $keep
            steps:
              - {do: run, action: major-rebuild-old, closes: fenced, title: Move the upgraded data aside and copy the primary, expected: 30 s, limit: 24 h}
        - on-nodes:
            nodes: $keep
            steps:
              - {do: run, action: major-restore-strict-mode, title: Restore strict synchronous mode if it was on, expected: 1 s, limit: 2 min}
        - on-nodes:
            except: $keep
            steps:
              - {do: run, action: major-rejoin, when: undoing, closes: fenced, title: Start Patroni again, limit: 5 min}
        - {do: wait-all-ready, title: Wait until the cluster is healthy, expected: 15 s, limit: 15 min}
  - on-nodes:
      steps:
        - {do: run, action: major-delete-linked, title: Delete what the upgrade has left, expected: 2 s, limit: 60 min}
  - on-nodes:
      steps:
        - {do: run, action: major-verify-archive, when: leader, title: Verify that the log is archived, expected: 2 s, limit: 10 min}
