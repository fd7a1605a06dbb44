like: synced
poll:
  answers:
    arbiter:
      status: 1
    db:
      text: |
        hosts=3
        wsrep_local_state_comment	Synced
        wsrep_cluster_weight	2
        wsrep_gcomm_uuid	d9ce14c4-0279-11f2-a8d2-ce150898794c
        wsrep_cluster_capabilities	
        wsrep_cluster_conf_id	4
        wsrep_cluster_size	2
        wsrep_cluster_state_uuid	d9cee823-0279-11f2-9005-136a2f8600ac
        wsrep_cluster_status	Primary
        wsrep_ready	ON
        version	10.11.18-MariaDB-0+deb12u1
        peers	gcomm://10.78.0.11:4567,10.78.0.12:4567,10.78.0.13:4567
  expect: {verdict: ready, voters: ~, errors: [Only 2 of the 3 hosts are in the cluster.]}
