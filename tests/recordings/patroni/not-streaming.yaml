like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "replica", "replication_state": "in archive recovery", "dcs_last_seen": 1000, "patroni": {"version": "4.0.7", "name": "db 2"}}
        503
        {}
        200
  expect: {verdict: not-ready}
