# SPDX-License-Identifier: GPL-3.0-or-later
# etcd 3.4 and later (docs/systems/etcd.md)
format: 2
id: etcd
title: etcd
ssh: {sudo: true}
service: etcd
package: {kind: [deb, rpm, tarball]}

settings:
  - {id: endpoint, title: Client URL of the local member on each node, default: "http://127.0.0.1:2379"}
  - {id: http-endpoint, title: URL for HTTP requests (if etcd serves them on a separate port), default: ""}
  - {id: ca-file, title: Path of the CA certificate on the nodes (for TLS), default: ""}
  - {id: cert-file, title: Path of the client certificate on the nodes (for TLS), default: ""}
  - {id: key-file, title: Path of the client certificate's key on the nodes (for TLS), default: ""}
  - {id: etcdctl, title: Path of etcdctl on the nodes, default: ""}
  - {id: etcd-user, title: etcd user with the root role (for user authentication), default: root}
  - {id: etcd-password, title: Password of the etcd user, secret: true, optional: true}

kinds:
  learner: {title: Learner, voter: false}

discover:
  answers:
    etcd: {run: etcd_find, as: pairs}
  # While etcd starts, stops or hangs, what worked before is better than a guess.
  jq: |
    (.etcd.pairs | if .silent and $previous.endpoint then . + ($previous | {kind, endpoint, "ca-file", "cert-file", "key-file"}) else . end) as $found
    | ($found["cannot-administer"] // ""
       | if test("authentication failed") then "etcd rejected the password. Correct the setting etcd-user or the secret etcd-password."
         elif test("etcdserver: (user|permission)") then "etcd requires a user with the root role. Give the secret etcd-password, and the setting etcd-user unless it is root."
         elif test("^$|^curl|deadline|etcdserver") then null
         else "etcd's JSON gateway cannot be used, and etcdctl failed (\(rtrimstr("."))). Install etcdctl, owned by root, or correct the setting etcdctl." end) as $denial
    | {found: ($found.endpoint != null),
       settings: ($found | {unit, program, "installed-by", packages, kind, endpoint, "http-endpoint", "ca-file", "cert-file", "key-file", etcdctl}),
       certificates: [.etcd.text | splits("\n") | capture("^certificate=(?<use>[^|]+)\\|((?<file>/.*)|(?<endpoint>.*))") | with_entries(select(.value))],
       problems: [$found.missing // empty | "\(.) is not installed, so etcd cannot be asked. Install it."],
       refuses: ({"take-backup": $denial, restart: $found["cannot-restart"], install: $found["cannot-install"],
                  "install-with-apt": $found["cannot-install"]} | with_entries(select(.value)))}

poll:
  answers:
    status: {run: etcd_status}
    health: {run: etcd_health}
    members: {run: etcd_members}
    # Without a service, the process ID and start time identify the instance.
    process: {run: '[ -n "$unit" ] || cut -d " " -f 1,22 "/proc/$(etcd_pid || echo 0)/stat" || echo stopped'}
  jq: |
    (.status.json | (arrays | .[0].Status) // objects // {}) as $status
    | (.health.json | objects // {}) as $health
    | (.members.json.members? // null) as $members
    | (.process.text | rtrimstr("\n")) as $process
    | (if $process == "stopped" then {reason: "etcd is not running."}
       elif .status.status == 28 then {reason: "etcd does not respond at \($settings.endpoint)."}
       elif $status.errors then {reason: "etcd reports: \($status.errors | join("; "))"}
       elif .health.status == 28 then {reason: "The health check timed out. The member is behind or has no quorum."}
       elif $health.health == null then .health | {unknown: "etcd cannot be asked at \($settings.endpoint). \(
         if .status == 127 then "Install curl"
         elif .status | IN(51, 60, 77) then "Check the settings ca-file and endpoint"
         elif (.status | IN(0, 6, 7)) or ($settings.endpoint | startswith("https") | not) then "Check the setting endpoint"
         else "Check the settings cert-file, key-file and endpoint" end) (\(.error + .text | split("\n")[0] // "no response"))."}
       elif $health.health != "true" then {reason: "The health check failed: \($health.reason // "no quorum")"}
       elif $status.version == null then .status.error | {unknown: "etcd did not report its status. \(
         if test("etcdserver: .*(user|permission)") then "Check the setting etcd-user and the secret etcd-password"
         else "Check the setting etcdctl" end) (\(rtrimstr("\n") | rtrimstr(".")))."}
       elif ($status.raftIndex | tonumber) - ($status.raftAppliedIndex // 0 | tonumber) > 1000 then {reason: "The member is still catching up."}
       else {} end) as $fault
    | $fault + {
        ready: ($fault == {}),
        version: $status.version,
        leader: ($status.leader != null and $status.leader == $status.header.member_id),
        kind: (if $status.isLearner then "learner" elif $status.version then "member" else null end),
        instance: ($process | select(test("^[0-9]")) // null),
        cluster: $status.header.cluster_id,
        member: $status.header.member_id,
        voters: ($members | if . then map(select(.isLearner | not)) | length else null end),
        members: [$members[]? | select($status.header and "\(.ID)" != "\($status.header.member_id)") | .peerURLs[0]]}

rules:
  - majority: voters

actions:
  take-backup:
    title: Take and download a snapshot
    run: if has_etcdctl; then snapshot_with_etcdctl; else snapshot_from_gateway; fi
    check: test -s "$backup"
    backup: etcd-snapshot.db
    takes-node-away: false
    repeatable: true

  # A restart would otherwise upgrade a member whose program was replaced earlier.
  same-version-on-disk:
    title: Check that a restart will not change the version
    check: |
      [ "$installed_by" != container ] || exit 0
      running=$(etcd_http /version -f | json_flatten | value_of etcdserver)
      installed=$(run_trusted "$program" --version | sed -n 's/^etcd Version: //p')
      [ -n "$running" ] && [ -n "$installed" ] || die "The versions of the running etcd and of $program could not be compared."
      [ "$running" = "$installed" ] || die "A restart would change the version (running: $running; on disk: $installed). Use etcd-upgrade."
    check-timeout: 5 s

  move-leader:
    title: Move the leadership to another member
    run: move_leader
    check: |
      leads=$(leading_id) || exit
      [ -z "$leads" ] || die "This member still leads."
      etcd_health -f
    hands-over: true
    takes-node-away: false
    repeatable: true

  install: {title: Install the package and restart etcd, check: is_healthy}
  restart: {title: Restart etcd, check: is_healthy}

  download-with-apt:
    title: Download the package
    run: repository_download "$version" $packages
    takes-node-away: false
    repeatable: true

  install-with-apt:
    title: Install the package and restart etcd
    run: service_restart_after repository_install "$version" $packages
    check: is_healthy
    installs: true
    restarts: service

  # etcd raises the cluster version a few seconds after the last member has been upgraded.
  cluster-version-raised:
    title: Check the cluster version
    check: |
      etcd_http /version -f | grep '"etcdserver":"\([0-9]*\.[0-9]*\.\)[^"]*","etcdcluster":"\1' ||
        die "The cluster version is still the old one. At least one member has not been upgraded."

procedures:
  all:
    source: {document: etcd documentation, section: Operations guide}
    users:
      impact: >-
        The cluster serves throughout. Clients of the member that restarts have to reconnect, and writes pause briefly when
        the leader changes.
    use: {hand-over: move-leader}
  upgrade:
    title: Upgrade etcd from a package file
    source: {section: Upgrading etcd clusters and applications}
    # A new minor version is safe only from these patch releases on.
    versions:
      - {from: ">=3.4.0 <3.5.0", to: ">=3.4.0 <3.6.0"}
      - {from: ">=3.5.0 <3.6.0", to: ">=3.5.0 <3.6.0"}
      - {from: ">=3.5.26 <3.7.0", to: ">=3.6.0 <3.7.0"}
      - {from: ">=3.6.11 <3.8.0", to: ">=3.7.0 <3.8.0"}
    checks:
      - {id: versions-supported, cure: "Upgrade one minor version at a time: to 3.6 from 3.5.26 or later, and to 3.7 from 3.6.11 or later."}
    undo: >-
      While at least one member runs the old minor version, you can reinstall the old package on the others. Once the last
      member is upgraded, the cluster version rises, and you can roll back only by restoring the snapshot that this run took.
    use: {finish: cluster-version-raised}
  upgrade-apt:
    like: upgrade
    title: Upgrade etcd from a repository
    needs-package: false
    target: $version
    parameters: [{id: version, type: text, title: "Version of the etcd package to install, such as 3.5.16-4"}]
    use: {prepare: download-with-apt, install: install-with-apt}
  restart: {title: "Restart etcd, one member at a time", use: {prepare: same-version-on-disk}}
  patch-os: {use: {prepare: same-version-on-disk}}
