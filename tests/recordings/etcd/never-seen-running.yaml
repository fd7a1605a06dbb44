# Written, not recorded: the first contact with a member whose upgrade has failed. Its record has a setting that the definition lacks.
node: host-2
discover:
  answers:
    etcd: {}
    secured:
      text: |
        unit=kv
        program=/opt/kv/bin/etcd
        installed-by=tarball
        endpoint=https://10.78.0.12:2379
        removed-since=1
  expect:
    found: false
    settings: {unit: kv, program: /opt/kv/bin/etcd, installed-by: tarball, endpoint: "https://10.78.0.12:2379"}
