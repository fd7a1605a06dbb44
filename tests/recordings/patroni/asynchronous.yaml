like: replica
poll:
  answers:
    cluster:
      text: |
        {"members": [{"name": "db 1", "role": "leader", "api_url": "http://10.78.0.11:8008/patroni"}, {"name": "db 2", "role": "replica"}]}
        synchronous_mode=true
        0.000000 http://10.78.0.11:8008/liveness
  expect: {canTakeOver: false, peers: {Patroni on db 1: false, Patroni on db 2: true}}
