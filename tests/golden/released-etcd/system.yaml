# SPDX-License-Identifier: GPL-3.0-or-later
# etcd 3.4 and later under systemd, installed from deb packages. The nodes need curl and etcdctl.
format: 1
id: etcd
title: etcd
former-sha256: 7bb101c5647ed73f1d316cde4ba1f06467aca8dd079c6b8f120639abc6b1929c
ssh:
  sudo: true

settings:
  - {id: endpoint, title: Client URL of the local member on each node, default: "http://127.0.0.1:2379"}
  - {id: ca-file, title: Path of the CA certificate on the nodes (for TLS), default: ""}
  - {id: cert-file, title: Path of the client certificate on the nodes (for TLS), default: ""}
  - {id: key-file, title: Path of the client certificate's key on the nodes (for TLS), default: ""}
  - {id: unit, title: Name of the systemd service, default: etcd}

poll:
  answers:
    status:
      run: |
        curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
          -d '{}' "$endpoint/v3/maintenance/status"
    # Only this request goes through the quorum. The status still names a leader just after the quorum is lost.
    health:
      run: |
        curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
          "$endpoint/health"
    members:
      run: |
        curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
          -d '{}' "$endpoint/v3/cluster/member/list"
    unit:
      run: |
        systemctl show -p ActiveState -p InvocationID "$unit"
        [ ! -e /run/reboot-required ] || echo RebootNeeded=yes
  jq: |
    def properties: [.text | splits("\n") | capture("^(?<key>\\w+)=(?<value>.*)")] | from_entries;
    (.unit | properties) as $unit
    | (.status.json | objects // {}) as $status
    | (.health.json | objects // {}) as $health
    | (if $unit.ActiveState != "active" then "The service \($settings.unit) is \($unit.ActiveState // "unknown")."
       elif .status.ok | not then "etcd does not respond: \(.status.error | rtrimstr("\n"))"
       elif $status.version == null then "etcd refused the status request: \(.status.text[:200] | rtrimstr("\n"))"
       elif $status.errors then "etcd reports: \($status.errors | join("; "))"
       elif $status.isLearner then "This member is a learner and has no vote."
       elif .health.ok | not then "The health check timed out. The member is behind or has no quorum."
       elif $health.health != "true" then "The health check failed: \($health.reason // "no quorum")"
       elif ($status.raftIndex | tonumber) - ($status.raftAppliedIndex // 0 | tonumber) > 1000
       then "The member is still catching up."
       else null end) as $reason
    | {ready: ($reason == null),
       reason: $reason,
       version: $status.version,
       leader: ($status.leader != null and $status.leader == $status.header.member_id),
       instance: ($unit.InvocationID | select(. != "") // null),
       cluster: $status.header.cluster_id,
       member: $status.header.member_id,
       voters: (.members.json.members? // null | if . then map(select(.isLearner | not)) | length else null end),
       services: [{id: $settings.unit, running: ($unit.ActiveState == "active")}],
       rebootNeeded: ($unit.RebootNeeded == "yes")}

rules:
  - majority: voters

package:
  file-name: '^etcd-server_(?<version>[^_]+)_[a-z0-9]+\.deb$'
  running-version: '^(?:[0-9]+:)?([0-9]+\.[0-9]+\.[0-9]+)'
  check: |
    [ "$(dpkg-deb --field "$package" Package)" = etcd-server ] || { echo "This is not the package etcd-server."; exit 1; }
    # With no repositories, apt reports a missing dependency now, before dpkg leaves a package half installed.
    apt-get -q --simulate --no-remove --allow-downgrades -o Dir::Etc::sourcelist=/dev/null -o Dir::Etc::sourceparts=/dev/null \
      -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= install "$package_dir"/*.deb

logs: journalctl -q --no-pager -o short-unix --since "-${seconds}s" -u "${service:-$unit}"

actions:
  take-backup:
    run: |
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      ctl snapshot save "$backup"
    check: test -s "$backup"
    backup: etcd-snapshot.db
    takes-node-away: false
    repeatable: true

  # A restart would otherwise upgrade a member whose program was replaced earlier.
  same-version-on-disk:
    check: |
      pid=$(systemctl show -p MainPID --value "$unit")
      running=$("/proc/$pid/exe" --version | head -n 1)
      installed=$("$(readlink "/proc/$pid/exe" | sed 's/\.dpkg-[a-z]* / /; s/ (deleted)$//')" --version | head -n 1)
      [ "$running" = "$installed" ] ||
        { echo "A restart would change the version (running: $running; on disk: $installed). Use etcd-upgrade."; exit 1; }
    check-timeout: 5 s

  move-leader:
    run: |
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      status=$(ctl endpoint status)
      [ "$(echo "$status" | awk -F ', ' '{ print $5 }')" = true ] || { echo "This member no longer leads."; exit 0; }
      self=$(echo "$status" | awk -F ', ' '{ print $2 }')
      ctl move-leader "$(ctl member list | awk -F ', ' -v self="$self" '$1 != self "" && $NF == "false" { print $1; exit }')"
    check: |
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      ctl endpoint status | awk -F ', ' '{ print $5 }' | grep -qx false || { echo "This member still leads."; exit 1; }
      ctl endpoint health --cluster
    hands-over: true
    takes-node-away: false
    repeatable: true

  install:
    run: |
      before=$(systemctl show -p InvocationID --value "$unit")
      DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --install "$package_dir"/*.deb
      # Debian's package restarts etcd, unless a local policy forbids that.
      [ "$(systemctl show -p InvocationID --value "$unit")" != "$before" ] || systemctl restart "$unit"
      # The installation also succeeds when etcd fails to start.
      if ! systemctl is-active "$unit" | grep -qx 'active\|activating'; then
        journalctl -q --no-pager -n 10 -u "$unit"
        echo "The package is installed, but etcd did not start. Its last message:"
        journalctl -q -o cat -n 1 "_SYSTEMD_UNIT=$unit.service" | cut -c 1-300
        exit 1
      fi
    check: |
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    installs: true
    restarts: service

  download-with-apt:
    run: |
      apt-get -q update
      apt-get -q -y --download-only --no-remove -o DPkg::Lock::Timeout=300 install "etcd-server=$version"
    takes-node-away: false
    repeatable: true

  install-with-apt:
    run: |
      before=$(systemctl show -p InvocationID --value "$unit")
      DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get -q -y --no-remove \
        -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold install "etcd-server=$version"
      # Debian's package restarts etcd, unless a local policy forbids that.
      [ "$(systemctl show -p InvocationID --value "$unit")" != "$before" ] || systemctl restart "$unit"
      # The installation also succeeds when etcd fails to start.
      if ! systemctl is-active "$unit" | grep -qx 'active\|activating'; then
        journalctl -q --no-pager -n 10 -u "$unit"
        echo "The package is installed, but etcd did not start. Its last message:"
        journalctl -q -o cat -n 1 "_SYSTEMD_UNIT=$unit.service" | cut -c 1-300
        exit 1
      fi
    check: |
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    installs: true
    restarts: service

  # etcd raises the cluster version a few seconds after the last member has been upgraded.
  cluster-version-raised:
    check: |
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/version" | grep '"etcdserver":"\([0-9]*\.[0-9]*\.\)[^"]*","etcdcluster":"\1' ||
        { echo "The cluster version is still the old one. At least one member has not been upgraded."; exit 1; }

  restart:
    run: systemctl restart "$unit" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    check: |
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    restarts: service

  # Installs all updates except those of etcd itself.
  patch-os:
    run: |
      export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
      pins=$(mktemp)
      trap 'rm -f "$pins"' EXIT
      for name in etcd-server; do
        installed=$(dpkg-query --show --showformat '${Version}' "$name" 2>/dev/null) || continue
        [ -z "$installed" ] || printf 'Package: %s\nPin: version %s\nPin-Priority: 1001\n\n' "$name" "$installed"
      done >"$pins"
      [ ! -f /etc/apt/preferences ] || cat /etc/apt/preferences >>"$pins"
      apt-get -q update
      apt-get -q -y --with-new-pkgs -o Dir::Etc::preferences="$pins" \
        -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold upgrade
    repeatable: true

  reboot:
    run: systemctl reboot
    restarts: host

  # This does not wait until the service is ready, which may need other nodes to be started first.
  start-service:
    run: systemctl start --no-block "$service"
    check: |
      systemctl is-active "$service" | grep -qx 'active\|activating' ||
        { journalctl -q --no-pager -n 10 -u "$service"; exit 1; }
    takes-node-away: false
    repeatable: true

  stop-service:
    run: systemctl stop "$service"
    check: systemctl is-active "$service" | grep -x 'inactive\|failed'
    repeatable: true
