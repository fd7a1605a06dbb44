like: healthy
poll:
  answers:
    overview: {text: '{"cluster-member-status":[{"name":"vpn-1","status-code":"0x31004"},{"name":"vpn-2","status-code":"0x1b004"}]}'}
  expect: {serving: ~, canTakeOver: false, problems: [{id: gateway}]}
