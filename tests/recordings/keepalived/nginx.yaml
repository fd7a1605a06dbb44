node: host-2
discover:
  answers:
    proxy:
      text: |
        program=/usr/sbin/nginx
        unit=nginx
        user=root
        container=
        installed-by=deb
        packages=nginx
        listens=0.0.0.0:80
        listens=0.0.0.0:443
        tls=443
        server=/srv/tls/shop.pem
    vrrp:
      text: |
        Runs=yes
        Unit=keepalived
        File=/etc/keepalived/keepalived.conf
        Addresses=10.78.0.100
  expect:
    certificates:
      - {endpoint: "https://127.0.0.1:443", use: server}
      - {file: "/srv/tls/shop.pem", use: server}
    found: true
    problems: []
    refuses: {}
    settings:
      config-file: "/etc/keepalived/keepalived.conf"
      installed-by: deb
      keepalived-unit: keepalived
      packages: nginx
      port: "80"
      program: "/usr/sbin/nginx"
      unit: nginx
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
    proxy:
      text: |
        1.22.1-9+deb12u12
    service:
      text: |
        Units=haproxy
        LoadState=loaded
        ActiveState=active
        InvocationID=f55c678edaa54492ab7246ddcbf7dbc5
    vrrp:
      text: |
        LoadState=loaded
        ActiveState=active
        State=BACKUP
        Peer=10.78.0.11
        Address=10.78.0.100
        Peer=10.78.0.11
  expect:
    cluster: "10.78.0.100"
    errors: []
    instance: f55c678edaa54492ab7246ddcbf7dbc5
    leader: false
    members: ["10.78.0.11"]
    owns: []
    rebootNeeded: false
    services:
      - {id: nginx, running: true}
      - {id: keepalived, running: true}
    verdict: ready
    version: "1.22.1-9+deb12u12"
