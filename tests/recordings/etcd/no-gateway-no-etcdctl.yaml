node: host-1
discover:
  answers:
    etcd:
      text: |
        program=/usr/local/bin/etcd
        unit=etcd
        user=etcd
        container=
        installed-by=tarball
        packages=
        cannot-administer=The program etcdctl was not found.
        endpoint=https://10.78.0.11:2379
        http-endpoint=
        etcdctl=
        ca-file=/srv/kv/tls/ca.crt
        cert-file=/srv/kv/tls/operator.cer
        key-file=/srv/kv/tls/private-part
        certificate=server|https://10.78.0.11:2379
        certificate=server|/srv/kv/tls/m1.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=peer|https://10.78.0.11:2380
        certificate=peer|/srv/kv/tls/peer1.pem
        certificate=peer CA|/srv/kv/tls/peer-ca.crt
        certificate=client|/srv/kv/tls/operator.cer
  expect:
    certificates:
      - {endpoint: "https://10.78.0.11:2379", use: server}
      - {file: "/srv/kv/tls/m1.crt", use: server}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {endpoint: "https://10.78.0.11:2380", use: peer}
      - {file: "/srv/kv/tls/peer1.pem", use: peer}
      - {file: "/srv/kv/tls/peer-ca.crt", use: peer CA}
      - {file: "/srv/kv/tls/operator.cer", use: client}
    found: true
    problems: []
    refuses:
      take-backup: "etcd's JSON gateway cannot be used, and etcdctl failed (The program etcdctl was not found). Install etcdctl, owned by root, or correct the setting etcdctl."
    settings:
      ca-file: "/srv/kv/tls/ca.crt"
      cert-file: "/srv/kv/tls/operator.cer"
      endpoint: "https://10.78.0.11:2379"
      etcdctl: ""
      http-endpoint: ""
      installed-by: tarball
      key-file: "/srv/kv/tls/private-part"
      packages: ""
      program: "/usr/local/bin/etcd"
      unit: etcd
poll:
  answers:
    health:
      text: |-
        {"health":"true"}
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=a9a2f897940946a3b86ec9c023d17aad
    status:
      error: The program etcdctl was not found.
      status: 1
  expect:
    instance: a9a2f897940946a3b86ec9c023d17aad
    leader: false
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    unknown: etcd did not report its status. Check the setting etcdctl (The program etcdctl was not found).
    verdict: unknown
