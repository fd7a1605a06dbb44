like: replica
poll:
  answers:
    patroni:
      text: |
        {"state": "running", "role": "replica", "replication_state": "streaming", "patroni": {"version": "4.0.7", "name": "db 2"}, "watchdog_failed": true}
        503
        {}
        200
  expect: {verdict: ready, canTakeOver: false}
