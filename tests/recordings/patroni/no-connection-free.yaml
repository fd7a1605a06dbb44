like: serving
poll:
  answers:
    sql:
      text: |
        Commit=on
        Free=0
  expect: {serving: false}
