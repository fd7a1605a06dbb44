like: second-of-two-owners
poll:
  answers:
    proxy: {text: ''}
  expect: {verdict: ready, version: null}
