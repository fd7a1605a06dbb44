like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "primary", "replication_state": "streaming", "dcs_last_seen": 1000, "patroni": {"version": "4.0.7", "name": "db 2"}}
        503
        {}
        503
  expect: {verdict: not-ready, leader: true}
