# etcd has been away for a minute. With failsafe_mode, the primary keeps its role and takes writes.
like: serving
poll:
  answers:
    host: {text: "Now=1060\nNodes=host-1 host-2 host-3"}
    patroni:
      text: |
        {"state": "running", "role": "primary", "timeline": 1, "failsafe_mode_is_active": true, "dcs_last_seen": 1000, "patroni": {"version": "4.0.7", "name": "host-1"}}
        200
        {}
        503
    cluster: {status: 28}
    etcd: {status: 28}
    voters: {status: 1}
  expect:
    verdict: not-ready
    serving: true
    problems: [{id: store-unreachable, effect: degraded, text: "Patroni on host-1 cannot use etcd, so no node may go offline."}]
