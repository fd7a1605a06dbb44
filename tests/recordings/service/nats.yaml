node: host-1
settings:
  health: "curl -fsS 127.0.0.1:8222/healthz"
  min-up: "1"
  unit: nats-server
discover:
  answers:
    secured: {}
    unit:
      text: |
        program=/usr/sbin/nats-server
        installed-by=deb
        packages=nats-server
  expect:
    found: true
    refuses: {}
    settings:
      installed-by: deb
      packages: nats-server
      program: "/usr/sbin/nats-server"
poll:
  answers:
    health:
      text: |-
        {"status":"ok"}
    service:
      text: |
        Units=any
        Result=success
        NRestarts=0
        ControlGroup=/system.slice/nats-server.service
        LoadState=loaded
        ActiveState=active
        FreezerState=running
        SubState=running
        ActiveEnterTimestamp=Fri 2027-01-01 03:42:52 UTC
        InvocationID=c812e843918e4831a1a297d62f4d5023
    version:
      text: |
        2.9.10-1+b3
  expect:
    instance: c812e843918e4831a1a297d62f4d5023
    rebootNeeded: false
    services:
      - {id: nats-server, restarts: "0", running: true, since: "Fri 2027-01-01 03:42:52 UTC", version: "2.9.10-1+b3"}
    verdict: ready
    version: "2.9.10-1+b3"
