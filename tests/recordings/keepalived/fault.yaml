like: second-of-two-owners
poll:
  answers:
    vrrp:
      text: |
        LoadState=loaded
        ActiveState=active
        State=MASTER
        State=FAULT
  expect: {verdict: not-ready}
