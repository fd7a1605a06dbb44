node: host-2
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
        wsrep_local_state_comment	Donor/Desynced
        wsrep_cluster_weight	3
        wsrep_gcomm_uuid	da30968e-0279-11f2-af45-5ba5e269624d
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
        InvocationID=73ac477aa88d4eb89ad7b5922f165a61
  expect:
    cluster: d9cee823-0279-11f2-9005-136a2f8600ac
    errors: []
    instance: "73ac477aa88d4eb89ad7b5922f165a61"
    member: da30968e-0279-11f2-af45-5ba5e269624d
    members: ["10.78.0.11:4567", "10.78.0.12:4567", "10.78.0.13:4567"]
    reason: "Galera's state is Donor/Desynced."
    rebootNeeded: false
    roles: [voter, server]
    services:
      - {id: mariadb, running: true}
    verdict: not-ready
    version: "10.11.18-MariaDB-0+deb12u1"
    voters: 3
