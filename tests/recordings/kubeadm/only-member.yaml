# A run would try to hand over if the only member of etcd were called its leader.
like: control-plane
poll:
  answers:
    etcd: {text: '[{"header": {"cluster_id": "1", "member_id": "2"}, "leader": "2"}, {"members": [{"ID": "2"}]}]'}
  expect: {verdict: ready, leader: false, voters: 1, roles: [etcd member, API server]}
