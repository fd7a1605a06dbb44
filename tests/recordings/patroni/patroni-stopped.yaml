node: host-2
previous:
  config-file: "/srv/db/cluster.yaml"
  dcs: etcd
  endpoint: "http://10.78.0.12:8008"
  etcd-endpoint: "http://10.78.0.12:2379"
  installed-by: deb
  kind: member
  member-name: db 2
  packages: patroni
  program: "/usr/bin/patroni"
  unit: db
discover:
  answers:
    host:
      text: |
        stopped=
        elsewhere=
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
    certificates: []
    found: false
    problems: []
    refuses: {}
    settings:
      etcd-endpoint: "http://10.78.0.12:2379"
      kind: member
poll:
  answers:
    cluster:
      error: "curl: (7) Failed to connect to 10.78.0.12 port 8008 after 0 ms: Couldn't connect to server"
      status: 7
    etcd:
      text: |-
        {"health":"true"}
    host:
      text: |
        Now=1798430413
        Nodes=host-2
    patroni:
      error: |-
        curl: (7) Failed to connect to 10.78.0.12 port 8008 after 0 ms: Couldn't connect to server
        curl: (7) Failed to connect to 10.78.0.12 port 8008 after 0 ms: Couldn't connect to server
      status: 7
      text: "\n000\n\n000\n"
    service:
      text: |
        Units=patroni etcd
        LoadState=loaded
        ActiveState=inactive
        InvocationID=bbda6a3d58414d3d84d6bd46178d3648
    voters:
      text: |
        header.cluster_id=1046498493051022180
        header.member_id=16131071997382536724
        header.raft_term=3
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
        health=200 http://10.78.0.11:2379/health
        health=200 http://10.78.0.13:2379/health
  expect:
    errors: []
    instance: bbda6a3d58414d3d84d6bd46178d3648
    leader: false
    member: "16131071997382536724"
    members: ["10.78.0.11", "10.78.0.13"]
    reason: The service db is inactive.
    rebootNeeded: false
    roles: [etcd member]
    services:
      - {id: db, running: false}
    verdict: not-ready
    voters: 3
    votersReady: 3
    warnings: []
