like: synced
poll:
  answers:
    db:
      text: |
        hosts=3
        wsrep_cluster_size	3
        wsrep_cluster_status	Primary
        stalled=yes
  expect:
    problems: [{id: flow-control, effect: outage, text: "Writes are blocked: host-1 has stopped applying them (flow control)"}]
