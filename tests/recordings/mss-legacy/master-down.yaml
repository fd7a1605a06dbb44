like: healthy
poll:
  answers:
    page: {status: 503}
    master: {status: 503}
  expect: {problems: [{id: master-down, effect: degraded}]}
