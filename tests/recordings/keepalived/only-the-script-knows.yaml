like: nginx
poll:
  answers:
    own:
      text: |
        10.78.0.100=declines:80
    vrrp:
      text: |
        LoadState=loaded
        ActiveState=active
        State=BACKUP
        Failing=alive
  expect: {verdict: ready, serving: null, canTakeOver: false}
