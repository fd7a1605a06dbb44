# Written, not recorded: with user authentication, etcd 3.6.9 also protects its status.
like: tarball-mutual-tls
poll:
  answers:
    status: {status: 1, error: "Error: etcdserver: user name is empty"}
  expect:
    verdict: unknown
    unknown: "etcd did not report its status. Check the setting etcd-user and the secret etcd-password (Error: etcdserver: user name is empty)."
