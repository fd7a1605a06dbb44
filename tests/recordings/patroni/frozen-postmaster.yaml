like: serving
poll:
  answers:
    sql: {status: 1, error: 'psql: error: connection to server at "localhost" (127.0.0.1), port 5432 failed: timeout expired'}
  expect: {verdict: ready, serving: false}
