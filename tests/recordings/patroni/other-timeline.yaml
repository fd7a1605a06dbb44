like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "replica", "replication_state": "starting", "patroni": {"version": "4.0.7", "name": "db 2"}, "timeline": 2}
        503
        {}
        200
  expect: {verdict: not-ready, reason: "The replica is on timeline 2, and does not follow the primary on timeline 1."}
