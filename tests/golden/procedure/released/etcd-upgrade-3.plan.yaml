# Quorate plan: Upgrade etcd from a package file, to 3.5.16
format: 1
hash: "1126c0ae2c24facf059e6512e0ff221fe7f1f6385efcff204476bedf672f51bb"
procedure:
  id: etcd-upgrade
  title: Upgrade etcd from a package file
  sha256: f7a1ba4f153f50babb2113cee5ea4c37b9fdfc234f47019368f96dc31ef2573c
cluster:
  id: "377d661de076"
  name: kv
  system: etcd
  platform: described
  environment: test
  address: host-1
  definition: d410acf818b7e0a2f706998e294ac82e9b85ec2e8e520da9c16bde28c91a17b7
  rules:
    - majority
package:
  id: etcd-3.5.16
  name: etcd
  version: 3.5.16
  size: 11302964
  sha256: "0875921bb0d023f2af9b8e15cdfbe417a03e65731345fb832c40f9c2dd72967b"
  signed-by: SHA-256 checksum
  path: "/tmp/quorate-release/etcd-server_3.5.16-4_amd64.deb"
  files:
    - name: etcd-server_3.5.16-4_amd64.deb
      size: 11302964
      sha256: "0875921bb0d023f2af9b8e15cdfbe417a03e65731345fb832c40f9c2dd72967b"
      path: "/tmp/quorate-release/etcd-server_3.5.16-4_amd64.deb"
target: 3.5.16
source:
  host-1: 3.4.23
  host-2: 3.4.23
  host-3: 3.4.23
order:
  - host-1
  - host-2
  - host-3
voters: 3
policy:
  freshness: 15 s
  reserve: 0
stabilisation: 1 min
green-interval: 10 s
speed: 1
users:
  cut-off: false
  impact: "The cluster serves throughout. Clients of the member that restarts have to reconnect, and writes pause briefly when the leader changes."
undo: "While at least one member runs the old minor version, you can reinstall the old package on the others. Once the last member is upgraded, the cluster version rises, and you can roll back only by restoring the snapshot that this run took."
planned-at: "2026-12-27T12:48:06.378Z"
backup-folder: "/tmp/quorate-release/home/backups/kv"

warnings:
  - id: no-spare-voter
    severity: info
    text: "While a node is offline, one more failure would stop the cluster (3 voters, 2 needed for quorum)."

checks:
  - id: all-nodes-ready
    severity: error
    title: Every node is ready
    cure: Repair the nodes that are not ready before you continue.
  - id: quorum-margin
    severity: error
    title: The cluster stays available without one node
    cure: "Restore the unavailable nodes, or lower the reserve."
  - id: no-disagreements
    severity: error
    title: The nodes agree on the state of the cluster
    cure: "Check the network between the nodes, and that you listed every member once."
  - id: no-foreign-work
    severity: error
    title: No other maintenance is in progress
    cure: Wait until the other maintenance has finished.
  - id: node-conditions
    severity: error
    title: No node reports an error
    cure: Correct the error that the node reports.
  - id: versions-supported
    severity: error
    title: The upgrade path is supported
    cure: "Upgrade one minor version at a time, and to 3.5.26 or later before 3.6."
    parameters:
      paths: ">=3.4.0 <3.5.0 to >=3.4.0 <3.6.0; >=3.5.0 <3.6.0 to >=3.5.0 <3.6.0; >=3.5.26 <3.6.0 to >=3.6.0 <3.7.0; >=3.6.0 <3.7.0 to >=3.6.0 <3.7.0"
  - id: package-staged-everywhere
    severity: error
    title: The package is staged on every node
    cure: Stage the package on every node.
  - id: disk-free
    severity: error
    title: Every node has 200 MB of free disk space
    cure: Free some disk space on the node.
    parameters:
      bytes-min: "200000000"
  - id: backup-recent
    severity: error
    title: A snapshot is downloaded before the first change
    cure: Take a new snapshot.
  - id: odd-voters
    severity: warning
    title: The number of etcd members is odd
    cure: Add or remove a member afterwards.
    before-each-node: false
  - id: mixed-versions
    severity: warning
    title: All nodes run the same version
    cure: This is expected when you continue an interrupted upgrade.
    before-each-node: false

steps:

    # host-1
  - id: "0001"
    do: run
    title: Take and download a snapshot
    node: host-1
    action: take-backup
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
    run: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      ctl snapshot save "$backup"
    check: |-
      test -s "$backup"
    check-timeout: 1 min
    backup: etcd-snapshot.db
    traits: job repeatable
    expected: 10 s
    limit: 30 min
  - id: "0002"
    do: checks
    title: Check the cluster
    node: host-1
    waits-for: No blocking checks
    expected: 2 s
    limit: 2 min
  - id: "0003"
    do: gate
    title: Check that the node can go offline
    node: host-1
    waits-for: Quorum check for host-1
    expected: 2 s
    limit: 2 min
  - id: "0004"
    do: run
    title: Move the leadership to another member
    node: host-1
    action: move-leader
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
    run: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      status=$(ctl endpoint status)
      [ "$(echo "$status" | awk -F ', ' '{ print $5 }')" = true ] || { echo "This member no longer leads."; exit 0; }
      self=$(echo "$status" | awk -F ', ' '{ print $2 }')
      ctl move-leader "$(ctl member list | awk -F ', ' -v self="$self" '$1 != self "" && $NF == "false" { print $1; exit }')"
    check: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      ctl endpoint status | awk -F ', ' '{ print $5 }' | grep -qx false || { echo "This member still leads."; exit 1; }
      ctl endpoint health --cluster
    check-timeout: 1 min
    traits: job repeatable hands-over
    when: leader
    expected: 2 s
    limit: 3 min
  - id: "0005"
    do: run
    title: Install the package and restart etcd
    node: host-1
    action: install
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
      package_dir: packages/0875921bb0d023f2
      unit: etcd
    run: |-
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
    check: |-
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    check-timeout: 1 min
    traits: job takes-node-away installs restarts-service
    when: not-on-target
    expected: 10 s
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0006"
    do: wait-back
    title: Wait until the node is healthy
    node: host-1
    waits-for: "host-1 ready and voting on 3.5.16, stable for 60 s"
    expected: 1 min
    limit: 11 min

    # host-2
  - id: "0007"
    do: checks
    title: Check the cluster
    node: host-2
    waits-for: No blocking checks
    expected: 2 s
    limit: 2 min
  - id: "0008"
    do: gate
    title: Check that the node can go offline
    node: host-2
    waits-for: Quorum check for host-2
    expected: 2 s
    limit: 2 min
  - id: "0009"
    do: run
    title: Move the leadership to another member
    node: host-2
    action: move-leader
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
    run: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      status=$(ctl endpoint status)
      [ "$(echo "$status" | awk -F ', ' '{ print $5 }')" = true ] || { echo "This member no longer leads."; exit 0; }
      self=$(echo "$status" | awk -F ', ' '{ print $2 }')
      ctl move-leader "$(ctl member list | awk -F ', ' -v self="$self" '$1 != self "" && $NF == "false" { print $1; exit }')"
    check: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      ctl endpoint status | awk -F ', ' '{ print $5 }' | grep -qx false || { echo "This member still leads."; exit 1; }
      ctl endpoint health --cluster
    check-timeout: 1 min
    traits: job repeatable hands-over
    when: leader
    expected: 2 s
    limit: 3 min
  - id: "0010"
    do: run
    title: Install the package and restart etcd
    node: host-2
    action: install
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
      package_dir: packages/0875921bb0d023f2
      unit: etcd
    run: |-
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
    check: |-
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    check-timeout: 1 min
    traits: job takes-node-away installs restarts-service
    when: not-on-target
    expected: 10 s
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0011"
    do: wait-back
    title: Wait until the node is healthy
    node: host-2
    waits-for: "host-2 ready and voting on 3.5.16, stable for 60 s"
    expected: 1 min
    limit: 11 min

    # host-3
  - id: "0012"
    do: checks
    title: Check the cluster
    node: host-3
    waits-for: No blocking checks
    expected: 2 s
    limit: 2 min
  - id: "0013"
    do: gate
    title: Check that the node can go offline
    node: host-3
    waits-for: Quorum check for host-3
    expected: 2 s
    limit: 2 min
  - id: "0014"
    do: run
    title: Move the leadership to another member
    node: host-3
    action: move-leader
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
    run: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      status=$(ctl endpoint status)
      [ "$(echo "$status" | awk -F ', ' '{ print $5 }')" = true ] || { echo "This member no longer leads."; exit 0; }
      self=$(echo "$status" | awk -F ', ' '{ print $2 }')
      ctl move-leader "$(ctl member list | awk -F ', ' -v self="$self" '$1 != self "" && $NF == "false" { print $1; exit }')"
    check: |-
      ctl() { ETCDCTL_API=3 etcdctl --endpoints "$endpoint" ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} "$@"; }
      ctl endpoint status | awk -F ', ' '{ print $5 }' | grep -qx false || { echo "This member still leads."; exit 1; }
      ctl endpoint health --cluster
    check-timeout: 1 min
    traits: job repeatable hands-over
    when: leader
    expected: 2 s
    limit: 3 min
  - id: "0015"
    do: run
    title: Install the package and restart etcd
    node: host-3
    action: install
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
      package_dir: packages/0875921bb0d023f2
      unit: etcd
    run: |-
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
    check: |-
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/health" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    check-timeout: 1 min
    traits: job takes-node-away installs restarts-service
    when: not-on-target
    expected: 10 s
    limit: 15 min
    takes-voter-away: true
    repeatable: false
  - id: "0016"
    do: wait-back
    title: Wait until the node is healthy
    node: host-3
    waits-for: "host-3 ready and voting on 3.5.16, stable for 60 s"
    expected: 1 min
    limit: 11 min

    # host-1
  - id: "0017"
    do: run
    title: Check the cluster version
    node: host-1
    action: cluster-version-raised
    variables:
      ca_file: ""
      cert_file: ""
      endpoint: "http://127.0.0.1:2379"
      key_file: ""
    check: |-
      curl -sS -m 2 --noproxy '*' ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "$key_file"} \
        -f "$endpoint/version" | grep '"etcdserver":"\([0-9]*\.[0-9]*\.\)[^"]*","etcdcluster":"\1' ||
        { echo "The cluster version is still the old one. At least one member has not been upgraded."; exit 1; }
    check-timeout: 1 min
    traits: job repeatable
    expected: 2 s
    limit: 3 min

    # the cluster
  - id: "0018"
    do: checks
    title: Run the final cluster check
    waits-for: No blocking checks
    expected: 2 s
    limit: 2 min
