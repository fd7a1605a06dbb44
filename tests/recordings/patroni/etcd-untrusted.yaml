like: replica
poll:
  answers:
    etcd: {status: 60}
    voters: {status: 1}
  expect: {verdict: unknown}
