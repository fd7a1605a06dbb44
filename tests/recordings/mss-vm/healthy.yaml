# Modelled on the stand-in, not recorded from the product.
node: host-1
settings: {kubeconfig: /kubeconfig}
poll:
  answers:
    ping: {status: 200}
    kubernetes: {value: '{"ready":true}'}
  expect: {verdict: ready, serving: true, problems: []}
