like: replica
poll:
  answers:
    cluster:
      text: |
        {"members": [{"name": "db 1", "role": "leader"}, {"name": "db 2", "role": "replica"}]}
        synchronous_mode=true
        0.000000 db 1
  expect: {canTakeOver: false, peers: {Patroni on db 1: false, Patroni on db 2: true}}
