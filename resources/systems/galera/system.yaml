# SPDX-License-Identifier: GPL-3.0-or-later
format: 2
id: galera
title: MariaDB Galera Cluster
ssh: {sudo: true}
service: mariadb
package: {kind: [deb, rpm]}
settings:
  - {id: password, title: Password of MariaDB's root user, secret: true, env: MYSQL_PWD, optional: true}
kinds:
  arbiter: {title: Arbiter, service: garb, upgrade: false}
poll:
  answers:
    db:
      run: |
        echo "hosts=$(echo "$nodes" | wc -w)"
        timeout 3 mariadb -NBe "show global status like 'wsrep%'; select 'version', @@version; select 'peers', @@wsrep_cluster_address"
      as: pairs
    arbiter: {run: '[ "$kind" = arbiter ] && ss -Htnp state established | grep -c garbd'}
  jq: |
    .arbiter.ok as $arbiter | .db.pairs | (.wsrep_cluster_status == "Primary") as $primary
    | (if $primary then (.wsrep_cluster_size | tonumber) - (.hosts | tonumber) else 0 end) as $unlisted
    | ($primary and .wsrep_ready == "ON") as $serves
    | {ready: ($arbiter or $serves and .wsrep_local_state_comment == "Synced"), version, member: .wsrep_gcomm_uuid,
       reason: (if $primary then .wsrep_local_state_comment else .wsrep_cluster_status end
                | if . then "Galera's state is \(.)." elif $settings.kind == "arbiter" and ($arbiter | not) then "garbd reaches no member." else null end),
       roles: [(select($arbiter or $primary) | "voter"), (select($serves) | "server")],
       cluster: (if $primary then .wsrep_cluster_state_uuid else null end),
       voters: (if $unlisted > 0 then .wsrep_cluster_size else null end),
       members: [.peers // "" | ltrimstr("gcomm://") | sub("[?].*"; "") | scan("[^, ]+")],
       errors: [(select($unlisted < 0) | "Only \(.wsrep_cluster_size) of the \(.hosts) hosts are in the cluster."),
                (select(.peers == "gcomm://") | "List the members in wsrep_cluster_address, or a restart splits the cluster."),
                (select($primary and .wsrep_cluster_weight != .wsrep_cluster_size) | "Set pc.weight to 1 on every member.")]}
rules:
  - majority: voter # a donor is not ready, but it still votes and serves
  - {at-least: 1, role: server}
actions:
  take-backup: {run: 'mariadb-dump --all-databases --single-transaction --routines --events >"$backup"', backup: galera.sql}
procedures:
  upgrade: {undo: "Within a release series, install the former packages on one node at a time. Otherwise, restore the backup."}
