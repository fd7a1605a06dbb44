# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: patroni-stop-former-primary
title: Stop PostgreSQL on the former primary
system: patroni
purpose: recovery
needs-package: false
source: {document: Patroni documentation, section: Watchdog support}
users:
  cut-off: false
  impact: Its clients are disconnected. A node is stopped only if Patroni's store names another running primary.
undo: Its data folder is not changed. Writes that only it has are lost when you start it again, so copy that folder first if you need them.
repairs: [two-owners]
checks: [no-foreign-work]
steps:
  - on-nodes:
      steps:
        - {do: run, action: stop-former-primary, title: Stop Patroni and PostgreSQL, expected: 3 s, limit: 5 min}
