like: replica
settings: {kind: database}
poll:
  answers:
    etcd: {text: ''}
    voters: {status: 1}
  expect: {verdict: unknown}
