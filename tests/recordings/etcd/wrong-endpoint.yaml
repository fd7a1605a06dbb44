node: host-1
settings:
  endpoint: "http://127.0.0.1:2379"
discover:
  answers:
    etcd:
      text: |
        program=/usr/bin/etcd
        unit=etcd
        user=etcd
        container=
        installed-by=deb
        packages=etcd-server
        endpoint=http://127.0.0.1:2379
        http-endpoint=
        etcdctl=/usr/bin/etcdctl
        ca-file=
        cert-file=
        key-file=
        certificate=server|https://127.0.0.1:2379
        certificate=server|/etc/etcd.crt
  expect:
    certificates:
      - {endpoint: "https://127.0.0.1:2379", use: server}
      - {file: "/etc/etcd.crt", use: server}
    found: true
    problems: []
    refuses: {}
    settings:
      ca-file: ""
      cert-file: ""
      endpoint: "http://127.0.0.1:2379"
      etcdctl: "/usr/bin/etcdctl"
      http-endpoint: ""
      installed-by: deb
      key-file: ""
      packages: etcd-server
      program: "/usr/bin/etcd"
      unit: etcd
poll:
  answers:
    health:
      error: "curl: (52) Empty reply from server"
      status: 52
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=035bf6f47c2840818fd13353304a6232
    status:
      error: "curl: (52) Empty reply from server"
      status: 52
  expect:
    instance: "035bf6f47c2840818fd13353304a6232"
    leader: false
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    unknown: "etcd cannot be asked at http://127.0.0.1:2379. Check the setting endpoint (curl: (52) Empty reply from server)."
    verdict: unknown
