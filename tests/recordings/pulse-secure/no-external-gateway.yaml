like: healthy
poll:
  answers:
    overview: {text: '{"cluster-member-status":[{"name":"vpn-1","status-code":"0x51004"},{"name":"vpn-2","status-code":"0x1b004"}]}'}
  expect: {problems: [{id: gateway, effect: degraded}]}
