like: second-of-two-owners
poll:
  answers:
    addresses: {status: 1, error: curl is not installed.}
  expect: {verdict: unknown}
