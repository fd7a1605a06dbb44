# No member of the external etcd accepts a new connection, but the API server serves.
like: control-plane
settings: {etcd-place: elsewhere}
poll:
  answers:
    etcd: {status: 7, error: "curl: (7) Failed to connect to 192.0.2.21 port 2379"}
    etcd_health: {status: 7, error: "curl: (7) Failed to connect to 192.0.2.21 port 2379"}
  expect: {verdict: ready, serving: true, roles: [etcd member, API server], problems: [{id: store-unreachable, effect: degraded}]}
