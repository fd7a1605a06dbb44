# Written, not recorded: what runs now counts, not what the last upgrade stored.
like: debian
discover:
  answers:
    secured: {text: program=/opt/kv/bin/etcd}
  expect: {found: true, settings: {program: /usr/bin/etcd}}
