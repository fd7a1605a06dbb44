like: healthy
poll:
  answers:
    kubernetes: {value: '{"ready":true,"conditions":{"disk-pressure":"Low on disk space"}}'}
  expect: {problems: [{id: pressure}]}
