like: second-of-two-owners
settings: {port: '80'}
discover:
  expect:
    settings: {virtual-address: 10.78.0.100}
    problems: []
poll:
  answers: {}
  expect: {verdict: ready}
