# SPDX-License-Identifier: GPL-3.0-or-later
# Management and Security Server 14 as a virtual appliance. docs/systems/mss-vm.md says which lines are inferred.
format: 2
id: mss-vm
title: Management and Security Server 14 appliance
tested: stand-ins
ssh:
  user: root
  on-demand: true # an appliance runs no SSH server until an administrator starts it

settings:
  - {id: kubeconfig, title: Absolute path of the cluster's kubeconfig on your computer}

https:
  port: "443"

observe: kubernetes
poll:
  needs-version: false # Kubernetes knows only its own version, not the product's
  answers:
    ping: {request: {url: /ping}}
  jq: |
    (.kubernetes // {ready: false, reason: "The setting kubeconfig is empty."}) as $state
    | ($state | {ready, reason, instance, member, voters, errors, warnings})
    # Users are cut off for the whole update, so /ping must not decide whether a node is back.
    + {serving: .ping.ok,
       servingReason: "/ping gave \(.ping | if .status then "HTTP status \(.status)" else "no response" end).",
       problems: [$state.conditions // {} | to_entries[] | select(.key | test("-pressure$|^network-unavailable$"))
         | {id: "pressure", text: "\($node): \(.value)", effect: "degraded"}]}

rules:
  - majority: voters

console: https://$address:9443/
tls-endpoints: ["$address:443"]
certificate:
  instructions:
    - Sign in at https://$address/adminconsole and open Cluster Management > Settings.
    - Import certificate.pem in the Certificate panel and key.pem in the Private Key panel, then click Apply.
    - Wait a few minutes until every node serves the new certificate.

probe:
  title: Requests for /ping
  request: {url: /ping}

recovery:
  - title: Scale the cluster
    text: >-
      After an upgrade, users are cut off until "cspctl cluster scale" has run. Once every appliance is Ready and has the
      same updates, start SSH on one of them, and run that command as root.
    when: [not-serving]
  - title: Start the stopped nodes
    text: Power on every node. A node can take 15 minutes to become Ready.
    when: [not-ready]
  - title: Remove a lost node
    text: Use this if a node will not return, and most of the others are Ready.
    when: [not-ready]
    procedure: mss-vm-remove
  - title: Revert to the snapshots
    text: Everything that has changed since the snapshots is lost.
    procedure: mss-vm-revert

actions:
  ssh-works:
    check: PATH=$PATH:/opt/opentext/csp/bin command -v cspctl
    check-timeout: 10 s

  scale:
    run: PATH=$PATH:/opt/opentext/csp/bin cspctl cluster scale
    takes-node-away: false
    repeatable: true

  serves-users:
    check: {request: {url: /ping}}
    check-timeout: 15 min

  new-node-is-unknown:
    check:
      request:
        poll: true
        expect: |
          .answers.kubernetes.nodes
          | if any(.[].name | ascii_downcase + "."; startswith($new_node | ascii_downcase + "."))
            then error("\($new_node) is already a member. To replace a node, remove it first.") else true end
    check-timeout: 5 s

  new-node-is-ready:
    check:
      request:
        poll: true
        expect: |
          any(.answers.kubernetes.nodes[]?; (.name | ascii_downcase + "." | startswith($new_node | ascii_downcase + ".")) and .ready)
          or error("The cluster does not list \($new_node) as Ready.")
    check-timeout: 15 min

  # Prints a host that stays, and can therefore verify the removal.
  may-remove:
    request:
      poll: true
      print: |
        (.result | if .ready then .member else error("\($node) is not Ready. A node can be removed only while the cluster has quorum.") end) as $member
        | [.answers.kubernetes.nodes[]? | .self = (.name == $member)]
        | map(select(.name | ascii_downcase + "." | startswith($old_node | ascii_downcase + "."))) as $old
        | map(select(.ready | not).name) as $down
        | if ($old | length) != 1 then error("\($old_node) must name one of these nodes: \(map(.name) | join(", "))")
          elif length == 1 then error("The last node cannot be removed.")
          elif $old[0].ready and $down != [] then error("Repair or remove \($down | join(", ")) first.")
          elif $old[0].self then $nodes | split(" ") - [$node] | first
          else $node end
    takes-node-away: false
    repeatable: true

  is-removed:
    check:
      request:
        node: $witness
        poll: true
        expect: |
          (.result.ready or error("\($witness) is not Ready."))
          and (all(.answers.kubernetes.nodes[]?.name; ascii_downcase + "." | startswith($old_node | ascii_downcase + ".") | not)
            or error("The cluster still lists \($old_node)."))
    check-timeout: 15 min
