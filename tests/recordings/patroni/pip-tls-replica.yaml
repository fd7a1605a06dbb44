node: host-2
discover:
  answers:
    host:
      text: |
        program=/srv/env/bin/patroni
        unit=db
        user=postgres
        container=
        installed-by=pip
        packages=
        config-file=/srv/db/cluster.yaml
        member-name=db 2
        dcs=etcd
        patronictl=/srv/env/bin/patronictl
        etcd-endpoint=http://10.78.0.11:2379 http://10.78.0.12:2379 http://10.78.0.13:2379
        etcd-ca-file=
        etcd-cert-file=
        etcd-key-file=
        certificate=server|/srv/tls/api.pem
        certificate=CA|/srv/tls/ca.crt
        certificate=CA|
        certificate=client|/srv/tls/client.pem
        certificate=etcd CA|
        certificate=etcd client|
        insecure=
        cert-file=/srv/tls/client.pem
        key-file=
        endpoint=https://10.78.0.12:8008
        ca-file=/srv/tls/ca.crt
        endpoint=https://10.78.0.12:8008
        ca-file=/srv/tls/ca.crt
        certificate=PostgreSQL server|postgresql://127.0.0.1:5432
        certificate=PostgreSQL server|/srv/tls/sql.pem
        certificate=PostgreSQL CA|
        etcd-program=/usr/bin/etcd
        etcd-unit=etcd
        etcd-user=etcd
        etcd-container=
        etcd-installed-by=deb
        etcd-packages=etcd-server
        etcd-endpoint=http://10.78.0.12:2379
        etcd-http-endpoint=
        etcd-etcdctl=/usr/bin/etcdctl
        etcd-ca-file=
        etcd-cert-file=
        etcd-key-file=
  expect:
    certificates:
      - {endpoint: "https://10.78.0.12:8008", use: server}
      - {endpoint: "postgresql://127.0.0.1:5432", use: PostgreSQL server}
      - {file: "/srv/tls/api.pem", use: server}
      - {file: "/srv/tls/ca.crt", use: CA}
      - {file: "/srv/tls/client.pem", use: client}
      - {file: "/srv/tls/sql.pem", use: PostgreSQL server}
    found: true
    problems: []
    refuses: {}
    settings:
      ca-file: "/srv/tls/ca.crt"
      cert-file: "/srv/tls/client.pem"
      config-file: "/srv/db/cluster.yaml"
      dcs: etcd
      endpoint: "https://10.78.0.12:8008"
      etcd-endpoint: "http://10.78.0.12:2379"
      installed-by: pip
      kind: member
      member-name: db 2
      program: "/srv/env/bin/patroni"
      unit: db
poll:
  answers:
    cluster:
      text: |-
        {"members": [{"name": "db 1", "role": "leader", "state": "running", "api_url": "https://10.78.0.11:8008/patroni", "host": "10.78.0.11", "port": 5432, "timeline": 1, "tags": {"failover_priority": 1}}, {"name": "db 2", "role": "replica", "state": "running", "api_url": "https://10.78.0.12:8008/patroni", "host": "10.78.0.12", "port": 5432, "timeline": 1, "tags": {"failover_priority": 2}, "lag": 0}, {"name": "db 3", "role": "replica", "state": "running", "api_url": "https://10.78.0.13:8008/patroni", "host": "10.78.0.13", "port": 5432, "timeline": 1, "tags": {"failover_priority": 3}, "lag": 0}]}
    etcd:
      text: |-
        {"health":"true"}
    host:
      text: |
        Now=1798431441
        Nodes=host-2
        Receiver=yes
    patroni:
      text: |
        {"state": "running", "postmaster_start_time": "2026-12-28 04:16:52.007048+00:00", "role": "replica", "server_version": 150020, "xlog": {"received_location": 67108960, "replayed_location": 67108960, "replayed_timestamp": null, "paused": false}, "timeline": 1, "dcs_last_seen": 1798431441, "tags": {"failover_priority": 2}, "database_system_identifier": "7724204059578781953", "patroni": {"version": "3.0.2", "scope": "shop"}}
        503
        {"state": "running", "postmaster_start_time": "2026-12-28 04:16:52.007048+00:00", "role": "replica", "server_version": 150020, "xlog": {"received_location": 67108960, "replayed_location": 67108960, "replayed_timestamp": null, "paused": false}, "timeline": 1, "dcs_last_seen": 1798431441, "tags": {"failover_priority": 2}, "database_system_identifier": "7724204059578781953", "patroni": {"version": "3.0.2", "scope": "shop"}}
        200
    service:
      text: |
        Units=patroni etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=798b732c4e0b48dd92088123e7443d70
    voters:
      text: |
        header.cluster_id=1046498493051022180
        header.member_id=16131071997382536724
        header.raft_term=2
        members.0.ID=6016556745177796999
        members.0.name=e1
        members.0.peerURLs.0=http://10.78.0.11:2380
        members.0.clientURLs.0=http://10.78.0.11:2379
        members.1.ID=13622028463230845781
        members.1.name=e3
        members.1.peerURLs.0=http://10.78.0.13:2380
        members.1.clientURLs.0=http://10.78.0.13:2379
        members.2.ID=16131071997382536724
        members.2.name=e2
        members.2.peerURLs.0=http://10.78.0.12:2380
        members.2.clientURLs.0=http://10.78.0.12:2379
        health=200 http://10.78.0.13:2379/health
        health=200 http://10.78.0.11:2379/health
  expect:
    cluster: "7724204059578781953"
    errors: []
    instance: "798b732c4e0b48dd92088123e7443d70"
    leader: false
    member: "16131071997382536724"
    members: ["10.78.0.11", "10.78.0.13"]
    rebootNeeded: false
    roles: [replica in sync, etcd member]
    services:
      - {id: db, running: true}
    verdict: ready
    version: "3.0.2"
    voters: 3
    votersReady: 3
    warnings: []
