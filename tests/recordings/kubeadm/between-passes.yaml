like: control-plane
poll:
  answers:
    api: {text: '{"gitVersion": "v1.34.3"}'}
  expect: {verdict: ready, version: 1.33.4, components: {API server: 1.34.3}}
