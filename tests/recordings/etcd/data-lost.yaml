node: host-2
previous:
  ca-file: "/srv/kv/tls/ca.crt"
  cert-file: "/srv/kv/tls/m2.crt"
  endpoint: "https://10.78.0.12:2379"
  etcdctl: "/usr/local/bin/etcdctl"
  http-endpoint: ""
  installed-by: tarball
  key-file: "/srv/kv/tls/m2.key"
  kind: member
  packages: ""
  program: "/usr/local/bin/etcd"
  unit: kv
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
    data:
      text: |
        lost
    health:
      error: "curl: (7) Failed to connect to 10.78.0.12 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
    metrics:
      error: "curl: (7) Failed to connect to 10.78.0.12 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
    process: {}
    service:
      text: |
        Units=etcd
        Result=success
        LoadState=loaded
        ActiveState=inactive
        InvocationID=
    status:
      error: "curl: (7) Failed to connect to 10.78.0.12 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
  expect:
    canTakeOver: false
    leader: false
    members: []
    problems:
      - {effect: degraded, id: data-lost, text: host-2 has lost its data}
    reason: The service kv is inactive.
    rebootNeeded: false
    services:
      - {id: kv, running: false}
    serving: false
    verdict: not-ready
    warnings: []
