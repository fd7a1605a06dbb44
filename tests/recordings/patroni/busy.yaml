like: behind
poll:
  answers:
    sql:
      text: |
        Commit=on
        Fresh=true
  expect: {verdict: ready, serving: true, canTakeOver: true}
