# Between two failures, systemd calls the kubelet active. etcd is down only because nothing has started it.
like: control-plane
poll:
  answers:
    health: {text: "API server=curl: (7) No API\nkubelet=curl: (7) Failed to connect to 127.0.0.1 port 10248"}
    etcd_health: {status: 7, error: "curl: (7) Failed to connect to 127.0.0.1 port 2379"}
  expect: {verdict: not-ready, reason: "The kubelet is not healthy: Failed to connect to 127.0.0.1 port 10248"}
