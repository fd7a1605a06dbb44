node: host-4
discover:
  answers:
    facts:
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
        members=10.78.0.11 10.78.0.12 10.78.0.13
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
      members: "10.78.0.11 10.78.0.12 10.78.0.13"
      node-name: host-4
      packages: kubelet kubeadm kubectl
      pki: "/etc/kubernetes/pki"
      program: "/usr/bin/kubelet"
      unit: kubelet
poll:
  answers:
    api: {}
    boot:
      text: "71072bd2-9520-42ed-90ad-13851b69ddf4"
    etcd: {}
    etcd_health: {}
    health:
      text: |
        kubelet=ok
    node:
      text: |
        {"kind":"Node","apiVersion":"v1","metadata":{"name":"host-4","uid":"f071f7a1-f3f1-45df-aba1-8163772eb1ba","resourceVersion":"1070","creationTimestamp":"2027-01-01T11:57:11Z","labels":{"beta.kubernetes.io/arch":"amd64","beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64","kubernetes.io/hostname":"host-4","kubernetes.io/os":"linux"},"annotations":{"kubeadm.alpha.kubernetes.io/cri-socket":"unix:///var/run/containerd/containerd.sock","node.alpha.kubernetes.io/ttl":"0","volumes.kubernetes.io/controller-managed-attach-detach":"true"},"managedFields":[{"manager":"kubeadm","operation":"Update","apiVersion":"v1","time":"2027-01-01T11:57:11Z","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:kubeadm.alpha.kubernetes.io/cri-socket":{}}}}},{"manager":"kubelet","operation":"Update","apiVersion":"v1","time":"2027-01-01T11:57:11Z","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{".":{},"f:volumes.kubernetes.io/controller-managed-attach-detach":{}},"f:labels":{".":{},"f:beta.kubernetes.io/arch":{},"f:beta.kubernetes.io/os":{},"f:kubernetes.io/arch":{},"f:kubernetes.io/hostname":{},"f:kubernetes.io/os":{}}}}},{"manager":"kubelet","operation":"Update","apiVersion":"v1","time":"2027-01-01T12:24:31Z","fieldsType":"FieldsV1","fieldsV1":{"f:status":{"f:conditions":{"k:{\"type\":\"DiskPressure\"}":{"f:lastHeartbeatTime":{}},"k:{\"type\":\"MemoryPressure\"}":{"f:lastHeartbeatTime":{}},"k:{\"type\":\"PIDPressure\"}":{"f:lastHeartbeatTime":{}},"k:{\"type\":\"Ready\"}":{"f:lastHeartbeatTime":{},"f:lastTransitionTime":{},"f:message":{},"f:reason":{},"f:status":{}}},"f:images":{},"f:nodeInfo":{"f:bootID":{}}}},"subresource":"status"},{"manager":"kube-controller-manager","operation":"Update","apiVersion":"v1","time":"2027-01-01T12:24:36Z","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:annotations":{"f:node.alpha.kubernetes.io/ttl":{}}}}}]},"spec":{},"status":{"capacity":{"cpu":"2","hugepages-1Gi":"0","hugepages-2Mi":"0","memory":"24681188Ki","pods":"110"},"allocatable":{"cpu":"2","hugepages-1Gi":"0","hugepages-2Mi":"0","memory":"24680164Ki","pods":"110"},"conditions":[{"type":"MemoryPressure","status":"False","lastHeartbeatTime":"2027-01-01T12:24:30Z","lastTransitionTime":"2027-01-01T11:57:11Z","reason":"KubeletHasSufficientMemory","message":"kubelet has sufficient memory available"},{"type":"DiskPressure","status":"False","lastHeartbeatTime":"2027-01-01T12:24:30Z","lastTransitionTime":"2027-01-01T11:57:11Z","reason":"KubeletHasNoDiskPressure","message":"kubelet has no disk pressure"},{"type":"PIDPressure","status":"False","lastHeartbeatTime":"2027-01-01T12:24:30Z","lastTransitionTime":"2027-01-01T11:57:11Z","reason":"KubeletHasSufficientPID","message":"kubelet has sufficient PID available"},{"type":"Ready","status":"True","lastHeartbeatTime":"2027-01-01T12:24:30Z","lastTransitionTime":"2027-01-01T12:24:30Z","reason":"KubeletReady","message":"kubelet is posting ready status"}],"addresses":[{"type":"InternalIP","address":"10.78.0.14"},{"type":"Hostname","address":"host-4"}],"daemonEndpoints":{"kubeletEndpoint":{"Port":10250}},"nodeInfo":{"machineID":"35a7d0d0ad214193bbe6d79875aa3fd0","systemUUID":"35a7d0d0ad214193bbe6d79875aa3fd0","bootID":"71072bd2-9520-42ed-90ad-13851b69ddf4","kernelVersion":"7.3.0-fc-v793","osImage":"Debian GNU/Linux 12 (bookworm)","containerRuntimeVersion":"containerd://1.6.20","kubeletVersion":"v1.33.4","kubeProxyVersion":"","operatingSystem":"linux","architecture":"amd64"},"images":[{"names":["localhost:5000/pause@sha256:9f8ec1d440618af500c560c908ec419a81ff00a187d642dc984f0ae3c7521ce9","localhost:5000/pause:3.10"],"sizeBytes":4178527}]}}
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
        ActiveEnterTimestamp=Fri 2027-01-01 12:22:58 UTC
        InvocationID=bc4442ebfc7648d9b8af70d6689b4e19
  expect:
    components: {}
    figures:
      - {title: Database size, unit: bytes, value: ~}
    instance: bc4442ebfc7648d9b8af70d6689b4e19
    leader: false
    member: host-4
    members: ["10.78.0.11", "10.78.0.12", "10.78.0.13"]
    problems: []
    rebootNeeded: false
    roles: []
    services:
      - {id: kubelet, restarts: "0", running: true, since: "Fri 2027-01-01 12:22:58 UTC", version: "1.33.4"}
    symptoms:
      kubelet-expired: false
    verdict: ready
    version: "1.33.4"
    warnings: []
    words:
      serving: Serving the Kubernetes API
