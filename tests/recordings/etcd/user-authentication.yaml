node: host-1
discover:
  answers:
    etcd:
      text: |
        program=/usr/local/bin/etcd
        unit=etcd
        user=etcd
        container=
        installed-by=tarball
        packages=
        cannot-administer=Error: etcdserver: user name not found
        endpoint=https://10.78.0.11:2379
        http-endpoint=
        etcdctl=/usr/local/bin/etcdctl
        ca-file=/srv/kv/tls/ca.crt
        cert-file=/srv/kv/tls/m1.crt
        key-file=/srv/kv/tls/m1.key
        certificate=server|https://10.78.0.11:2379
        certificate=server|/srv/kv/tls/m1.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=peer|https://10.78.0.11:2380
        certificate=peer|/srv/kv/tls/peer1.pem
        certificate=peer CA|/srv/kv/tls/peer-ca.crt
        certificate=client|/srv/kv/tls/m1.crt
  expect:
    certificates:
      - {endpoint: "https://10.78.0.11:2379", use: server}
      - {file: "/srv/kv/tls/m1.crt", use: server}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {endpoint: "https://10.78.0.11:2380", use: peer}
      - {file: "/srv/kv/tls/peer1.pem", use: peer}
      - {file: "/srv/kv/tls/peer-ca.crt", use: peer CA}
      - {file: "/srv/kv/tls/m1.crt", use: client}
    found: true
    problems: []
    refuses:
      take-backup: "etcd requires a user with the root role. Give the secret etcd-password, and the setting etcd-user unless it is root."
    settings:
      ca-file: "/srv/kv/tls/ca.crt"
      cert-file: "/srv/kv/tls/m1.crt"
      endpoint: "https://10.78.0.11:2379"
      etcdctl: "/usr/local/bin/etcdctl"
      http-endpoint: ""
      installed-by: tarball
      key-file: "/srv/kv/tls/m1.key"
      packages: ""
      program: "/usr/local/bin/etcd"
      unit: etcd
poll:
  answers:
    health:
      text: |-
        {"health":"true","reason":""}
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=0216cbd197f34927a526b49d2fd21fa3
    status:
      text: |
        [[{"Endpoint":"https://10.78.0.11:2379","Status":{"header":{"cluster_id":18365341028575653622,"member_id":9466897300446105021,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":9466897300446105021,"raftIndex":17,"raftTerm":2,"raftAppliedIndex":17,"dbSizeInUse":16384}}],{"header":{"cluster_id":18365341028575653622,"member_id":9466897300446105021,"raft_term":2},"members":[{"ID":9466897300446105021,"name":"m1","peerURLs":["https://10.78.0.11:2380"],"clientURLs":["https://10.78.0.11:2379"]}]}]
  expect:
    cluster: "18365341028575653622"
    instance: "0216cbd197f34927a526b49d2fd21fa3"
    kind: member
    leader: true
    member: "9466897300446105021"
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: ready
    version: "3.5.16"
    voters: 1
