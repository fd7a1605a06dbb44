like: synced
poll:
  answers:
    db:
      text: |
        hosts=3
        listed=host-1 host-2 host-3
        wsrep_local_state_comment	Inconsistent
        wsrep_cluster_weight	3
        wsrep_cluster_size	0
        wsrep_cluster_status	Disconnected
        wsrep_ready	OFF
        wsrep_local_state_uuid	d9cee823-0279-11f2-9005-136a2f8600ac
  expect: {verdict: not-ready, problems: [{id: diverged}]}
