like: replica
previous: {kind: member, etcd-endpoint: 'http://10.78.0.12:2379'}
discover:
  answers:
    host:
      text: |
        program=/usr/bin/patroni
        unit=db
        dcs=etcd
        etcd-endpoint=http://10.78.0.11:2379
        patronictl=
  expect:
    found: true
    settings: {kind: member, etcd-endpoint: 'http://10.78.0.12:2379'}
    refuses: {switchover: patronictl is neither beside /usr/bin/patroni nor on the PATH. Install it.}
poll:
  answers:
    etcd: {status: 7, text: stopped}
    voters: {status: 1}
  expect:
    verdict: not-ready
    roles: [replica in sync]
