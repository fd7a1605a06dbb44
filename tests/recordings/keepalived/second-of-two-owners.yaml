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
        listens=10.78.0.12:80
        listens=0.0.0.0:8443
        tls=:8443
        server=/srv/tls/shop.pem
    vrrp:
      text: |
        Runs=yes
        Unit=keepalived
        File=/etc/keepalived/keepalived.conf
        Addresses=10.78.0.100 10.78.0.101
  expect:
    certificates:
      - {endpoint: "https://127.0.0.1:8443", use: server}
      - {file: "/srv/tls/shop.pem", use: server}
    found: true
    problems: []
    refuses: {}
    settings:
      config-file: "/etc/keepalived/keepalived.conf"
      installed-by: deb
      keepalived-unit: keepalived
      packages: haproxy
      port: "80 8443"
      program: "/usr/sbin/haproxy"
      unit: haproxy
      virtual-address: "10.78.0.100 10.78.0.101"
poll:
  answers:
    addresses:
      text: |
        10.78.0.100=first
        10.78.0.101=here
        10.78.0.100=responds
    outside:
      error: |-
        "" is not a valid URL
      status: ~
    proxy:
      text: |
        2.6.12-1+deb12u4
    service:
      text: |
        Units=haproxy
        LoadState=loaded
        ActiveState=active
        InvocationID=5c134429dfb84af98f05a5462c2ebaa7
    vrrp:
      text: |
        LoadState=loaded
        ActiveState=active
        State=MASTER
        Address=10.78.0.101
        Peer=10.78.0.11
        State=BACKUP
        Peer=10.78.0.11
        Address=10.78.0.100
        Peer=10.78.0.11
  expect:
    cluster: "10.78.0.100"
    errors: []
    instance: "5c134429dfb84af98f05a5462c2ebaa7"
    leader: false
    members: ["10.78.0.11"]
    owns: ["10.78.0.101"]
    rebootNeeded: false
    services:
      - {id: haproxy, running: true}
      - {id: keepalived, running: true}
    verdict: ready
    version: "2.6.12-1+deb12u4"
