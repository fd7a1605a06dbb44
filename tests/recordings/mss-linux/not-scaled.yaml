like: healthy
poll:
  answers:
    ping: {text: "503"}
  expect: {verdict: ready, serving: false}
