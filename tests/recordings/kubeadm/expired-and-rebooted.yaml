node: host-2
discover:
  answers:
    facts:
      text: |
        unit=kubelet
        program=/usr/bin/kubelet
        installed-by=deb
        pki=/etc/kubernetes/pki
        node-name=host-2
        kubelet-server=https://10.78.0.12:6443
        kubelet-port=10248
        packages=kubelet kubeadm kubectl
        ignore-preflight-errors=SystemVerification
        certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
        certificate=/etc/kubernetes/pki/ca.crt
        certificate=/etc/kubernetes/pki/etcd/ca.crt
        certificate=/etc/kubernetes/pki/front-proxy-ca.crt
        kind=control-plane
        certificate=/etc/kubernetes/admin.conf
        certificate=/etc/kubernetes/controller-manager.conf
        certificate=/etc/kubernetes/pki/apiserver-etcd-client.crt
        certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt
        certificate=/etc/kubernetes/pki/apiserver.crt
        certificate=/etc/kubernetes/pki/etcd/healthcheck-client.crt
        certificate=/etc/kubernetes/pki/etcd/peer.crt
        certificate=/etc/kubernetes/pki/etcd/server.crt
        certificate=/etc/kubernetes/pki/front-proxy-client.crt
        certificate=/etc/kubernetes/scheduler.conf
        api-url=https://10.78.0.12:6443
        endpoint=https://127.0.0.1:2379
        etcd-place=pod
        ca-file=/etc/kubernetes/pki/etcd/ca.crt
        cert-file=/etc/kubernetes/pki/apiserver-etcd-client.crt
        key-file=/etc/kubernetes/pki/apiserver-etcd-client.key
        controller-manager-url=https://127.0.0.1:10257/healthz
        scheduler-url=https://127.0.0.1:10259/healthz
        served=/etc/kubernetes/pki/apiserver.crt https://10.78.0.12:6443
        served=/etc/kubernetes/pki/etcd/server.crt https://127.0.0.1:2379
        served=/etc/kubernetes/pki/etcd/peer.crt https://10.78.0.12:2380
    secured: {}
  expect:
    certificates:
      - {file: "/var/lib/kubelet/pki/kubelet-client-current.pem", served: [], use: kubelet}
      - {file: "/etc/kubernetes/pki/ca.crt", served: [], use: CA}
      - {file: "/etc/kubernetes/pki/etcd/ca.crt", served: [], use: CA}
      - {file: "/etc/kubernetes/pki/front-proxy-ca.crt", served: [], use: CA}
      - {file: "/etc/kubernetes/admin.conf", served: [], use: admin}
      - {file: "/etc/kubernetes/controller-manager.conf", served: [], use: controller-manager}
      - {file: "/etc/kubernetes/pki/apiserver-etcd-client.crt", served: [], use: apiserver-etcd-client}
      - {file: "/etc/kubernetes/pki/apiserver-kubelet-client.crt", served: [], use: apiserver-kubelet-client}
      - {file: "/etc/kubernetes/pki/apiserver.crt", served: ["https://10.78.0.12:6443"], use: apiserver}
      - {file: "/etc/kubernetes/pki/etcd/healthcheck-client.crt", served: [], use: etcd-healthcheck-client}
      - {file: "/etc/kubernetes/pki/etcd/peer.crt", served: ["https://10.78.0.12:2380"], use: etcd-peer}
      - {file: "/etc/kubernetes/pki/etcd/server.crt", served: ["https://127.0.0.1:2379"], use: etcd-server}
      - {file: "/etc/kubernetes/pki/front-proxy-client.crt", served: [], use: front-proxy-client}
      - {file: "/etc/kubernetes/scheduler.conf", served: [], use: scheduler}
    found: true
    problems: []
    settings:
      api-url: "https://10.78.0.12:6443"
      ca-file: "/etc/kubernetes/pki/etcd/ca.crt"
      cert-file: "/etc/kubernetes/pki/apiserver-etcd-client.crt"
      controller-manager-url: "https://127.0.0.1:10257/healthz"
      endpoint: "https://127.0.0.1:2379"
      etcd-place: pod
      ignore-preflight-errors: SystemVerification
      installed-by: deb
      key-file: "/etc/kubernetes/pki/apiserver-etcd-client.key"
      kind: control-plane
      kubelet-port: "10248"
      kubelet-server: "https://10.78.0.12:6443"
      node-name: host-2
      packages: kubelet kubeadm kubectl
      pki: "/etc/kubernetes/pki"
      program: "/usr/bin/kubelet"
      scheduler-url: "https://127.0.0.1:10259/healthz"
      unit: kubelet
poll:
  answers:
    api:
      error: "curl: (7) Failed to connect to 10.78.0.12 port 6443 after 0 ms: Couldn't connect to server"
      status: 7
    boot:
      text: "24a90171-40b5-42e0-bfe2-1d0891bc7ebc"
    etcd:
      error: "curl: (7) Failed to connect to 127.0.0.1 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
    etcd_health:
      error: "curl: (7) Failed to connect to 127.0.0.1 port 2379 after 0 ms: Couldn't connect to server"
      status: 7
    health:
      text: |
        kubelet=curl: (7) Failed to connect to 127.0.0.1 port 10248 after 0 ms: Couldn't connect to server
        controller manager=curl: (7) Failed to connect to 127.0.0.1 port 10257 after 0 ms: Couldn't connect to server
        scheduler=curl: (7) Failed to connect to 127.0.0.1 port 10259 after 0 ms: Couldn't connect to server
        API server=curl: (7) Failed to connect to 10.78.0.12 port 6443 after 0 ms: Couldn't connect to server
        expired=admin.conf, controller-manager.conf, apiserver-etcd-client.crt, apiserver-kubelet-client.crt, apiserver.crt, healthcheck-client.crt, peer.crt, server.crt, front-proxy-client.crt, scheduler.conf, kubelet-client-current.pem
    node:
      error: "curl: (7) Failed to connect to 10.78.0.12 port 6443 after 0 ms: Couldn't connect to server"
      status: 1
    service:
      text: |
        Units=kubelet
        Result=success
        NRestarts=8
        ControlGroup=/system.slice/kubelet.service
        LoadState=loaded
        ActiveState=active
        FreezerState=running
        SubState=running
        ActiveEnterTimestamp=Fri 2027-01-01 12:57:23 UTC
        InvocationID=9b5384a0e7c841c5ab0635f5a7225ff9
  expect:
    components: {}
    figures:
      - {title: Database size, unit: bytes, value: ~}
    instance: "9b5384a0e7c841c5ab0635f5a7225ff9"
    leader: false
    member: host-2
    members: []
    problems: []
    reason: "11 certificates have expired."
    rebootNeeded: false
    roles: []
    services:
      - {id: kubelet, restarts: "8", running: true, since: "Fri 2027-01-01 12:57:23 UTC"}
    serving: false
    symptoms:
      certificates-expired: true
    verdict: not-ready
    warnings: []
    words:
      serving: Serving the Kubernetes API
