node: host-1
settings:
  ca-file: "/srv/kv/tls/peer-ca.crt"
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
        ca-file=/srv/kv/tls/peer-ca.crt
        cert-file=/srv/kv/tls/m1.crt
        key-file=/srv/kv/tls/m1.key
        certificate=server|https://10.78.0.11:2379
        certificate=server|/srv/kv/tls/m1.crt
        certificate=CA|/srv/kv/tls/ca.crt
        certificate=CA|/srv/kv/tls/peer-ca.crt
        certificate=peer|https://10.78.0.11:2380
        certificate=peer|/srv/kv/tls/peer1.pem
        certificate=peer CA|/srv/kv/tls/peer-ca.crt
        certificate=client|/srv/kv/tls/m1.crt
  expect:
    certificates:
      - {endpoint: "https://10.78.0.11:2379", use: server}
      - {file: "/srv/kv/tls/m1.crt", use: server}
      - {file: "/srv/kv/tls/ca.crt", use: CA}
      - {file: "/srv/kv/tls/peer-ca.crt", use: CA}
      - {endpoint: "https://10.78.0.11:2380", use: peer}
      - {file: "/srv/kv/tls/peer1.pem", use: peer}
      - {file: "/srv/kv/tls/peer-ca.crt", use: peer CA}
      - {file: "/srv/kv/tls/m1.crt", use: client}
    found: true
    problems: []
    refuses: {}
    settings:
      ca-file: "/srv/kv/tls/peer-ca.crt"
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
      error: |-
        curl: (60) SSL certificate problem: unable to get local issuer certificate
        More details here: https://curl.se/docs/sslcerts.html

        curl failed to verify the legitimacy of the server and therefore could not
        establish a secure connection to it. To learn more about this situation and
        how to fix it, please visit the web page mentioned above.
      status: 60
    process: {}
    service:
      text: |
        Units=etcd
        LoadState=loaded
        ActiveState=active
        InvocationID=a9a2f897940946a3b86ec9c023d17aad
    status:
      error: |-
        curl: (60) SSL certificate problem: unable to get local issuer certificate
        More details here: https://curl.se/docs/sslcerts.html

        curl failed to verify the legitimacy of the server and therefore could not
        establish a secure connection to it. To learn more about this situation and
        how to fix it, please visit the web page mentioned above.
      status: 60
  expect:
    instance: a9a2f897940946a3b86ec9c023d17aad
    leader: false
    members: []
    rebootNeeded: false
    services:
      - {id: etcd, running: true}
    unknown: "etcd cannot be asked at https://10.78.0.11:2379. Check the settings ca-file and endpoint (curl: (60) SSL certificate problem: unable to get local issuer certificate)."
    verdict: unknown
