like: healthy
poll:
  answers:
    nodes: {text: '{"items":[{"status":{"nodeInfo":{"bootID":"b"},"conditions":[{"type":"Ready","status":"True"},{"type":"DiskPressure","status":"True"}]}}]}'}
  expect: {problems: [{id: pressure}]}
