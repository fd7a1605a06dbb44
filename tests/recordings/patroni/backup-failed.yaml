like: serving
poll:
  answers:
    sql:
      text: |
        Commit=on
        Backup=1799400600 unknown pgbackrest info has failed.
  expect: {verdict: ready, serving: true, backup: {checked: "1799400600", unknown: pgbackrest info has failed.}}
