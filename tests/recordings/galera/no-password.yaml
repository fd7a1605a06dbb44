like: synced
poll:
  answers:
    db: {status: 1, text: hosts=3, error: "ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)"}
  expect:
    verdict: unknown
    unknown: "The service mariadb runs, but cannot be asked: ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: NO)"
