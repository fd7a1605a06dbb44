# The failsafe mode does not hide that writes fail.
like: failsafe
poll:
  answers:
    sql: {text: "Commit=on\nReadOnly=on"}
  expect: {serving: false}
