node: host-1
settings:
  port: "81"
  virtual-address: "10.78.0.99"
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
        listens=10.78.0.11:80
        listens=0.0.0.0:8443
        listens=10.78.0.100:80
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
    problems: [keepalived does not manage 10.78.0.99. Correct the setting virtual-address., The proxy does not listen on port 81. Correct the setting port.]
    refuses: {}
    settings:
      config-file: "/etc/keepalived/keepalived.conf"
      installed-by: deb
      keepalived-unit: keepalived
      packages: haproxy
      port: "8443"
      program: "/usr/sbin/haproxy"
      unit: haproxy
      virtual-address: "10.78.0.100 10.78.0.101"
poll:
  answers:
    addresses:
      text: |
        10.78.0.99=first
        10.78.0.99=silent:81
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
        InvocationID=720c68a586c44a40b2f4f83aba1d416a
    vrrp:
      text: |
        LoadState=loaded
        ActiveState=active
        State=MASTER
        Address=10.78.0.100
        Peer=10.78.0.12
        State=BACKUP
        Peer=10.78.0.12
        Address=10.78.0.101
        Peer=10.78.0.12
  expect:
    cluster: "10.78.0.99"
    errors: [The virtual address 10.78.0.99 does not respond on port 81 when probed from host-1.]
    instance: "720c68a586c44a40b2f4f83aba1d416a"
    leader: false
    members: ["10.78.0.12"]
    owns: []
    rebootNeeded: false
    services:
      - {id: haproxy, running: true}
      - {id: keepalived, running: true}
    verdict: ready
    version: "2.6.12-1+deb12u4"
