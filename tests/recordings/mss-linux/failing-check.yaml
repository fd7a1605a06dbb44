like: healthy
poll:
  answers:
    api: {status: 1, text: "", error: 'Error from server (InternalError): an error on the server ("[+]ping ok\n[-]etcd failed: reason withheld\n")'}
  expect: {verdict: not-ready, reason: "Kubernetes is not ready on this node: etcd failed"}
