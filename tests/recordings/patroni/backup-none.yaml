like: serving
poll:
  answers:
    sql:
      text: |
        Commit=on
        Backup=1799400600 none
  expect: {verdict: ready, serving: true, backup: {checked: "1799400600", none: true}}
