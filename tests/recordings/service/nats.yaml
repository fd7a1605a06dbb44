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
        ActiveEnterTimestamp=Fri 2027-01-01 04:41:34 UTC
        InvocationID=d00188275ff94406adbd9c692e72ad8a
    version:
      text: |
        2.9.10-1+b3
  expect:
    instance: d00188275ff94406adbd9c692e72ad8a
    rebootNeeded: false
    services:
      - {id: nats-server, restarts: "0", running: true, since: "Fri 2027-01-01 04:41:34 UTC", version: "2.9.10-1+b3"}
    verdict: ready
    version: "2.9.10-1+b3"
