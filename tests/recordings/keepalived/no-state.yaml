like: second-of-two-owners
poll:
  answers:
    vrrp:
      status: 1
      text: |
        LoadState=loaded
        ActiveState=active
  expect: {verdict: unknown}
