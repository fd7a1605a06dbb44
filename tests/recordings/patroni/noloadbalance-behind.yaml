like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "replica", "replication_state": "streaming", "dcs_last_seen": 1000, "patroni": {"version": "4.0.7", "name": "db 2"}, "tags": {"noloadbalance": true}}
        503
        {}
        503
    cluster:
      text: |
        {"members": [{"name": "db 2", "lag": 1048577}]}
  expect: {verdict: not-ready}
