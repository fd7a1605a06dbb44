# Written, not recorded.
node: host-1
discover:
  answers: {etcd: {text: "unit=etcd\nmissing=curl\nendpoint=http://127.0.0.1:2379\n"}}
  expect: {found: true, problems: ["curl is not installed, so etcd cannot be asked. Install it."]}
poll:
  answers:
    service: {text: ActiveState=active}
    health: {status: 127, error: "curl: not found"}
  expect: {verdict: unknown, unknown: "etcd cannot be asked at http://127.0.0.1:2379. Install curl (curl: not found)."}
