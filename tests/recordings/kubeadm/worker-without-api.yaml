node: host-4
discover:
  answers:
    facts:
      error: |-
        curl: (60) SSL certificate problem: certificate has expired
        More details here: https://curl.se/docs/sslcerts.html

        curl failed to verify the legitimacy of the server and therefore could not
        establish a secure connection to it. To learn more about this situation and
        how to fix it, please visit the web page mentioned above.
      text: |
        unit=kubelet
        program=/usr/bin/kubelet
        installed-by=deb
        pki=/etc/kubernetes/pki
        node-name=host-4
        kubelet-server=https://10.78.0.1:6443
        kubelet-port=10248
        packages=kubelet kubeadm kubectl
        ignore-preflight-errors=SystemVerification
        certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
        certificate=/etc/kubernetes/pki/ca.crt
        kind=worker
        api-url=https://10.78.0.1:6443
        members=
    secured: {}
  expect:
    certificates:
      - {file: "/var/lib/kubelet/pki/kubelet-client-current.pem", served: [], use: kubelet}
      - {file: "/etc/kubernetes/pki/ca.crt", served: [], use: CA}
    found: true
    problems: []
    settings:
      api-url: "https://10.78.0.1:6443"
      ignore-preflight-errors: SystemVerification
      installed-by: deb
      kind: worker
      kubelet-port: "10248"
      kubelet-server: "https://10.78.0.1:6443"
      node-name: host-4
      packages: kubelet kubeadm kubectl
      pki: "/etc/kubernetes/pki"
      program: "/usr/bin/kubelet"
      unit: kubelet
poll:
  answers:
    api: {}
    boot:
      text: "6850d1a7-cd5e-4d59-b53e-504379a1e57f"
    etcd: {}
    etcd_health: {}
    health:
      text: |
        kubelet=ok
    node:
      error: |-
        curl: (60) SSL certificate problem: certificate has expired
        More details here: https://curl.se/docs/sslcerts.html

        curl failed to verify the legitimacy of the server and therefore could not
        establish a secure connection to it. To learn more about this situation and
        how to fix it, please visit the web page mentioned above.
        curl: (60) SSL certificate problem: certificate has expired
        More details here: https://curl.se/docs/sslcerts.html

        curl failed to verify the legitimacy of the server and therefore could not
        establish a secure connection to it. To learn more about this situation and
        how to fix it, please visit the web page mentioned above.
      status: 60
    service:
      text: |
        Units=kubelet
        Result=success
        NRestarts=0
        ControlGroup=/system.slice/kubelet.service
        LoadState=loaded
        ActiveState=active
        FreezerState=running
        SubState=running
        ActiveEnterTimestamp=Fri 2027-01-01 12:43:02 UTC
        InvocationID=2821e7db17634b89897b04ac7183b500
  expect:
    components: {}
    figures:
      - {title: Database size, unit: bytes, value: ~}
    instance: "2821e7db17634b89897b04ac7183b500"
    leader: false
    member: host-4
    members: []
    problems: []
    reason: "The node cannot be read at https://10.78.0.1:6443: SSL certificate problem: certificate has expired"
    rebootNeeded: false
    roles: []
    services:
      - {id: kubelet, restarts: "0", running: true, since: "Fri 2027-01-01 12:43:02 UTC"}
    symptoms:
      kubelet-expired: false
    verdict: not-ready
    warnings: []
    words:
      serving: Serving the Kubernetes API
