like: second-of-two-owners
poll:
  answers:
    own:
      text: |
        backend:api=down-in-use
        backend:retired=down
        10.78.0.101=responds
  expect: {serving: true, problems: [{id: backend-down, text: HAProxy on host-2 has no server for api.}]}
