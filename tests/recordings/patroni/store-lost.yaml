like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "replica", "replication_state": "streaming", "dcs_last_seen": 1000, "patroni": {"version": "4.0.7", "name": "db 2"}}
        503
        {}
        200
    cluster: {status: 28}
  expect: {verdict: not-ready, reason: Patroni cannot reach etcd.}
