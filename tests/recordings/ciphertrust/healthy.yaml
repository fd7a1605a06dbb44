# Modelled on the stand-in, not recorded from the product.
node: host-1
poll:
  answers:
    services: {text: '{"status":"started"}'}
    info: {text: '{"version":"2.11.0+9432"}'}
    cluster: {text: '{"nodeID":"a","nodeCount":2,"status":{"description":"ready"}}'}
    members: {text: '{"resources":[{"nodeID":"a","isThisNode":true},{"nodeID":"b","status":{"description":"ready"}}]}'}
    alarms: {text: '[]'}
    errors: {text: '{"resources":null}'}
    host: {text: unit=active}
  expect: {verdict: ready, serving: true, peers: {b: true}, problems: [], warnings: []}
