like: healthy
poll:
  answers:
    ping: {status: 503}
  expect: {verdict: ready, serving: false}
