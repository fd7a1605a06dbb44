node: host-3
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
      etcd-endpoint: "http://10.78.0.13:2379"
      installed-by: deb
      kind: witness
      packages: etcd-server
      program: "/usr/bin/etcd"
      unit: etcd
poll:
  answers:
    cluster: {}
    etcd:
      text: |-
        {"health":"true"}
    host:
      text: |
        Now=1798430396
        Nodes=host-3
    patroni: {}
    service:
      text: |
        Units=patroni etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=a258f0ed516644989683f9a9413d004b
    voters:
      text: |
        header.cluster_id=1046498493051022180
        header.member_id=13622028463230845781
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
        health=200 http://10.78.0.12:2379/health
  expect:
    errors: []
    instance: a258f0ed516644989683f9a9413d004b
    leader: false
    member: "13622028463230845781"
    members: ["10.78.0.11", "10.78.0.12"]
    rebootNeeded: false
    roles: [etcd member]
    services:
      - {id: etcd, running: true}
    verdict: ready
    voters: 3
    votersReady: 3
    warnings: []
