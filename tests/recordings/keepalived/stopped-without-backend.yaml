like: bound-standby-without-backend
poll:
  answers:
    vrrp: {text: "LoadState=loaded\nActiveState=inactive\n"}
  expect: {reason: "keepalived is inactive. The proxy for 10.78.0.100 on host-2 has no backend on port 80."}
