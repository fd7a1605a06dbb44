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
    (.kubernetes // {ready: false, reason: "The setting kubeconfig is empty."}) as $node
    | ($node | {ready, reason, instance, member, voters, errors})
    # Users are cut off for the whole update, so /ping must not decide whether a node is back.
    + {warnings: (($node.warnings // [])
                  + [.ping | select(.ok | not) | "The node does not serve users: /ping gave \(.status // "no response")."])}

rules:
  - majority: voters

console: https://$address:9443/
tls-endpoints: ["$address:443"]
certificate:
  instructions:
    - Sign in at https://$address/adminconsole and open Cluster Management > Settings.
    - Import certificate.pem in the Certificate panel and key.pem in the Private Key panel, then click Apply.
    - Wait a few minutes until every node serves the new certificate.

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
