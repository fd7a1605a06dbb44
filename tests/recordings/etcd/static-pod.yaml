node: host-1
discover:
  answers:
    etcd:
      text: |
        program=/srv/image/app/etcd
        unit=
        user=root
        container=pod
        installed-by=container
        packages=
        cannot-restart=etcd runs in a pod and has no systemd service of its own. If a service controls it, name that in the setting unit.
        cannot-install=etcd runs in a container. To upgrade it, change its image with the tool that deployed it.
        endpoint=https://10.78.0.11:2379
        http-endpoint=
        etcdctl=
        ca-file=/proc/147/root/srv/kv/tls/ca.crt
        cert-file=/proc/147/root/srv/kv/tls/m1.crt
        key-file=/proc/147/root/srv/kv/tls/m1.key
        certificate=server|https://10.78.0.11:2379
        certificate=server|/proc/147/root/srv/kv/tls/m1.crt
        certificate=CA|/proc/147/root/srv/kv/tls/ca.crt
        certificate=CA|/proc/147/root/srv/kv/tls/ca.crt
        certificate=peer|https://10.78.0.11:2380
        certificate=peer|/proc/147/root/srv/kv/tls/peer1.pem
        certificate=peer CA|/proc/147/root/srv/kv/tls/peer-ca.crt
        certificate=client|/proc/147/root/srv/kv/tls/m1.crt
  expect:
    certificates:
      - {endpoint: "https://10.78.0.11:2379", use: server}
      - {file: "/proc/147/root/srv/kv/tls/m1.crt", use: server}
      - {file: "/proc/147/root/srv/kv/tls/ca.crt", use: CA}
      - {file: "/proc/147/root/srv/kv/tls/ca.crt", use: CA}
      - {endpoint: "https://10.78.0.11:2380", use: peer}
      - {file: "/proc/147/root/srv/kv/tls/peer1.pem", use: peer}
      - {file: "/proc/147/root/srv/kv/tls/peer-ca.crt", use: peer CA}
      - {file: "/proc/147/root/srv/kv/tls/m1.crt", use: client}
    found: true
    problems: []
    refuses:
      install: "etcd runs in a container. To upgrade it, change its image with the tool that deployed it."
      install-with-apt: "etcd runs in a container. To upgrade it, change its image with the tool that deployed it."
      restart: "etcd runs in a pod and has no systemd service of its own. If a service controls it, name that in the setting unit."
    settings:
      ca-file: "/proc/147/root/srv/kv/tls/ca.crt"
      cert-file: "/proc/147/root/srv/kv/tls/m1.crt"
      endpoint: "https://10.78.0.11:2379"
      etcdctl: ""
      http-endpoint: ""
      installed-by: container
      key-file: "/proc/147/root/srv/kv/tls/m1.key"
      packages: ""
      program: "/srv/image/app/etcd"
      unit: ""
poll:
  answers:
    health:
      text: |-
        {"health":"true"}
    process:
      text: |
        147 278134
    service:
      text: |
        Units=etcd
    status:
      text: |
        [{"header":{"cluster_id":"7336571557431432500","member_id":"9466897300446105021","revision":"1","raft_term":"2"},"version":"3.4.23","dbSize":"20480","leader":"9466897300446105021","raftIndex":"15","raftTerm":"2","raftAppliedIndex":"15","dbSizeInUse":"16384"},{"header":{"cluster_id":"7336571557431432500","member_id":"9466897300446105021","raft_term":"2"},"members":[{"ID":"9466897300446105021","name":"m1","peerURLs":["https://10.78.0.11:2380"],"clientURLs":["https://10.78.0.11:2379"]},{"ID":"9534654808930265624","name":"m2","peerURLs":["https://10.78.0.12:2380"],"clientURLs":["https://10.78.0.12:2379"]},{"ID":"17266021350495018330","name":"m3","peerURLs":["https://10.78.0.13:2380"],"clientURLs":["https://10.78.0.13:2379"]}]}]
  expect:
    cluster: "7336571557431432500"
    instance: "147 278134"
    kind: member
    leader: true
    member: "9466897300446105021"
    members: ["https://10.78.0.12:2380", "https://10.78.0.13:2380"]
    rebootNeeded: false
    verdict: ready
    version: "3.4.23"
    voters: 3
