# No member of an etcd on other hosts responds.
like: failsafe
settings: {kind: database}
poll:
  answers:
    host: {text: "Now=1015\nNodes=host-1 host-2 host-3"}
    etcd: {text: ''}
  expect: {verdict: not-ready, serving: true}
