# Written, not recorded: a member that does not answer yet keeps the settings that worked.
like: tarball-mutual-tls
previous: {endpoint: "https://m1:2379", cert-file: /tls/client.crt}
discover:
  answers: {etcd: {text: "unit=kv\nsilent=yes\nendpoint=https://127.0.0.1:2379\ncert-file=/tls/server.crt\n"}}
  expect: {found: true, settings: {endpoint: "https://m1:2379", cert-file: /tls/client.crt}}
poll:
  answers: {service: {text: ActiveState=activating}, status: {status: 28}, health: {status: 28}}
  expect: {verdict: not-ready}
