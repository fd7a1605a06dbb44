node: host-2
previous:
  ca-file: ""
  cert-file: ""
  endpoint: "http://127.0.0.1:2379"
  etcdctl: "/usr/bin/etcdctl"
  http-endpoint: ""
  installed-by: deb
  key-file: ""
  kind: member
  packages: etcd-server
  program: "/usr/bin/etcd"
  unit: etcd
discover:
  answers:
    etcd: {}
  expect:
    certificates: []
    found: false
    problems: []
    refuses: {}
    settings: {}
poll:
  answers:
    health:
      error: "curl: (7) Failed to connect to 127.0.0.1 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=inactive
        InvocationID=0874207a747e48209ce03eafa42f61a8
    status:
      error: "curl: (7) Failed to connect to 127.0.0.1 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
  expect:
    instance: "0874207a747e48209ce03eafa42f61a8"
    leader: false
    members: []
    reason: The service etcd is inactive.
    rebootNeeded: false
    services:
      - {id: etcd, running: false}
    verdict: not-ready
