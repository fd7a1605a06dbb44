node: host-2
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
        cannot-administer=curl: (28) Operation timed out after 2001 milliseconds with 0 bytes received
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
      text: |
        {"health":"false"}
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=790e1a45c68e4014b74242e4ede3239d
    status:
      text: |
        [{"header":{"cluster_id":"1046498493051022180","member_id":"16131071997382536724","revision":"1","raft_term":"2"},"version":"3.4.23","dbSize":"20480","raftIndex":"58","raftTerm":"2","raftAppliedIndex":"58","errors":["etcdserver: no leader"],"dbSizeInUse":"16384"},{"header":{"cluster_id":"1046498493051022180","member_id":"16131071997382536724","raft_term":"2"},"members":[{"ID":"6016556745177796999","name":"host-1","peerURLs":["http://10.78.0.11:2380"],"clientURLs":["http://10.78.0.11:2379"]},{"ID":"13622028463230845781","name":"host-3","peerURLs":["http://10.78.0.13:2380"],"clientURLs":["http://10.78.0.13:2379"]},{"ID":"16131071997382536724","name":"host-2","peerURLs":["http://10.78.0.12:2380"],"clientURLs":["http://10.78.0.12:2379"]}]}]
  expect:
    cluster: "1046498493051022180"
    instance: "790e1a45c68e4014b74242e4ede3239d"
    kind: member
    leader: false
    member: "16131071997382536724"
    members: ["http://10.78.0.11:2380", "http://10.78.0.13:2380"]
    reason: "etcd reports: etcdserver: no leader"
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: not-ready
    version: "3.4.23"
    voters: 3
