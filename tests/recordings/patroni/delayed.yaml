node: host-3
discover:
  answers:
    host:
      text: |
        program=/usr/bin/patroni
        unit=db
        user=postgres
        container=
        installed-by=deb
        packages=patroni
        config-file=/srv/db/cluster.yaml
        member-name=db 3
        dcs=etcd
        patronictl=/usr/bin/patronictl
        etcd-endpoint=http://10.78.0.11:2379 http://10.78.0.12:2379 http://10.78.0.13:2379
        etcd-ca-file=
        etcd-cert-file=
        etcd-key-file=
        certificate=server|
        certificate=CA|
        certificate=CA|
        certificate=client|
        certificate=etcd CA|
        certificate=etcd client|
        insecure=
        cert-file=
        key-file=
        endpoint=http://10.78.0.13:8008
        ca-file=
        endpoint=http://10.78.0.13:8008
        ca-file=
        delayed=yes
        etcd-program=/usr/bin/etcd
        etcd-unit=etcd
        etcd-user=etcd
        etcd-container=
        etcd-installed-by=deb
        etcd-packages=etcd-server
        etcd-endpoint=http://10.78.0.13:2379
        etcd-http-endpoint=
        etcd-etcdctl=/usr/bin/etcdctl
        etcd-ca-file=
        etcd-cert-file=
        etcd-key-file=
  expect:
    certificates: []
    found: true
    problems: []
    refuses: {}
    settings:
      config-file: "/srv/db/cluster.yaml"
      dcs: etcd
      endpoint: "http://10.78.0.13:8008"
      etcd-endpoint: "http://10.78.0.13:2379"
      installed-by: deb
      kind: delayed
      member-name: db 3
      packages: patroni
      program: "/usr/bin/patroni"
      unit: db
poll:
  answers:
    cluster:
      text: |-
        {"members": [{"name": "db 1", "role": "leader", "state": "running", "api_url": "http://10.78.0.11:8008/patroni", "host": "10.78.0.11", "port": 5432, "timeline": 1}, {"name": "db 2", "role": "replica", "state": "streaming", "api_url": "http://10.78.0.12:8008/patroni", "host": "10.78.0.12", "port": 5432, "timeline": 1, "tags": {"failover_priority": 2}, "lag": 0}, {"name": "db 3", "role": "replica", "state": "streaming", "api_url": "http://10.78.0.13:8008/patroni", "host": "10.78.0.13", "port": 5432, "timeline": 1, "tags": {"nofailover": true, "noloadbalance": true}, "lag": 0}, {"name": "db 4", "role": "replica", "state": "streaming", "api_url": "http://10.78.0.14:8008/patroni", "host": "10.78.0.14", "port": 5432, "timeline": 1, "tags": {"replicatefrom": "db 1"}, "lag": 0}], "scope": "shop"}
    etcd:
      text: |-
        {"health":"true"}
    host:
      text: |
        Now=1798432822
        Nodes=host-3
        Receiver=yes
    patroni:
      text: |
        {"state": "running", "postmaster_start_time": "2026-12-28 04:40:04.114397+00:00", "role": "replica", "server_version": 150020, "xlog": {"received_location": 117614488, "replayed_location": 117586720, "replayed_timestamp": null, "paused": false}, "timeline": 1, "replication_state": "streaming", "dcs_last_seen": 1798432820, "tags": {"nofailover": true, "noloadbalance": true}, "database_system_identifier": "7724209970717528366", "patroni": {"version": "4.0.7", "scope": "shop", "name": "db 3"}}
        503
        {"state": "running", "postmaster_start_time": "2026-12-28 04:40:04.114397+00:00", "role": "replica", "server_version": 150020, "xlog": {"received_location": 117614488, "replayed_location": 117586720, "replayed_timestamp": null, "paused": false}, "timeline": 1, "replication_state": "streaming", "dcs_last_seen": 1798432822, "tags": {"nofailover": true, "noloadbalance": true}, "database_system_identifier": "7724209970717528366", "patroni": {"version": "4.0.7", "scope": "shop", "name": "db 3"}}
        503
    service:
      text: |
        Units=patroni etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=7bee040c05ec42c1bfa66eeb8ec2866f
    voters:
      text: |
        header.cluster_id=1046498493051022180
        header.member_id=13622028463230845781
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
        health=200 http://10.78.0.12:2379/health
        health=200 http://10.78.0.11:2379/health
  expect:
    cluster: "7724209970717528366"
    errors: []
    instance: "7bee040c05ec42c1bfa66eeb8ec2866f"
    leader: false
    member: "13622028463230845781"
    members: ["10.78.0.11", "10.78.0.12", "10.78.0.14"]
    rebootNeeded: false
    roles: [etcd member]
    services:
      - {id: db, running: true}
    verdict: ready
    version: "4.0.7"
    voters: 3
    votersReady: 3
    warnings: []
