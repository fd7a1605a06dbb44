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
        endpoint=https://10.78.0.11:2379
        http-endpoint=
        etcdctl=/usr/local/bin/etcdctl
        ca-file=/srv/kv/tls/ca.crt
        cert-file=/srv/kv/tls/operator.cer
        key-file=/srv/kv/tls/private-part
        certificate=server|https://10.78.0.11:2379
        certificate=server|/srv/kv/tls/m1.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=peer|https://10.78.0.11:2380
        certificate=peer|/srv/kv/tls/peer1.pem
        certificate=peer CA|/srv/kv/tls/peer-ca.crt
        certificate=client|/srv/kv/tls/operator.cer
  expect:
    certificates:
      - {endpoint: "https://10.78.0.11:2379", use: server}
      - {file: "/srv/kv/tls/m1.crt", use: server}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {endpoint: "https://10.78.0.11:2380", use: peer}
      - {file: "/srv/kv/tls/peer1.pem", use: peer}
      - {file: "/srv/kv/tls/peer-ca.crt", use: peer CA}
      - {file: "/srv/kv/tls/operator.cer", use: client}
    found: true
    problems: []
    refuses: {}
    settings:
      ca-file: "/srv/kv/tls/ca.crt"
      cert-file: "/srv/kv/tls/operator.cer"
      endpoint: "https://10.78.0.11:2379"
      etcdctl: "/usr/local/bin/etcdctl"
      http-endpoint: ""
      installed-by: tarball
      key-file: "/srv/kv/tls/private-part"
      packages: ""
      program: "/usr/local/bin/etcd"
      unit: etcd
poll:
  answers:
    health:
      text: |-
        {"health":"true"}
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=a9a2f897940946a3b86ec9c023d17aad
    status:
      text: |
        [[{"Endpoint":"https://10.78.0.11:2379","Status":{"header":{"cluster_id":7336571557431432500,"member_id":9466897300446105021,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":9466897300446105021,"raftIndex":20,"raftTerm":2,"raftAppliedIndex":20,"dbSizeInUse":16384}}],{"header":{"cluster_id":7336571557431432500,"member_id":9466897300446105021,"raft_term":2},"members":[{"ID":9466897300446105021,"name":"m1","peerURLs":["https://10.78.0.11:2380"],"clientURLs":["https://10.78.0.11:2379"]},{"ID":9534654808930265624,"name":"m2","peerURLs":["https://10.78.0.12:2380"],"clientURLs":["https://10.78.0.12:2379"]},{"ID":17266021350495018330,"name":"m3","peerURLs":["https://10.78.0.13:2380"],"clientURLs":["https://10.78.0.13:2379"]}]}]
  expect:
    cluster: "7336571557431432500"
    instance: a9a2f897940946a3b86ec9c023d17aad
    kind: member
    leader: true
    member: "9466897300446105021"
    members: ["https://10.78.0.12:2380", "https://10.78.0.13:2380"]
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: ready
    version: "3.4.23"
    voters: 3
