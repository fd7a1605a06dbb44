like: replica
poll:
  answers:
    cluster:
      text: |
        {"members": [{"name": "db 1", "role": "leader", "state": "running", "api_url": "http://10.78.0.11:8008/patroni"}, {"name": "db 2", "role": "replica"}]}
        0.000000 http://10.78.0.11:8008/liveness
  expect: {symptoms: {election: true, owner-lost: true, store-lost: false}}
