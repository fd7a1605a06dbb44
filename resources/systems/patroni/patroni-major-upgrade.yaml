# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-major-upgrade
title: Upgrade PostgreSQL to a new major version
system: patroni
source: {document: PostgreSQL documentation, section: pg_upgrade}
needs-package: false
users:
  cut-off: true
  impact: "PostgreSQL is stopped while pg_upgrade runs. The rehearsal expects this outage: {expected-outage}."
undo: >-
  Until a client can reach the new version, a failure or a cancel brings the old one back, and no write is lost. Only if the new version
  fails its first start and the database has logical slots or rows in unlogged tables, the run stops and asks. Later, you can
  roll back onto the kept replica ({keep}) until you finish the upgrade, and lose the writes since.
rehearsal: {procedure: patroni-major-rehearsal, result: $expected-outage}
keeps: {node: $keep, finish: patroni-major-finish}
rollback: patroni-major-rollback
stabilisation: $stabilisation
checks: [all-nodes-ready, no-disagreements, no-foreign-work, node-conditions]
parameters:
  - {id: version, type: text, title: New major version, format: '[1-9][0-9]', example: "17"}
  - {id: keep, type: text, title: "Replica to keep on the old version for a rollback, or none (empty: Quorate chooses)", default: ""}
  - {id: archive-command, type: text, title: "archive_command of the new version, with its own place (not needed for pgBackRest)", default: ""}
  - {id: update-extensions, type: flag, title: Update the extensions in every database afterwards, default: false}
  - {id: stabilisation, type: duration, title: How long the cluster must stay healthy afterwards (at least 10 s), default: 10 s}
  - {id: expected-outage, type: text, title: "Expected outage (empty: as rehearsed)", default: ""}
values:
  - {id: release, title: Release of the new version, format: '[0-9][0-9a-z.]*'}
  - {id: forecast, title: Expected outage}
  - {id: kept-address, title: Address of the kept replica, format: '\S+:[0-9]+'}
  - {id: can-return, title: The kept replica has everything, format: yes|no}
  - {id: takes-over, title: The kept replica takes over, format: yes|no}
obligations:
  - {id: paused, title: "Patroni is paused, so it cannot fail over"}
  - {id: fenced, title: "The unit's drop-in quorate-major-upgrade.conf may keep Patroni from starting"}
  - {id: pooler, title: PgBouncer may be paused until it gets the signal USR2}
kinds: [member, database, delayed, delayed-database]
steps:
  # The schema may have changed since the rehearsal whose result the operator has seen.
  - on-nodes:
      steps:
        - {do: run, action: major-prepare, phase: Rehearse, title: Install the new version beside the old one, expected: 20 s, limit: 60 min, retry: {attempts-max: 1}}
  # The primary comes first, because it has the most to find.
  - on-nodes:
      nodes: leader
      steps:
        - {do: run, action: major-review, capture: release, title: Look for what would fail or be lost, expected: 3 s, limit: 30 min, retry: {attempts-max: 1}}
  - on-nodes:
      nodes: followers
      optional: true
      steps:
        - {do: run, action: major-review, capture: release, title: Look for what would fail or be lost, expected: 3 s, limit: 30 min, retry: {attempts-max: 1}}
  - on-nodes:
      nodes: leader
      steps:
        - do: run
          action: major-rehearse
          title: Upgrade a copy of the schema
          capture: forecast
          pattern: '^Expected outage: (.+)'
          expected: 15 s
          limit: 12 h
          retry: {attempts-max: 1}
  - outage:
      steps:
        - on-nodes:
            nodes: leader
            steps:
              - {do: run, action: major-pause, phase: Stop, opens: paused, title: Pause Patroni, expected: 5 s, limit: 15 min}
        - on-nodes:
            nodes: followers
            steps:
              - {do: run, action: major-detach, opens: fenced, title: Stop Patroni, expected: 2 s, limit: 2 min, retry: {attempts-max: 1}}
        - on-nodes:
            nodes: $keep
            optional: true
            steps:
              - {do: run, action: major-mark-kept, capture: kept-address, title: Reserve this replica for a rollback, expected: 1 s, limit: 1 min}
        - on-nodes:
            steps:
              - {do: run, action: major-pause-pooler, opens: pooler, title: Pause PgBouncer if it is there, expected: 1 s, limit: 1 min, retry: {attempts-max: 1}}
        - on-nodes:
            nodes: leader
            steps:
              - do: run
                action: major-stop-primary
                opens: fenced
                title: Stop the primary
                capture: can-return
                pattern: 'without asking: (yes|no)$'
                expected: 3 s
                limit: 60 min
              - {do: run, action: major-convert, phase: Upgrade, title: Run pg_upgrade, expected: 10 s, limit: 12 h}
              - do: run
                action: major-verify-new
                only-with: keep
                only-if: can-return
                title: Start the new version closed to clients and verify it
                expected: 2 s
                limit: 60 min
                retry: {attempts-max: 1}
              - {do: run, action: major-start-new, point-of-no-return: true, closes: fenced, title: Open the new version to clients, expected: 2 s, limit: 60 min}
        - on-nodes:
            steps:
              - {do: run, action: major-resume-pooler, closes: pooler, title: Resume PgBouncer if it is there, expected: 1 s, limit: 2 min}
        - on-nodes:
            nodes: leader
            steps:
              - {do: run, action: major-resume-patroni, closes: paused, title: Resume Patroni, expected: 2 s, limit: 2 min}
              - {do: run, action: major-upgrade-stanza, title: Upgrade the stanza of pgBackRest if it is used, expected: 1 s, limit: 10 min}
              - {do: run, action: major-first-statistics, title: Collect rough statistics, expected: 3 s, limit: 12 h}
        - on-nodes:
            nodes: $keep
            optional: true
            steps:
              - {do: run, action: major-keep, phase: Replicas, closes: fenced, title: Stop the replica and keep it, expected: 2 s, limit: 15 min}
        - on-nodes:
            nodes: followers
            except: $keep
            optional: true
            steps:
              - {do: run, action: major-rebuild, closes: fenced, title: Copy the new primary, expected: 30 s, limit: 24 h}
        - on-nodes:
            nodes: leader
            steps:
              - {do: run, action: major-restore-strict-mode, title: Restore strict synchronous mode if it was on, expected: 1 s, limit: 2 min}
        - on-nodes:
            nodes: leader
            steps:
              - do: run
                action: major-undo-primary
                phase: Undo
                when: undoing
                closes: fenced
                title: Start the old version again if its data is intact
                capture: takes-over
                pattern: 'takes over: (yes|no)$'
                limit: 15 min
        - on-nodes:
            nodes: $keep
            optional: true
            steps:
              - {do: run, action: major-take-over, when: undoing, closes: fenced, title: Otherwise promote the kept replica, limit: 60 min}
        - on-nodes:
            nodes: followers
            steps:
              - {do: run, action: major-rejoin, when: undoing, closes: fenced, title: Start Patroni again, limit: 5 min}
        - on-nodes:
            steps:
              - {do: run, action: major-resume-pooler, when: undoing, closes: pooler, title: Resume PgBouncer if it is there, limit: 2 min}
        - on-nodes:
            nodes: leader
            steps:
              - {do: run, action: major-undo-pause, when: undoing, closes: paused, title: Resume Patroni, limit: 2 min}
              - {do: run, action: major-replace-primary, when: undoing, closes: fenced, title: Copy the kept replica if it has taken over, limit: 24 h}
        - on-nodes:
            nodes: $keep
            optional: true
            steps:
              - {do: run, action: major-restore-strict-mode, when: undoing, closes: fenced, title: Restore strict synchronous mode if it was on, limit: 2 min}
        - {do: wait-all-ready, phase: Verify, title: Wait until the cluster is healthy, expected: 15 s, limit: 15 min}
  - on-nodes:
      steps:
        - {do: run, action: major-verify, title: Verify the version, expected: 1 s, limit: 2 min}
  - on-nodes:
      steps:
        - {do: run, action: major-verify-archive, when: leader, title: Verify that the log is archived, expected: 2 s, limit: 10 min}
        - {do: run, action: major-statistics, when: leader, title: Collect full statistics, expected: 5 s, limit: 24 h}
        - {do: run, action: extensions, when: leader, title: Look for outdated extensions, expected: 2 s, limit: 30 min}
  - on-nodes:
      steps:
        - {do: run, action: major-delete-old, only-without: keep, title: Delete the old version's data, expected: 2 s, limit: 60 min}
