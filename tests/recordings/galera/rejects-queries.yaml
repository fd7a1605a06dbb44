like: synced
poll:
  answers:
    db:
      text: |
        hosts=3
        listed=host-1 host-2 host-3
        wsrep_local_state_comment	Synced
        wsrep_cluster_weight	3
        wsrep_cluster_size	3
        wsrep_cluster_status	Primary
        wsrep_ready	ON
        wsrep_local_state_uuid	d9cee823-0279-11f2-9005-136a2f8600ac
        rejects	ALL
  expect: {verdict: ready, serving: false, peers: {host-2: true, host-3: true}}
