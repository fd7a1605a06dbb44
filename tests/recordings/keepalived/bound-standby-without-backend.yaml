node: host-2
discover:
  answers:
    proxy:
      text: |
        program=/usr/sbin/haproxy
        unit=haproxy
        user=root
        container=
        installed-by=deb
        packages=haproxy
        listens=10.78.0.100:80
    vrrp:
      text: |
        Runs=yes
        Unit=keepalived
        File=/etc/keepalived/keepalived.conf
        Addresses=10.78.0.100
  expect:
    certificates: []
    found: true
    problems: []
    refuses: {}
    settings:
      config-file: "/etc/keepalived/keepalived.conf"
      installed-by: deb
      keepalived-unit: keepalived
      packages: haproxy
      port: "80"
      program: "/usr/sbin/haproxy"
      unit: haproxy
      virtual-address: "10.78.0.100"
poll:
  answers:
    addresses:
      text: |
        10.78.0.100=first
        10.78.0.100=responds
    outside:
      error: |-
        "" is not a valid URL
      status: ~
    own:
      text: |
        backend:web=down
        10.78.0.100=fails:80 has no backend
    proxy:
      text: |
        2.6.12-1+deb12u4
    service:
      text: |
        Units=haproxy
        Result=success
        LoadState=loaded
        ActiveState=active
        InvocationID=acb1e1844a244bbebccc2a30e47af12a
    vrrp:
      text: |
        LoadState=loaded
        ActiveState=active
        State=BACKUP
        Peer=10.78.0.11
        Address=10.78.0.100
        Peer=10.78.0.11
  expect:
    canTakeOver: false
    cluster: "10.78.0.100"
    errors: []
    instance: acb1e1844a244bbebccc2a30e47af12a
    leader: false
    members: ["10.78.0.11"]
    needsOwner: ["10.78.0.100"]
    owns: []
    peers:
      the backend web: false
    problems: []
    rebootNeeded: false
    services:
      - {id: haproxy, running: true}
      - {id: keepalived, running: true}
    serving: false
    servingReason: The proxy for 10.78.0.100 on host-2 has no backend on port 80.
    takeOverReason: The proxy for 10.78.0.100 on host-2 has no backend on port 80.
    verdict: ready
    version: "2.6.12-1+deb12u4"
    warnings: []
