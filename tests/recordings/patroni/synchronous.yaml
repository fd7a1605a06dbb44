like: serving
poll:
  answers:
    sql:
      text: |
        Standbys="host-2"
        Commit=on
        Synchronous=1
        Waiting=812
  expect: {serving: true}
