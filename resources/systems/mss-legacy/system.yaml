# SPDX-License-Identifier: GPL-3.0-or-later
# Management and Security Server 12.2 to 12.6 with replication. It has no machine interface, so Quorate only probes its web
# server. docs/systems/mss-legacy.md says which lines are inferred.
format: 2
id: mss-legacy
title: Management and Security Server before 14
tested: stand-ins
ssh:
  shell: none

settings:
  - {id: master, title: "The master, named as in the list of hosts"}
  - {id: port, title: HTTPS port, default: "443"}
  - {id: scheme, title: "https, or http for servers without TLS (also set the port)", default: https}
  - {id: context, title: Servlet context, default: mss}

https:
  port: $port
  scheme: $scheme

poll:
  needs-version: false
  answers:
    page: {request: {url: /$context/}}
  jq: |
    # A redirect to the sign-in page, or a demand for credentials, also shows that the application is running.
    (.page.status // 0 | . >= 200 and . < 400 or . == 401) as $ready
    | {ready: $ready,
       reason: "The page /\($settings.context)/ gave \(.page | if .status then "HTTP status \(.status)" else "no response" end).",
       leader: ($node == $settings.master)}

rules:
  - at-least: 1

console: https://$address:$port/mss/
tls-endpoints: ["$address:$port"]

actions:
  page-answers:
    check: {request: {poll: true, expect: '.result.ready or error(.result.reason // "The server does not answer.")'}}
    check-timeout: 2 min
