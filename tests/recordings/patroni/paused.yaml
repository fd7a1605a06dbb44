like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "replica", "replication_state": "streaming", "dcs_last_seen": 1000, "patroni": {"version": "4.0.7", "name": "db 2"}, "pause": true}
        503
        {}
        200
  expect:
    verdict: ready
    problems: [{id: paused, effect: degraded}]
