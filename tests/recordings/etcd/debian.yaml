node: host-1
discover:
  answers:
    etcd:
      text: |
        program=/usr/bin/etcd
        unit=etcd
        user=etcd
        container=
        installed-by=deb
        packages=etcd-server
        endpoint=http://127.0.0.1:2379
        http-endpoint=
        etcdctl=/usr/bin/etcdctl
        ca-file=
        cert-file=
        key-file=
  expect:
    certificates: []
    found: true
    problems: []
    refuses: {}
    settings:
      ca-file: ""
      cert-file: ""
      endpoint: "http://127.0.0.1:2379"
      etcdctl: "/usr/bin/etcdctl"
      http-endpoint: ""
      installed-by: deb
      key-file: ""
      packages: etcd-server
      program: "/usr/bin/etcd"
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
        InvocationID=10244535237b4f039c9d1bbd436f3a76
    status:
      text: |
        [{"header":{"cluster_id":"13682564391410660011","member_id":"6016556745177796999","revision":"1","raft_term":"2"},"version":"3.4.23","dbSize":"20480","leader":"6016556745177796999","raftIndex":"10","raftTerm":"2","raftAppliedIndex":"10","dbSizeInUse":"16384"},{"header":{"cluster_id":"13682564391410660011","member_id":"6016556745177796999","raft_term":"2"},"members":[{"ID":"6016556745177796999","name":"host-1","peerURLs":["http://10.78.0.11:2380"],"clientURLs":["http://10.78.0.11:2379"]}]}]
  expect:
    cluster: "13682564391410660011"
    instance: "10244535237b4f039c9d1bbd436f3a76"
    kind: member
    leader: true
    member: "6016556745177796999"
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: ready
    version: "3.4.23"
    voters: 1
