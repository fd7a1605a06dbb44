node: host-4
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
        kind=learner
        endpoint=http://127.0.0.1:2379
        http-endpoint=
        etcdctl=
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
      etcdctl: ""
      http-endpoint: ""
      installed-by: deb
      key-file: ""
      kind: learner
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
        InvocationID=53616fee992b41ccb0ce53940d558b16
    status:
      text: |
        {"header":{"cluster_id":"5763079336689872761","member_id":"15052643929412604426","revision":"1","raft_term":"3"},"version":"3.4.23","dbSize":"20480","leader":"16131071997382536724","raftIndex":"30","raftTerm":"3","raftAppliedIndex":"30","dbSizeInUse":"16384","isLearner":true}
  expect:
    cluster: "5763079336689872761"
    instance: "53616fee992b41ccb0ce53940d558b16"
    kind: learner
    leader: false
    member: "15052643929412604426"
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: ready
    version: "3.4.23"
