like: serving
poll:
  answers:
    sql:
      text: |
        Standbys="host-2"
        Commit=on
        Synchronous=1
        Stuck=yes
  expect: {serving: false, servingReason: "Writes are blocked: host-1 waits for a synchronous standby."}
