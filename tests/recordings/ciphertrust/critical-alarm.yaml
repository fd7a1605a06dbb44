like: healthy
poll:
  answers:
    alarms: {text: '[{"name":"HSM Offline","severity":"critical","source":"host-1"}]'}
  expect: {problems: [{id: "alarm:hsm-offline"}]}
