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
    master: {request: {node: $master, url: /$context/}} # so that the slaves can report its loss
  jq: |
    # A redirect to the sign-in page, or a demand for credentials, also shows that the application is running.
    def runs: .status // 0 | . >= 200 and . < 400 or . == 401;
    (.page | runs) as $ready
    | {ready: $ready,
       reason: "The page /\($settings.context)/ gave \(.page | if .status then "HTTP status \(.status)" else "no response" end).",
       serving: ($ready // null),
       problems: [select(.master | runs | not)
         | {id: "master-down", text: "The master, \($settings.master), is down, so changes are not replicated.", effect: "degraded"}],
       leader: ($node == $settings.master)}

rules:
  - at-least: 1

console: https://$address:$port/mss/
tls-endpoints: ["$address:$port"]

probe:
  title: Requests for the start page
  request: {url: /$context/, expect: .status < 400 or .status == 401}

recovery:
  - title: Bring the master back
    text: >-
      Start the master, or restore it from a backup of its MSSData folder. Its settings then overwrite those of the
      slaves.
    when: [master-down]
  - title: Make a slave the master
    text: Use this if the master will not return soon.
    when: [master-down]
    procedure: mss-legacy-promote

actions:
  page-answers:
    check: {request: {poll: true, expect: '.result.ready or error(.result.reason // "The server does not answer.")'}}
    check-timeout: 2 min

  all-listed:
    check:
      request:
        poll: true
        expect: |
          ($nodes | split(" ") | length) as $listed
          | $listed == ($server_count | tonumber)
            or error("The product has \($server_count) servers, but \($listed) are connected. Cancel the run, and connect each server once.")
    check-timeout: 2 s

  master-is-down:
    check:
      request:
        poll: true
        expect: |
          (.result.ready or error("\($node) does not respond, so it cannot become the master."))
          and (.answers.master.status == null or error("The master, \($master), still responds. Switch it off first."))
    check-timeout: 2 s
