like: replica
poll:
  answers:
    cluster:
      text: |
        {"members": [{"name": "db 2", "role": "replica"}]}
        synchronous_mode=true
  expect: {symptoms: {election: false, owner-lost: true, lock-expired: /srv/db/cluster.yaml}}
