like: healthy
poll:
  answers:
    nodes: {text: '{"items":[{"status":{"nodeInfo":{"bootID":"b"},"conditions":[{"type":"Ready","status":"True"},{"type":"EtcdIsVoter","status":"False"}]}}]}'}
  expect: {verdict: not-ready}
