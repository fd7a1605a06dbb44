like: serving
poll:
  answers:
    sql:
      text: |
        Standbys=ANY 2 (a,b)
        Commit=on
        Synchronous=1
  expect: {serving: false, servingReason: "Writes are blocked: host-1 waits for a synchronous standby."}
