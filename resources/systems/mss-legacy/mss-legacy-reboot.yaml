# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: mss-legacy-reboot
title: Reboot servers one at a time (guided)
system: mss-legacy
users:
  cut-off: false
  impact: Clients of the node that restarts have to reconnect to another node.
undo: Nothing has to be undone.
needs-package: false
stabilisation: $stabilisation
repairs: [master-down] # during its own reboot

parameters:
  - {id: stabilisation, type: duration, title: How long a server must stay healthy before the next one starts (at least 10 s), default: 2 min}

checks:
  - {id: all-nodes-ready, title: Every server responds, cure: Start the servers that do not respond.}

obligations:
  - {id: load-balancer, title: The server is out of the load balancer}

steps:
  - each:
      steps:
        - {do: checks, title: Check the servers, expected: 2 s, limit: 2 min}
        - do: manual
          title: Take {node} out of the load balancer
          instructions: Stop the load balancer from sending users to {node}.
          question: Is {node} out of the load balancer?
          opens: load-balancer
          expected: 2 min
          limit: 24 h
        - {do: gate, title: Check that the server can go offline, expected: 2 s, limit: 2 min}
        - do: manual
          title: Reboot {node}
          instructions: >-
            Reboot {node}, or restart its MSS service if that is enough, and wait until you can sign in.
            Quorate cannot see the restart itself.
          link: "{scheme}://{address}:{port}/{context}/"
          question: Is {node} running again?
          takes-node-away: true
          expected: 5 min
          limit: 24 h
        - {do: wait-back, title: Wait until the server responds, expected: 2 min, warn-after: 10 min, limit: 15 min}
        - do: manual
          title: Return {node} to the load balancer
          instructions: Let the load balancer send users to {node} again.
          question: Is {node} back in the load balancer?
          closes: load-balancer
          expected: 2 min
          limit: 24 h
