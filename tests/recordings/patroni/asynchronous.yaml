like: replica
poll:
  answers:
    mode:
      text: |
        synchronous_mode=true
    cluster:
      text: |
        {"members": [{"name": "db 1", "role": "leader"}, {"name": "db 2", "role": "replica"}]}
        0.000000 db 1
  expect: {canTakeOver: false, peers: {Patroni on db 1: false, Patroni on db 2: true}}
