node: host-1
discover:
  answers:
    etcd:
      text: |
        program=/usr/bin/etcd
        unit=etcd
        user=etcd
        container=
        installed-by=rpm
        packages=etcd
        endpoint=http://10.78.0.11:2379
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
      endpoint: "http://10.78.0.11:2379"
      etcdctl: "/usr/bin/etcdctl"
      http-endpoint: ""
      installed-by: rpm
      key-file: ""
      packages: etcd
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
        InvocationID=e85eafad74744344a98c77d3dad6e16b
    status:
      text: |
        [{"header":{"cluster_id":"1046498493051022180","member_id":"6016556745177796999","revision":"1","raft_term":"2"},"version":"3.4.23","dbSize":"20480","leader":"6016556745177796999","raftIndex":"19","raftTerm":"2","raftAppliedIndex":"19","dbSizeInUse":"16384"},{"header":{"cluster_id":"1046498493051022180","member_id":"6016556745177796999","raft_term":"2"},"members":[{"ID":"6016556745177796999","name":"m1","peerURLs":["http://10.78.0.11:2380"],"clientURLs":["http://10.78.0.11:2379"]},{"ID":"13622028463230845781","name":"m3","peerURLs":["http://10.78.0.13:2380"],"clientURLs":["http://10.78.0.13:2379"]},{"ID":"16131071997382536724","name":"m2","peerURLs":["http://10.78.0.12:2380"],"clientURLs":["http://10.78.0.12:2379"]}]}]
  expect:
    cluster: "1046498493051022180"
    instance: e85eafad74744344a98c77d3dad6e16b
    kind: member
    leader: true
    member: "6016556745177796999"
    members: ["http://10.78.0.13:2380", "http://10.78.0.12:2380"]
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: ready
    version: "3.4.23"
    voters: 3
