# The API server still reports itself as ready, but only etcd's own answer counts for the quorum.
like: control-plane
poll:
  answers:
    etcd_health: {text: '{"health":"false","reason":"RAFT NO LEADER"}'}
  expect: {verdict: not-ready, reason: "etcd is not healthy: RAFT NO LEADER", roles: [API server]}
