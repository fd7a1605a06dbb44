like: debian
settings: {unit: etcd3}
poll:
  answers:
    service: {text: "Units=etcd\nLoadState=not-found\nActiveState=inactive\nInvocationID=\n"}
  expect: {verdict: ready, errors: ["This host has no service etcd3. Correct the setting unit."]}
