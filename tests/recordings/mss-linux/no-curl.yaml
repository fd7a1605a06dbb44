like: healthy
poll:
  answers:
    ping: {status: 127, text: ""}
  expect: {verdict: ready, serving: ~}
