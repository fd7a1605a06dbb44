# SPDX-License-Identifier: GPL-3.0-or-later
# A control plane without systemd, a kubelet or containers: kubeadm's files, a real API server, and an external etcd of three
# members. All of it lives in private namespaces, with overlays on /etc and /var/lib. The programs are those of the kubeadm lab.
# shellcheck shell=sh disable=SC2034,SC2154,SC2016 # the tests and the definition read the variables

tests=$(readlink -f "${0%/*}/..")
place=/run/kubeadm-test pki=/etc/kubernetes/pki manifests=/etc/kubernetes/manifests version=1.33.4
lab_files=${QUORATE_LAB_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-lab}/kubeadm-r1

# Debian has no kubeadm, so even a build server may skip this.
enter_namespaces() { # arguments of the script
  [ $$ != 1 ] || return 0
  "$tests/lab/hosts.sh" check || exit 77
  said=$("$tests/lab/hosts.sh" build-kubeadm 2>&1) || {
    says conda-forge
    exit 77
  }
  runtime_debs=$("$tests/lab/hosts.sh" download containerd runc containernetworking-plugins iptables conntrack) || exit
  export runtime_debs
  exec unshare --mount --net --uts --pid --fork --kill-child --mount-proc sh "$0" "$@"
}

unpack_programs() {
  for file in "$lab_files/v${version%.*}"/deb/*.deb $runtime_debs; do dpkg-deb --extract "$file" .; done
  dpkg-deb --extract "$lab_files"/v1.34/deb/kubelet_*.deb next
  for image in "kube-apiserver:v$version" "kube-scheduler:v$version" "etcd:$(cat "$lab_files/etcd-version")"; do
    tar -xf "$lab_files/registry/$(jq -r '.layers[0].digest' "$lab_files/registry/$image")" ./usr/local/bin
  done
  PATH=$place/usr/bin:$place/usr/sbin:$place/usr/local/bin:$PATH
}

kubeadm_configuration() { # address, lines of the ClusterConfiguration…
  printf '%s\n' 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: InitConfiguration' "localAPIEndpoint: {advertiseAddress: $1}" \
    'nodeRegistration: {name: plane-1, criSocket: "unix:///run/containerd/containerd.sock"}' --- \
    'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: ClusterConfiguration' "kubernetesVersion: v$version"
  shift
  printf '%s\n' "$@"
}

# The control plane gets a client certificate that lasts 20 days, and not the CA's key.
start_etcd() {
  kubeadm_configuration 192.0.2.21 'etcd: {local: {serverCertSANs: [192.0.2.22, 192.0.2.23]}}' "certificatesDir: $place/etcd-pki" \
    'certificateValidityPeriod: 480h' >etcd.yaml
  for name in etcd-ca etcd-server apiserver-etcd-client; do kubeadm init phase certs "$name" --config etcd.yaml; done
  install -D -t "$pki/etcd" etcd-pki/etcd/ca.crt
  cp etcd-pki/apiserver-etcd-client.* "$pki"
  for number in 1 2 3; do start_member "$number"; done
}

start_member() (
  cd "$place" || exit
  etcd --name "$1" --listen-client-urls "https://192.0.2.2$1:2379" --advertise-client-urls "https://192.0.2.2$1:2379" \
    --listen-peer-urls "http://192.0.2.2$1:2380" --initial-advertise-peer-urls "http://192.0.2.2$1:2380" --election-timeout 3000 \
    --initial-cluster 1=http://192.0.2.21:2380,2=http://192.0.2.22:2380,3=http://192.0.2.23:2380 --client-cert-auth \
    --cert-file etcd-pki/etcd/server.crt --key-file etcd-pki/etcd/server.key --trusted-ca-file etcd-pki/etcd/ca.crt >"etcd-$1.log" 2>&1 &
  echo $! >"etcd-$1.pid"
)

# The API server sees the folder of its policies under another name, and its audit log does not exist yet.
write_files() {
  mkdir -p /etc/kubernetes/policies
  ln -s /etc/kubernetes/policies /etc/inside
  printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'rules:' '- level: None' >/etc/inside/audit.yaml
  printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: EncryptionConfiguration' 'resources:' '- resources: [secrets]' \
    "  providers: [{aescbc: {keys: [{name: a, secret: '$(openssl rand -base64 32)'}]}}]" >/etc/inside/encryption.yaml
  printf '%s\n' 'apiVersion: kubescheduler.config.k8s.io/v1' 'kind: KubeSchedulerConfiguration' 'leaderElection: {leaderElect: false}' \
    'clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}' >/etc/inside/scheduler.yaml
  policies='{name: policies, hostPath: /etc/kubernetes/policies, mountPath: /etc/inside}'
  kubeadm_configuration 192.0.2.10 \
    "etcd: {external: {endpoints: ['https://192.0.2.21:2379', 'https://192.0.2.22:2379', 'https://192.0.2.23:2379'],
      caFile: $pki/etcd/ca.crt, certFile: $pki/apiserver-etcd-client.crt, keyFile: $pki/apiserver-etcd-client.key}}" \
    "scheduler: {extraArgs: [{name: config, value: /etc/inside/scheduler.yaml}], extraVolumes: [$policies]}" \
    "apiServer: {extraArgs: [{name: disable-admission-plugins, value: 'ServiceAccount,TaintNodesByCondition'},
      {name: audit-policy-file, value: /etc/inside/audit.yaml}, {name: audit-log-path, value: /run/audit/log},
      {name: encryption-provider-config, value: /etc/inside/encryption.yaml}],
      extraVolumes: [$policies, {name: log, hostPath: /var/lib/audit, mountPath: /run/audit, pathType: DirectoryOrCreate}]}" >config.yaml
  for phase in certs kubeconfig control-plane; do kubeadm init phase "$phase" all --config config.yaml; done
  kubeadm init phase kubelet-start --config config.yaml 2>&1
}

add_node() { # name address [label]
  kubectl create -f - <<NODE
apiVersion: v1
kind: Node
metadata: {name: $1, labels: {kubernetes.io/hostname: $1, ${3:-worker}: ""}}
status: {addresses: [{type: InternalIP, address: $2}], conditions: [{type: Ready, status: "True"}],
  nodeInfo: {kubeletVersion: v$version, bootID: $(cat /proc/sys/kernel/random/boot_id)}}
NODE
}

add_daemon_set() { # name
  kubectl create deployment "$1" --image none --dry-run=client -o json |
    jq '.kind = "DaemonSet" | del(.spec.replicas, .spec.strategy)' | kubectl create -f -
}

start_servers() {
  mkdir /run/audit
  for name in kube-apiserver kube-scheduler; do
    sed -n 's/^    - --/--/p' "$manifests/$name.yaml" | xargs -d '\n' "$name" >"$name.log" 2>&1 &
    await kubectl get --raw /readyz
  done
  add_node plane-1 192.0.2.10 node-role.kubernetes.io/control-plane
  add_node plane-2 192.0.2.11 node-role.kubernetes.io/control-plane
  add_node worker-1 192.0.2.12
  # kubeadm reads its own endpoint from the API server's mirror pod.
  kubectl create -f "$manifests/kube-apiserver.yaml" --dry-run=client -o json |
    jq '.metadata.name += "-plane-1" | .spec = {nodeName: "plane-1", containers: [.spec.containers[0] | {name, image}]}
      | .metadata.annotations["kubernetes.io/config.mirror"] = "1"
      | .metadata.ownerReferences = [{apiVersion: "v1", kind: "Node", name: "plane-1", uid: "1", controller: true}]' | kubectl create -f -
  kubeadm init phase upload-config all --config config.yaml
  kubectl create clusterrolebinding nodes --clusterrole system:node --group system:nodes
}

# Only systemd is a stand-in. The units are the packages' files.
write_library() { # library
  mkdir library
  cp "$1"/*.sh library
  cat "$1"/../systems/kubeadm/functions.sh "$1"/../systems/kubeadm/functions.d/*.sh - >library/zz.sh <<'STAND_INS'
unit_identify() { unit_id=$unit.service unit_names=$unit.service unit_file=''; }
service_is_active() { :; }
service_startable() { :; }
service_restart() { :; }
service_runs_program() { false; }
STAND_INS
  cp -r usr/lib/systemd/system/kubelet.* lib/systemd/system/containerd.service /etc/systemd/system
  sed -i "s|=/usr/bin/|=$place/usr/bin/|" /etc/systemd/system/kubelet.service.d/* /etc/systemd/system/containerd.service
}

discover() {
  while IFS='=' read -r name value; do export "$(echo "$name" | tr - _)=$value"; done <<FACTS
$(call kubeadm_facts)
FACTS
}

start_control_plane() { # library
  set -e
  library=$(readlink -f "$1")
  unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
  export LC_ALL=C KUBECONFIG=/etc/kubernetes/super-admin.conf HOME=$place QUORATE_DIR=$place/state q_request_seconds=20
  export unmanaged_too=false local_data_too=false patches='' ignore_preflight_errors='' drain_seconds=2
  mount -t tmpfs -o mode=755 tmpfs /run
  mkdir -p "$QUORATE_DIR"
  cd "$place" || exit
  for folder in /etc /var/lib; do
    mkdir -p "upper$folder" "work$folder"
    mount -t overlay -o "lowerdir=$folder,upperdir=$place/upper$folder,workdir=$place/work$folder" overlay "$folder"
  done
  for folder in /etc/kubernetes /etc/systemd /var/lib/kubelet /var/log; do mount --mkdir -t tmpfs -o mode=755 tmpfs "$folder"; done
  mkdir /etc/systemd/system
  hostname plane-1
  printf '%s\n' 'link set lo up' 'address add 192.0.2.10/32 dev lo' 'route add local 192.0.2.16/28 dev lo' 'route add default dev lo' | ip -batch -
  {
    unpack_programs
    start_etcd
    write_files
    start_servers
  } >setup.log
  write_library "$library"
  library=$place/library
  discover
  tar -cf files.tar -C / etc/kubernetes etc/systemd var/lib/kubelet
  cd "$OLDPWD" || exit
  set +e
}

restore_files() { tar -xf "$place/files.tar" -C /; }
