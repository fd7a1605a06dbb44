like: second-of-two-owners
poll:
  answers:
    own:
      text: |
        10.78.0.100=fails:80 returns HTTP 503
        10.78.0.101=responds
  expect: {serving: true, canTakeOver: false, needsOwner: [10.78.0.100, 10.78.0.101]}
