like: healthy
poll:
  answers:
    members: {text: '{"resources":[{"nodeID":"a","isThisNode":true},{"nodeID":"b","status":{"description":"down"}}]}'}
    alarms: {text: '[{"name":"Cluster Node Down","severity":"critical","source":"host-1"}]'}
    errors: {text: '{"resources":[{"clusterErrors":[{"errorMessage":"no leader"}]}]}'}
  expect: {peers: {b: false}, problems: []}
