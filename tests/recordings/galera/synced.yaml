node: host-1
discover:
  answers:
    process:
      text: |
        program=/usr/sbin/mariadbd
        unit=mariadb
        user=mysql
        container=
        installed-by=deb
        packages=mariadb-server-core
        unit=mariadb
  expect:
    found: true
    refuses: {}
    settings:
      installed-by: deb
      packages: mariadb-server-core
      program: "/usr/sbin/mariadbd"
      unit: mariadb
poll:
  answers:
    arbiter:
      status: 1
    db:
      text: |
        hosts=1
        wsrep_local_state_comment	Synced
        wsrep_cluster_weight	3
        wsrep_gcomm_uuid	d9ce14c4-0279-11f2-a8d2-ce150898794c
        wsrep_cluster_capabilities	
        wsrep_cluster_conf_id	3
        wsrep_cluster_size	3
        wsrep_cluster_state_uuid	d9cee823-0279-11f2-9005-136a2f8600ac
        wsrep_cluster_status	Primary
        wsrep_ready	ON
        version	10.11.18-MariaDB-0+deb12u1
        peers	gcomm://10.78.0.11:4567,10.78.0.12:4567,10.78.0.13:4567
    service:
      text: |
        Units=mariadb garb
        LoadState=loaded
        ActiveState=active
        InvocationID=ad0a6bcfa9e74ff29ccce0d27b061c1c
  expect:
    cluster: d9cee823-0279-11f2-9005-136a2f8600ac
    errors: []
    instance: ad0a6bcfa9e74ff29ccce0d27b061c1c
    member: d9ce14c4-0279-11f2-a8d2-ce150898794c
    members: ["10.78.0.11:4567", "10.78.0.12:4567", "10.78.0.13:4567"]
    rebootNeeded: false
    roles: [voter, server]
    services:
      - {id: mariadb, running: true}
    verdict: ready
    version: "10.11.18-MariaDB-0+deb12u1"
