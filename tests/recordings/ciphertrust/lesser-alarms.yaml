like: healthy
poll:
  answers:
    alarms:
      text: |
        [{"name":"Client policy failed","state":"on","severity":"critical","source":"app-server-17"},
         {"name":"Cluster Node Certificate Expiration","state":"on","severity":"critical","source":"host-1"},
         {"name":"HSM Offline","state":"unknown","severity":"critical","source":"host-1"},
         {"name":"Disk Full","state":"off","severity":"critical","source":"host-1"}]
  expect:
    problems: []
    warnings:
      - The alarm "Client policy failed" is on (critical, from app-server-17).
      - The alarm "Cluster Node Certificate Expiration" is on (critical, from host-1). On older releases, a reboot of that node renews the certificate.
      - The alarm "HSM Offline" is in an unknown state (critical, from host-1).
