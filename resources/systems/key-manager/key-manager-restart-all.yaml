# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: key-manager-restart-all
title: Restart all Key Manager servers together
system: key-manager
repairs: [not-ready, not-serving]
users:
  cut-off: true
  impact: All servers are stopped together. No jobs run, and the web interface and the API are unavailable until the end.
undo: A restart changes nothing that has to be undone.
needs-package: false
stabilisation: $stabilisation

parameters:
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}

obligations:
  - {id: programs, title: Make sure that the programs of supervisord run again}

checks: [no-foreign-work, {id: mixed-versions, severity: error, cure: Finish the upgrade or roll it back.}]

steps:
  - on-nodes:
      steps:
        - {do: run, action: is-licensed, phase: Prepare, title: Check the licence, expected: 2 s, limit: 2 min}
        - {do: run, action: workers-finished, title: Wait until the workers have finished, expected: 1 min, warn-after: 15 min, limit: 70 min}
  - outage:
      steps:
        - on-nodes:
            steps:
              - {do: run, action: stop-server, phase: Stop the services, title: Stop all Key Manager services, opens: programs, expected: 10 s, limit: 10 min}
              - {do: run, action: end-leftovers, title: Stop the remaining processes, expected: 2 s, limit: 5 min}
        - on-nodes:
            steps:
              - {do: run, action: start-server, phase: Start the services, title: Start Key Manager, closes: programs, expected: 20 s, limit: 10 min}
        - {do: wait-all-ready, title: Wait until all servers are ready, expected: 5 min, limit: 15 min}
