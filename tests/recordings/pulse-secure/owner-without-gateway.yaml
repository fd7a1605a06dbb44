like: healthy
poll:
  answers:
    overview: {text: '{"cluster-member-status":[{"name":"vpn-1","status-code":"0x3b004"},{"name":"vpn-2","status-code":"0x11004"}]}'}
  expect: {serving: false}
