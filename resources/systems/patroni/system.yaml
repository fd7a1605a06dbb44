# SPDX-License-Identifier: GPL-3.0-or-later
# PostgreSQL under Patroni 3 or 4, with an etcd member on every host. The nodes need systemd, curl and procps.
# The version of a node is that of Patroni.
format: 1
id: patroni
title: PostgreSQL with Patroni
ssh:
  sudo: true

settings:
  - {id: endpoint, title: URL of Patroni's REST API on each node, default: "http://127.0.0.1:8008"}
  - {id: ca-file, title: Path of the REST API's CA certificate on the nodes (for TLS), default: ""}
  - {id: cert-file, title: Path of a client certificate for the REST API on the nodes (for TLS), default: ""}
  - {id: key-file, title: Path of that certificate's key on the nodes (for TLS), default: ""}
  - {id: config-file, title: Path of Patroni's configuration on the nodes, default: /etc/patroni/config.yml}
  - {id: unit, title: Name of Patroni's systemd service, default: patroni}
  - {id: max-lag, title: Largest lag of a replica that counts as in sync, default: 1MB}
  - {id: etcd-endpoint, title: Client URL of the local etcd member on each node, default: "http://127.0.0.1:2379"}
  - {id: etcd-ca-file, title: Path of etcd's CA certificate on the nodes (for TLS), default: ""}
  - {id: etcd-cert-file, title: Path of a client certificate for etcd on the nodes (for TLS), default: ""}
  - {id: etcd-key-file, title: Path of that certificate's key on the nodes (for TLS), default: ""}

# Each node is asked about itself, because /cluster lists a dead member as healthy until its key expires.
poll:
  answers:
    # The first request succeeds on the holder of the leader lock, the second on a replica that is not behind.
    patroni:
      run: |
        api() { curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
        api -w '\n%{http_code}\n' "$endpoint/primary" "$endpoint/replica?lag=$max_lag"
    etcd:
      run: |
        curl -sS -m 2 --noproxy '*' ${etcd_ca_file:+--cacert "$etcd_ca_file"} \
          ${etcd_cert_file:+--cert "$etcd_cert_file" --key "$etcd_key_file"} "$etcd_endpoint/health"
    members:
      run: |
        curl -sS -m 2 --noproxy '*' ${etcd_ca_file:+--cacert "$etcd_ca_file"} \
          ${etcd_cert_file:+--cert "$etcd_cert_file" --key "$etcd_key_file"} -d '{}' "$etcd_endpoint/v3/cluster/member/list"
    # Patroni 3.0.2 does not say whether a replica streams, so the WAL receiver is looked for.
    unit:
      run: |
        systemctl show -p ActiveState -p InvocationID "$unit"
        if pgrep -f '^postgres: (.*: )?walreceiver' >/dev/null; then echo Receiver=yes; fi
        [ ! -e /run/reboot-required ] || echo RebootNeeded=yes
  jq: |
    def properties: [.text | splits("\n") | capture("^(?<key>\\w+)=(?<value>.*)")] | from_entries;
    (.unit | properties) as $unit
    | (.patroni.text | split("\n")) as [$body, $primaryStatus, $_, $replicaStatus]
    | ($body // "" | (fromjson? | objects) // {}) as $status
    | ($status.state == "running" and ($status.role == "master" or $status.role == "primary")) as $writable
    | ($status.replication_state // (if $unit.Receiver then "streaming" else "not connected" end)) as $replication
    | (if $unit.ActiveState != "active" then "The service \($settings.unit) is \($unit.ActiveState // "unknown")."
       elif $status.state == null then "Patroni does not respond: \(.patroni.error | split("\n")[0] // "no status")"
       elif $status.state != "running" then "PostgreSQL is not running; its state is \"\($status.state)\"."
       elif $writable then (if $primaryStatus == "200" then null else "PostgreSQL accepts writes without the leader lock." end)
       elif $replication != "streaming" then "The replica is not streaming from the primary."
       elif $replicaStatus != "200" then "The replica is more than the permitted lag behind, or is tagged noloadbalance."
       else null end) as $database
    | ((.etcd.json | objects | .health == "true") // false) as $votes
    | {ready: ($database == null and $votes),
       reason: ($database // (select($votes | not) | "The etcd member on this host is down or has no quorum.") // null),
       version: $status.patroni.version,
       leader: $writable,
       roles: [(select($database == null and ($writable | not)) | "replica in sync"), (select($votes) | "etcd member")],
       instance: ($unit.InvocationID | select(. != "") // null),
       cluster: ($status.database_system_identifier | strings // null),
       member: (.members.json.header?.member_id // null),
       voters: (.members.json.members? // null | if . then map(select(.isLearner | not)) | length else null end),
       services: [{id: $settings.unit, running: ($unit.ActiveState == "active")}],
       warnings: [select($status.pending_restart) | "PostgreSQL has changed settings that take effect at its next restart."],
       errors: [select($status.pause) | "Patroni is in maintenance mode. End it with patronictl resume."],
       rebootNeeded: ($unit.RebootNeeded == "yes")}

rules:
  - exactly-one: primary
  - {at-least: 1, role: replica in sync}
  - majority: etcd member

# The package is Patroni's deb file, together with those of any libraries that it needs in a newer version.
package:
  file-name: '^patroni_(?<version>[^_]+)_all\.deb$'
  running-version: '^(?:[0-9]+:)?([0-9]+\.[0-9]+\.[0-9]+)'
  check: |
    [ "$(dpkg-deb --field "$package" Package)" = patroni ] || { echo "This is not the package patroni."; exit 1; }
    # With no repositories, apt reports a missing dependency now, before dpkg leaves a package half installed.
    apt-get -q --simulate --no-remove --allow-downgrades -o Dir::Etc::sourcelist=/dev/null -o Dir::Etc::sourceparts=/dev/null \
      -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= install "$package_dir"/*.deb

logs: journalctl -q --no-pager -o short-unix --since "-${seconds}s" -u "${service:-$unit}"

actions:
  # A restart would otherwise upgrade a node whose program was replaced earlier.
  same-version-on-disk:
    check: |
      api() { curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      running=$(api "$endpoint/patroni" | sed -n 's/.*"version": "\([^"]*\)".*/\1/p')
      installed=$(patroni --version | awk '{ print $2 }')
      [ "$running" = "$installed" ] ||
        { echo "A restart would change Patroni from $running to $installed. Use patroni-upgrade."; exit 1; }
    check-timeout: 10 s

  # The candidate must stream from this primary and confirm itself that it is in sync. A synchronous standby is
  # preferred. patronictl takes the REST API's credentials from the configuration, and exits with 0 when it is refused.
  switchover:
    run: |
      api() { curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      members() { api -f "$endpoint/cluster" | sed 's/{"name"/\n&/g' | grep '"api_url"'; }
      field() { sed -n "s/.*\"$1\": \"\([^\"]*\)\".*/\1/p"; }
      status=$(api "$endpoint/patroni")
      echo "$status" | grep -q '"role": "\(master\|primary\)"' || { echo "This node is no longer the primary."; exit 0; }
      all=$(members)
      candidate=
      for name in $(for role in sync_standby quorum_standby replica; do
        echo "$all" | grep "\"role\": \"$role\"" | grep -v '"nofailover": true\|"failover_priority": 0' | field name
      done); do
        url=$(echo "$all" | grep -F "{\"name\": \"$name\"" | field api_url)
        if echo "$status" | tr '{' '\n' | grep -F "\"application_name\": \"$name\"" | grep -q '"state": "streaming"' &&
          api -f -o /dev/null "${url%/patroni}/replica?lag=$max_lag"; then
          candidate=$name
          break
        fi
      done
      [ -n "$candidate" ] || { echo "No replica is in sync and allowed to take over. The primary was left alone."; exit 1; }
      leader=$(echo "$all" | grep '"role": "leader"' | field name)
      result=$(patronictl -c "$config_file" switchover --leader "$leader" --candidate "$candidate" --force 2>&1) || true
      echo "$result"
      echo "$result" | grep -q 'Successfully switched over'
    # The cluster has settled when every other member, including this one, follows the new primary.
    check: |
      api() { curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      members() { api -f "$endpoint/cluster" | sed 's/{"name"/\n&/g' | grep '"api_url"'; }
      field() { sed -n "s/.*\"$1\": \"\([^\"]*\)\".*/\1/p"; }
      api -f -o /dev/null "$endpoint/replica?lag=$max_lag" || { echo "This node is not a replica in sync."; exit 1; }
      all=$(members)
      primary=$(echo "$all" | grep '"role": "leader"' | field api_url)
      [ -n "$primary" ] || { echo "The cluster has no primary."; exit 1; }
      streaming=$(api -f "${primary%/patroni}/primary" | tr '{' '\n' | grep '"state": "streaming"' | field application_name)
      for name in $(echo "$all" | grep -v '"role": "leader"' | field name); do
        url=$(echo "$all" | grep -F "{\"name\": \"$name\"" | field api_url)
        echo "$streaming" | grep -qxF "$name" && api -f -o /dev/null "${url%/patroni}/replica?lag=$max_lag" ||
          { echo "$name does not follow the new primary."; exit 1; }
      done
    check-timeout: 3 min
    hands-over: true
    takes-node-away: false

  install:
    run: |
      before=$(systemctl show -p InvocationID --value "$unit")
      DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --install "$package_dir"/*.deb
      # Debian's package restarts Patroni, unless a local policy forbids that.
      [ "$(systemctl show -p InvocationID --value "$unit")" != "$before" ] || systemctl restart "$unit"
    check: |
      api() { curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      api -f -o /dev/null "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    check-timeout: 3 min
    installs: true
    restarts: service

  restart:
    run: systemctl restart "$unit"
    check: |
      api() { curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      api -f -o /dev/null "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    check-timeout: 3 min
    restarts: service

  # Installs all updates, including PostgreSQL's minor releases, except those of Patroni and etcd.
  patch-os:
    run: |
      export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
      pins=$(mktemp)
      trap 'rm -f "$pins"' EXIT
      for name in patroni etcd-server; do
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
