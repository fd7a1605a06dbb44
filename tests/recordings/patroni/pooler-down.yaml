like: replica
poll:
  answers:
    sql:
      text: |
        Pooler=down
        Commit=on
  expect: {verdict: ready, serving: false, canTakeOver: false}
