node: host-1
settings:
  cert-file: "/srv/kv/tls/m1.crt"
  key-file: "/srv/kv/tls/m1.key"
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
        endpoint=https://10.78.0.11:2379
        http-endpoint=
        etcdctl=/usr/local/bin/etcdctl
        ca-file=/srv/kv/tls/ca.crt
        cert-file=/srv/kv/tls/m1.crt
        key-file=/srv/kv/tls/m1.key
        certificate=server|https://10.78.0.11:2379
        certificate=server|/srv/kv/tls/m1.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=peer|https://10.78.0.11:2380
        certificate=peer|/srv/kv/tls/peer1.pem
        certificate=peer CA|/srv/kv/tls/peer-ca.crt
        certificate=client|/srv/kv/tls/m1.crt
  expect:
    certificates:
      - {endpoint: "https://10.78.0.11:2379", use: server}
      - {file: "/srv/kv/tls/m1.crt", use: server}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {endpoint: "https://10.78.0.11:2380", use: peer}
      - {file: "/srv/kv/tls/peer1.pem", use: peer}
      - {file: "/srv/kv/tls/peer-ca.crt", use: peer CA}
      - {file: "/srv/kv/tls/m1.crt", use: client}
    found: true
    problems: []
    refuses: {}
    settings:
      ca-file: "/srv/kv/tls/ca.crt"
      cert-file: "/srv/kv/tls/m1.crt"
      endpoint: "https://10.78.0.11:2379"
      etcdctl: "/usr/local/bin/etcdctl"
      http-endpoint: ""
      installed-by: tarball
      key-file: "/srv/kv/tls/m1.key"
      packages: ""
      program: "/usr/local/bin/etcd"
      unit: etcd
poll:
  answers:
    health:
      error: "curl: (55) getpeername() failed with errno 107: Transport endpoint is not connected"
      status: 55
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=a9a2f897940946a3b86ec9c023d17aad
    status:
      error: "curl: (55) getpeername() failed with errno 107: Transport endpoint is not connected"
      status: 55
  expect:
    instance: a9a2f897940946a3b86ec9c023d17aad
    leader: false
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    unknown: "etcd cannot be asked at https://10.78.0.11:2379. Check the settings cert-file, key-file and endpoint (curl: (55) getpeername() failed with errno 107: Transport endpoint is not connected)."
    verdict: unknown
