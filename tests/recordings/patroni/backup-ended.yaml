like: serving
poll:
  answers:
    sql:
      text: |
        Commit=on
        Backup=1799400600 ended 1799400000
  expect: {verdict: ready, serving: true, backup: {checked: "1799400600", ended: "1799400000"}}
