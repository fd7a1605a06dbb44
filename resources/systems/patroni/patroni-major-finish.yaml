# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-major-finish
title: Finish the major upgrade of PostgreSQL
system: patroni
source: {document: PostgreSQL documentation, section: pg_upgrade}
needs-package: false
users: {cut-off: false, impact: None. The primary is read once for the copy.}
undo: The kept replica and all data of the old version are deleted, so only a backup leads back afterwards.
releases: $keep
stabilisation: $stabilisation
checks: [no-foreign-work]
parameters:
  - {id: keep, type: text, title: The kept replica (Quorate fills it in), default: ""}
  - {id: stabilisation, type: duration, title: How long the cluster must stay healthy afterwards (at least 10 s), default: 10 s}
kinds: [member, database, delayed, delayed-database]
steps:
  - on-nodes:
      nodes: $keep
      steps:
        - {do: run, action: major-rebuild-kept, point-of-no-return: true, title: Copy the new primary, expected: 30 s, limit: 24 h}
  - on-nodes:
      steps:
        - {do: run, action: major-restore-strict-mode, title: Restore strict synchronous mode if it was on, expected: 1 s, limit: 2 min}
  - once:
      steps:
        - {do: wait-all-ready, title: Wait until the cluster is healthy, expected: 15 s, limit: 15 min}
  - on-nodes:
      steps:
        - {do: run, action: major-delete-old, title: Delete the old version's data, expected: 2 s, limit: 60 min}
