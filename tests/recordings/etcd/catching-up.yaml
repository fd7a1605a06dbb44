# Written, not recorded. The two IDs are equal as floating-point numbers.
like: tarball-mutual-tls
poll:
  answers:
    status:
      text: |
        [{"Status":{"header":{"member_id":9466897300446105021},"version":"3.6.11","leader":9466897300446105022,"raftIndex":1002,"raftAppliedIndex":1}}]
  expect: {verdict: not-ready, reason: The member is still catching up., leader: false, version: 3.6.11}
