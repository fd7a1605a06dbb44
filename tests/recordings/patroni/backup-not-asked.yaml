like: serving
poll:
  answers:
    sql:
      text: |
        Commit=on
  expect: {verdict: ready, serving: true, backup: {unknown: The primary has not answered yet.}}
