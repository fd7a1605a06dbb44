like: replica
poll:
  answers:
    patroni: {status: 28}
  expect: {verdict: not-ready}
