# Modelled on the stand-in, not recorded from the product.
node: host-1
settings: {master: host-1}
poll:
  answers:
    page: {status: 302}
    master: {status: 302}
  expect: {verdict: ready, serving: true, problems: []}
