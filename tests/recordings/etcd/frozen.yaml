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
        silent=yes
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
      error: "curl: (28) Operation timed out after 2001 milliseconds with 0 bytes received"
      status: 28
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=790e1a45c68e4014b74242e4ede3239d
    status:
      error: "curl: (28) Operation timed out after 2001 milliseconds with 0 bytes received"
      status: 28
  expect:
    instance: "790e1a45c68e4014b74242e4ede3239d"
    leader: false
    members: []
    reason: "etcd does not respond at http://127.0.0.1:2379."
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    verdict: not-ready
