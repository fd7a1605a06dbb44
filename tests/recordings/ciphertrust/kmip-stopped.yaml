like: healthy
poll:
  answers:
    services: {text: '{"status":"started","services":[{"name":"nae-kmip","status":"error"}]}'}
  expect: {serving: false}
