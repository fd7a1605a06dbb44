# Kubernetes keeps a node ready for most of a minute without its kubelet.
like: worker
poll:
  answers:
    boot: {text: another}
  expect: {verdict: not-ready, reason: The kubelet has not reported since the host started.}
