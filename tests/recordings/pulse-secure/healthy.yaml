# Modelled on the stand-in, not recorded from the product.
node: host-1
poll:
  answers:
    health: {text: "USER-COUNT=3;"}
    info: {text: '{"software-inventory":{"software":{"version":"22.7R2.3"}},"system-information":{"host-name":"vpn-1"}}'}
    overview: {text: '{"cluster-member-status":[{"name":"vpn-1","status-code":"0x1b004"},{"name":"vpn-2","status-code":"0x11004"}]}'}
  expect: {verdict: ready, serving: true, member: vpn-1, peers: {vpn-2: true}, owns: [the VIP], problems: [], warnings: []}
