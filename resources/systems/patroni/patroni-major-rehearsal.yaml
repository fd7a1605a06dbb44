# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-major-rehearsal
title: Rehearse a major upgrade of PostgreSQL
system: patroni
source: {document: PostgreSQL documentation, section: pg_upgrade}
needs-package: false
users: {cut-off: false, impact: None. The running database is only read.}
undo: The new version's packages stay installed beside the old ones. Nothing else remains.
checks: [all-nodes-ready, no-foreign-work]
parameters:
  - {id: version, type: text, title: New major version, format: '[1-9][0-9]', example: "17"}
values:
  - {id: release, title: Release of the new version, format: '[0-9][0-9a-z.]*'}
  - {id: forecast, title: Expected outage}
kinds: [member, database, delayed, delayed-database]
steps:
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
