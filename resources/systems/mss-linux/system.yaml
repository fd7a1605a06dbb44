# SPDX-License-Identifier: GPL-3.0-or-later
# Management and Security Server 14, installed with the Linux installer. docs/systems/mss-linux.md says which lines are inferred.
format: 2
id: mss-linux
title: Management and Security Server 14 on Linux
tested: stand-ins
ssh:
  sudo: true

settings:
  - {id: kubeconfig, title: "Absolute path of the cluster's kubeconfig on your computer (optional, for the Services pane)", default: ""}
  - {id: version-file, title: A file on the nodes whose rpm package has the product's version, default: /opt/opentext/csp/uninstall-mss.sh}

observe: kubernetes
poll:
  answers:
    # The node list calls a dead node Ready for a while, so the node's own API server is asked as well.
    api: {run: api_get /readyz}
    nodes: {run: api_get /api/v1/nodes}
    boot: {run: cat /proc/sys/kernel/random/boot_id}
    version: {run: 'timeout 6 rpm -q --queryformat "%{VERSION}" -f "$version_file"'}
    ping: {run: 'curl -ks -m 3 --noproxy "*" -o /dev/null -w "%{http_code}" "https://$(uname -n)/ping"'}
  jq: |
    def said: (.error + .text) | if . == "" then "no response" else .[:150] end;
    (.boot.text | rtrimstr("\n")) as $boot
    | (.nodes.json.items? // []) as $nodes
    | ($nodes | map(select(.status.nodeInfo.bootID == $boot))[0]) as $self
    | ($self.status.conditions // [] | map(select(.type == "Ready"))[0]) as $ready
    | (if .api.ok | not then "Kubernetes is not ready on this node: \(.api | said)"
       elif .nodes.ok | not then "The list of nodes cannot be read: \(.nodes | said)"
       elif $self == null then "The node has not reported to its cluster since it booted."
       elif $ready.status != "True" then "Kubernetes does not list the node as Ready. \($ready.message // "")"
       elif $self.spec.unschedulable then "The node is cordoned."
       elif .kubernetes != null and (.kubernetes.ready | not) then .kubernetes.reason
       else null end) as $reason
    | {ready: ($reason == null),
       reason: $reason,
       version: (if .version.ok then .version.text else null end),
       member: $self.metadata.uid,
       # The oldest node object is the same from every member, and differs between clusters.
       cluster: ($nodes | min_by([.metadata.creationTimestamp, .metadata.uid]) | .metadata.uid),
       voters: (if $nodes == [] then null else $nodes | length end),
       # Users are cut off for the whole upgrade, so /ping must not decide whether a node is back.
       warnings: [(.ping.text | select(startswith("2") | not) | "The node does not serve users: /ping gave HTTP status \(.)."),
         (.version | select(.ok | not) | "The version cannot be read; check the setting version-file: \(said)")]}

rules:
  - majority: voters

package:
  file-name: '^install.*?(?<version>[0-9]+\.[0-9]+\.[0-9]+).*\.sh$'
  check: |
    [ "$(head -c 2 "$package")" = '#!' ] || die "This file is not an installer script."

console: https://$address/adminconsole
tls-endpoints: ["$address:443"]
certificate:
  instructions:
    - Sign in at https://$address/adminconsole and open Cluster Management > Settings.
    - Import certificate.pem in the Certificate panel and key.pem in the Private Key panel, then click Apply.
    - Wait a few minutes until every node serves the new certificate.

procedures: {upgrade: ~} # the standard steps are not the vendor's

actions:
  # The installer gets no input: whether to trust a new PGP key is for a person to decide. Its exit status after a failed
  # verification is not documented, so the verification is repeated if Kubernetes does not come up.
  install:
    run: |
      PATH=$PATH:/opt/opentext/csp/bin
      installer=$package copy=/opt/opentext/quorate-installer
      chmod 744 "$package"
      # On a noexec mount, neither the installer nor what it unpacks beside itself could run.
      [ -x "$package" ] || { installer=$copy/${package##*/}; install -D -m 744 "$package" "$installer"; }
      (cd "${installer%/*}" && "$installer") ||
        die "The installer failed. If it asked a question, run $installer in a terminal, then confirm this step."
      rm -rf "$copy"
      for _ in 1 2 3 4 5; do ! api_get /version >/dev/null 2>&1 || exit 0; sleep 2; done
      cspctl verify || die "The verification failed. If zgrep was denied permission, check its AppArmor profile." \
        "Repeat 'cspctl verify' until it succeeds, run 'cspctl start' and 'cspctl enable', then confirm this step."
    installs: true

  enough-space:
    check: for folder in /opt/opentext /var/opt/opentext/csp; do require_space $folder $((200000000 + 2 * $(wc -c <"$package"))); done
    check-timeout: 2 s

  scale:
    run: PATH=$PATH:/opt/opentext/csp/bin cspctl cluster scale
    takes-node-away: false
    repeatable: true

  serves-users:
    check: |
      curl -fksS -m 5 --noproxy '*' -o /dev/null "https://$(uname -n)/ping" || { sleep 1; exit 1; }
    check-timeout: 15 min

  new-node-is-unknown:
    check:
      request:
        poll: true
        expect: |
          .answers.nodes.json.items
          | if any(.[].metadata.name | ascii_downcase + "."; startswith($new_node | ascii_downcase + "."))
            then error("\($new_node) is already a member. To replace a node, remove it first.") else true end
    check-timeout: 5 s

  new-node-is-ready:
    check:
      request:
        poll: true
        expect: |
          any(.answers.nodes.json.items[]?;
              (.metadata.name | ascii_downcase + "." | startswith($new_node | ascii_downcase + "."))
              and any(.status.conditions[]?; .type == "Ready" and .status == "True"))
          or error("The cluster does not list \($new_node) as Ready.")
    check-timeout: 15 min
