# SPDX-License-Identifier: GPL-3.0-or-later
# A kubeadm cluster with real kubelets and containerd: three control planes, and a worker on each further host. Sourced by hosts.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

readonly api_endpoint=10.78.0.1:6443 image_repository=localhost:5000
# A host has no cgroup controllers, and shares the machine's kernel.
readonly ignored_checks=SystemVerification

admin_kubectl() { verb_run 1 kubectl --kubeconfig /etc/kubernetes/admin.conf "$@"; }

# It runs beside the hosts, so that the loss of one does not take it along.
start_api_balancer() {
  local i
  {
    printf '%s\n' global 'maxconn 500' 'nbthread 1' 'listen api' "bind $api_endpoint" 'timeout connect 1s' 'timeout client 1h' \
      'timeout server 1h' 'timeout check 4s' 'option redispatch 1' 'option httpchk GET /readyz' \
      'log stdout format iso daemon' 'log-format "%ci to %s, %Tt ms, %B bytes"'
    for i in 1 2 3; do echo "server host-$i $(host_address "$i"):6443 check check-ssl verify none inter 1s rise 1 fall 2"; done
  } >"$dir/balancer.cfg"
  # shellcheck disable=SC2016
  setsid nsenter --net="/run/netns/$lab" unshare --mount bash -c 'mount --bind "$1" "$2/mnt" && chroot "$2" haproxy -db -f /mnt/balancer.cfg; exit' \
    balancer "$dir" "$root" </dev/null >"$dir/balancer.log" 2>&1 &
  echo $! >"$dir/balancer.pid"
}

prepare_runtime() { # host
  install_stopped "$1" containerd runc containernetworking-plugins iptables conntrack
  verb_run "$1" mkdir -p /etc/cni/net.d
  write_file "$1" /etc/cni/net.d/lab.conflist <<CONFIG
{"cniVersion": "1.0.0", "name": "lab", "plugins": [{"type": "bridge", "isGateway": true, "ipam": {"type": "host-local", "subnet": "10.79.$1.0/24"}}]}
CONFIG
  write_file "$1" /usr/local/bin/lab-runc <<'SCRIPT'
#!/bin/sh
# A container cannot have a capability that its host lacks.
for word; do
  case $last in --bundle) file=$word/config.json ;; --process) file=$word ;; esac
  last=$word
done
[ -z "$file" ] || sed -i 's/"CAP_MKNOD",//g; s/,"CAP_MKNOD"//g' "$file"
exec runc "$@"
SCRIPT
  # The host's disk is an overlay, on which there can be no second one.
  write_file "$1" /etc/containerd/config.toml <<CONFIG
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$image_repository/pause:3.10"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
cni.bin_dir = "/usr/lib/cni"
containerd.snapshotter = "native"
containerd.runtimes.runc = {runtime_type = "io.containerd.runc.v2", options = {BinaryName = "/usr/local/bin/lab-runc"}}
CONFIG
  write_file "$1" /etc/nginx/nginx.conf <<CONFIG
pid /run/nginx.pid;
events {}
http {
  server {
    listen $image_repository;
    root /mnt/${kubeadm_files##*/}/registry;
    default_type application/vnd.oci.image.manifest.v1+json;
    rewrite /(sha256:.*) /\$1 break;
    rewrite ^/v2/(.*)/manifests/(.*) /\$1:\$2 break;
  }
}
CONFIG
}

prepare_kubelet() { # host
  local version
  prepare_runtime "$1"
  write_file "$1" /usr/local/bin/lab-boot <<'SCRIPT'
#!/bin/sh -e
# kubeadm needs both. They belong to this host's network, and the route leads nowhere.
ip route replace default dev eth0
echo 1 >/proc/sys/net/ipv4/ip_forward
ln -sf /dev/null /dev/kmsg
# The kubelet insists on these values. Plain files stand in for them, so that the machine's kernel stays as it is.
for pair in vm/overcommit_memory=1 kernel/panic=10 kernel/panic_on_oops=1; do
  echo "${pair#*=}" >"/run/${pair#*/}"
  mount --bind "/run/${pair#*/}" "/proc/sys/${pair%=*}"
done
SCRIPT
  printf '%s\n' '[Unit]' Before=kubelet.service '[Service]' Type=oneshot RemainAfterExit=yes ExecStart=/usr/local/bin/lab-boot \
    '[Install]' WantedBy=multi-user.target | write_file "$1" /etc/systemd/system/lab-boot.service
  for version in "${kubernetes_versions[@]}"; do
    echo "deb [trusted=yes] file:/mnt/${kubeadm_files##*/}/v${version%.*}/deb/ /"
  done | write_file "$1" /etc/apt/sources.list
  install_files "$1" "$kubeadm_files/v${kubernetes_versions[0]%.*}"/deb/*.deb
  verb_run "$1" sh -ec 'chmod +x /usr/local/bin/lab-*; mkdir -p /etc/kubernetes; apt-get -qq update; apt-mark hold kubeadm kubelet kubectl
    systemctl -q enable kubelet; systemctl -q enable --now containerd nginx lab-boot' >/dev/null
  write_file "$1" /etc/kubernetes/upgrade.yaml <<CONFIG
apiVersion: kubeadm.k8s.io/v1beta4
kind: UpgradeConfiguration
apply: {ignorePreflightErrors: [$ignored_checks]}
node: {ignorePreflightErrors: [$ignored_checks]}
CONFIG
}

run_kubeadm() { # host arguments…
  verb_run "$1" kubeadm "${@:2}" --node-name "$node_prefix-$1" --ignore-preflight-errors "$ignored_checks" </dev/null \
    >"$dir/host-$1/kubeadm.log" 2>&1 || die "$(tail "$dir/host-$1/kubeadm.log")"
}

init_kubernetes() { # certificate key
  # kubeadm would drop an empty enforceNodeAllocatable.
  write_file 1 /var/tmp/kubeadm.yaml <<CONFIG
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $(host_address 1)}
certificateKey: "$1"
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v${kubernetes_versions[0]}
imageRepository: $image_repository
controlPlaneEndpoint: $api_endpoint
etcd: {local: {imageTag: $(<"$kubeadm_files/etcd-version")}}
dns: {disabled: true}
proxy: {disabled: true}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: [none]
failSwapOn: false
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
resolvConf: ""
CONFIG
  run_kubeadm 1 init --config /var/tmp/kubeadm.yaml --upload-certs
}

setup_kubeadm() { # [prefix of the node names [control planes]]
  local node_prefix=${1:-host} planes=${2:-3} key join i
  ((hosts > 1)) || planes=1
  ((hosts >= planes)) || die "kubeadm needs a host for each of its $planes control planes"
  verb_build-kubeadm
  remember load_hosts "$planes"
  start_api_balancer
  on_all_hosts prepare_kubelet
  key=$(openssl rand -hex 32)
  init_kubernetes "$key"
  read -ra join < <(verb_run 1 kubeadm token create --print-join-command)
  for i in $(seq 2 "$planes"); do
    run_kubeadm "$i" "${join[@]:1}" --control-plane --certificate-key "$key" --apiserver-advertise-address "$(host_address "$i")"
  done
  for i in $(seq $((planes + 1)) "$hosts"); do run_kubeadm "$i" "${join[@]:1}"; done
  await 180 "the nodes" admin_kubectl wait --for condition=Ready node --all
  {
    admin_kubectl taint node -l node-role.kubernetes.io/control-plane node-role.kubernetes.io/control-plane-
    admin_kubectl create deployment web --image "$image_repository/pause:3.10" --replicas "$hosts"
    admin_kubectl create poddisruptionbudget web --selector app=web --min-available $((hosts - 1))
    admin_kubectl rollout status deployment web --timeout 3m
  } >/dev/null
  mkdir -p "$dir"/{etcd,api}-client
  verb_run 1 cat /etc/kubernetes/pki/ca.crt >"$dir/api-client/ca.crt"
  for i in ca.crt healthcheck-client.{crt,key}; do verb_run 1 cat "/etc/kubernetes/pki/etcd/$i" >"$dir/etcd-client/${i#*-}"; done
  for i in certificate key; do
    verb_run 1 sed -n "s/.*client-$i-data: //p" /etc/kubernetes/admin.conf | base64 -d
  done >"$dir/api-client/client.pem"
}
