node: host-1
discover:
  answers:
    host:
      text: |
        program=/usr/bin/patroni
        unit=db
        user=postgres
        container=
        installed-by=deb
        packages=patroni
        config-file=/srv/db/cluster.yaml
        member-name=db 1
        dcs=raft
        patronictl=/usr/bin/patronictl
        etcd-endpoint=
        etcd-ca-file=
        etcd-cert-file=
        etcd-key-file=
        certificate=server|
        certificate=CA|
        certificate=CA|
        certificate=client|
        certificate=raft CA|
        certificate=raft client|
        insecure=
        cert-file=
        key-file=
        endpoint=http://10.78.0.11:8008
        ca-file=
        endpoint=http://10.78.0.11:8008
        ca-file=
  expect:
    certificates: []
    found: true
    problems: []
    refuses: {}
    settings:
      config-file: "/srv/db/cluster.yaml"
      dcs: raft
      endpoint: "http://10.78.0.11:8008"
      installed-by: deb
      kind: database
      member-name: db 1
      packages: patroni
      program: "/usr/bin/patroni"
      unit: db
poll:
  answers:
    cluster:
      text: |-
        {"members": [{"name": "db 1", "role": "leader", "state": "running", "api_url": "http://10.78.0.11:8008/patroni", "host": "10.78.0.11", "port": 5432, "timeline": 1}]}
    etcd: {}
    host:
      text: |
        Now=1798432833
        Nodes=host-1
    patroni:
      text: |
        {"state": "running", "postmaster_start_time": "2026-12-28 04:40:22.780371+00:00", "role": "master", "server_version": 150020, "xlog": {"location": 24460128}, "timeline": 1, "dcs_last_seen": 1798432831, "database_system_identifier": "7724210146803278092", "patroni": {"version": "3.0.2", "scope": "shop"}}
        200
        {"state": "running", "postmaster_start_time": "2026-12-28 04:40:22.780371+00:00", "role": "master", "server_version": 150020, "xlog": {"location": 24460128}, "timeline": 1, "dcs_last_seen": 1798432833, "database_system_identifier": "7724210146803278092", "patroni": {"version": "3.0.2", "scope": "shop"}}
        503
    service:
      text: |
        Units=patroni etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=4348daa51bd049aba575a993a98fc8e5
    voters:
      status: 1
  expect:
    cluster: "7724210146803278092"
    errors: []
    instance: "4348daa51bd049aba575a993a98fc8e5"
    kind: database
    leader: true
    members: []
    rebootNeeded: false
    roles: []
    services:
      - {id: db, running: true}
    verdict: ready
    version: "3.0.2"
    warnings: [The quorum of raft is not verified.]
