# A member that cannot be asked does not count for the quorum. The served API keeps this from being an outage.
like: control-plane
poll:
  answers:
    etcd: {status: 58, error: "curl: (58) could not load PEM client certificate"}
    etcd_health: {status: 58, error: "curl: (58) could not load PEM client certificate"}
  expect: {verdict: not-ready, serving: true, roles: [API server], facts: {has-quorum: true}}
