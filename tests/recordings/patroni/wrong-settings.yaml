node: host-1
settings:
  config-file: "/etc/patroni/config.yml"
  endpoint: "http://127.0.0.1:8008"
discover:
  answers:
    host:
      text: |
        missing=config-file=/etc/patroni/config.yml
        program=/srv/env/bin/patroni
        unit=db
        user=postgres
        container=
        installed-by=pip
        packages=
        config-file=/srv/db/cluster.yaml
        member-name=db 1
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
        foreign=yes
        insecure=
        cert-file=/srv/tls/client.pem
        key-file=
        endpoint=http://127.0.0.1:8008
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
        etcd-endpoint=http://10.78.0.11:2379
        etcd-http-endpoint=
        etcd-etcdctl=/usr/bin/etcdctl
        etcd-ca-file=
        etcd-cert-file=
        etcd-key-file=
  expect:
    certificates:
      - {endpoint: "postgresql://127.0.0.1:5432", use: PostgreSQL server}
      - {file: "/srv/tls/api.pem", use: server}
      - {file: "/srv/tls/ca.crt", use: CA}
      - {file: "/srv/tls/client.pem", use: client}
      - {file: "/srv/tls/sql.pem", use: PostgreSQL server}
    found: true
    problems: ["/etc/patroni/config.yml does not exist. Correct the setting config-file."]
    refuses:
      switchover: "/etc/patroni/config.yml is not this cluster's configuration. Correct the setting config-file."
    settings:
      ca-file: "/srv/tls/ca.crt"
      cert-file: "/srv/tls/client.pem"
      config-file: "/srv/db/cluster.yaml"
      dcs: etcd
      endpoint: "http://127.0.0.1:8008"
      etcd-endpoint: "http://10.78.0.11:2379"
      installed-by: pip
      kind: member
      member-name: db 1
      program: "/srv/env/bin/patroni"
      unit: db
poll:
  answers:
    cluster:
      error: "curl: (7) Failed to connect to 127.0.0.1 port 8008 after 0 ms: Couldn't connect to server"
      status: 7
    etcd:
      text: |-
        {"health":"true"}
    host:
      text: |
        Now=1798431428
        Nodes=host-1
    patroni:
      error: |-
        curl: (7) Failed to connect to 127.0.0.1 port 8008 after 0 ms: Couldn't connect to server
        curl: (7) Failed to connect to 127.0.0.1 port 8008 after 0 ms: Couldn't connect to server
      status: 7
      text: "\n000\n\n000\n"
    service:
      text: |
        Units=patroni etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=0fd682f8b407418ca57385e34f2c0302
    voters:
      text: |
        header.cluster_id=1046498493051022180
        header.member_id=6016556745177796999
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
        health=200 http://10.78.0.13:2379/health
  expect:
    errors: []
    instance: "0fd682f8b407418ca57385e34f2c0302"
    leader: false
    member: "6016556745177796999"
    members: ["10.78.0.12", "10.78.0.13"]
    rebootNeeded: false
    roles: [etcd member]
    services:
      - {id: db, running: true}
    unknown: "Patroni cannot be asked at http://127.0.0.1:8008. Check the settings endpoint, ca-file, cert-file and key-file: curl: (7) Failed to connect to 127.0.0.1 port 8008 after 0 ms: Couldn't connect to server."
    verdict: unknown
    voters: 3
    votersReady: 3
    warnings: []
