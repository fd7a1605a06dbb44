like: healthy
poll:
  answers:
    errors: {text: '{"resources":[{"clusterErrors":[{"errorMessage":"no leader"}]}]}'}
  expect: {problems: [{id: cluster-error}]}
