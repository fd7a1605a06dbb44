# SPDX-License-Identifier: GPL-3.0-or-later
# The cluster that workers.sh measures. Its three control planes share the API server and etcd of kubeadm-host.sh.
# shellcheck shell=sh disable=SC2154 # kubeadm-host.sh sets the variables

readonly budgets=100 former_version=1.33.3

worker_address() { echo "10.1.$(($1 / 250)).$(($1 % 250 + 1))"; }

# Writes a host's folder. Its kubelet has a certificate of its own, from which discovery reads the node's name.
add_host() ( # name address version
  folder=$STAND_IN_HOSTS/$2
  mkdir -p "$folder/kubernetes/pki" "$folder/kubelet" "$folder/state" "$folder/lease"
  cd "$folder" || exit
  echo "$1" >name
  echo "$3" >version
  case $1 in plane-*) cp -a /etc/kubernetes . ;; esac
  cp "$pki/ca.crt" kubernetes/pki
  cp /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env kubelet
  openssl req -x509 -key "$place/kubelet.key" -CA "$pki/ca.crt" -CAkey "$pki/ca.key" -days 365 \
    -subj "/O=system:nodes/CN=system:node:$1" | cat - "$place/kubelet.key" >kubelet/client.pem
  sed -E 's|(client-(certificate\|key))-data:.*|\1: /var/lib/kubelet/client.pem|' /etc/kubernetes/kubelet.conf >kubernetes/kubelet.conf
  printf "$folder/%s none bind\n" 'kubernetes /etc/kubernetes' 'kubelet /var/lib/kubelet' 'state /var/lib/quorate' 'lease /run/quorate' >fstab
)

node_manifest() { # name address version label
  cat <<NODE
---
apiVersion: v1
kind: Node
metadata: {name: $1, labels: {kubernetes.io/hostname: $1, $4: ""}}
status: {addresses: [{type: InternalIP, address: $2}], conditions: [{type: Ready, status: "True"}],
  allocatable: {cpu: "16", memory: 64Gi, pods: "250"}, nodeInfo: {kubeletVersion: v$3, bootID: $(cat /proc/sys/kernel/random/boot_id)}}
NODE
}

pod_manifest() { # node, number of the budget
  cat <<POD
---
apiVersion: v1
kind: Pod
metadata: {name: app-$2-on-$1, labels: {app: app-$2}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: app-$2, uid: "1", controller: true}]}
spec: {nodeName: $1, terminationGracePeriodSeconds: 0, containers: [{name: c, image: none}]}
POD
}

budget_manifest() { # number
  cat <<BUDGET
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: app-$1}
spec: {minAvailable: 1, selector: {matchLabels: {app: app-$1}}}
BUDGET
}

# No kubelet runs, so this writes the status of the new pods.
start_pods() {
  kubectl get pods --field-selector status.phase=Pending -o json |
    jq '.items[].status = {phase: "Running", conditions: [{type: "Ready", status: "True"}]}' |
    kubectl replace --validate=false --subresource status -f -
}

budgets_are_counted() {
  kubectl get poddisruptionbudgets -o json | jq -e "[.items[].status.currentHealthy] | add == $budgets + $1"
}

# Each worker gets one pod, which a budget covers.
add_workers() { # first last
  for number in $(seq "$1" "$2"); do
    add_host "worker-$number" "$(worker_address "$number")" "$former_version"
    node_manifest "worker-$number" "$(worker_address "$number")" "$former_version" worker
    pod_manifest "worker-$number" $((number % budgets + 1))
  done | kubectl create --validate=false -f -
  start_pods
  kubectl get nodes -l worker -o json | jq -r '.items[] | "\(.status.addresses[0].address) \(tojson)"' |
    while read -r address node; do printf '%s\n' "$node" >"$STAND_IN_HOSTS/$address/node.json"; done
  await budgets_are_counted "$2"
}

# The real controller keeps the budgets up to date. Nothing replaces an evicted pod, so each budget has one on a control plane.
start_budgets() {
  tar -xf "$lab_files/registry/$(jq -r '.layers[0].digest' "$lab_files/registry/kube-controller-manager:v$version")" -C "$place" ./usr/local/bin
  kube-controller-manager --kubeconfig "$KUBECONFIG" --controllers disruption-controller --leader-elect=false --kube-api-qps 200 \
    --bind-address 127.0.0.1 >"$place/kube-controller-manager.log" 2>&1 &
  for number in $(seq "$budgets"); do
    budget_manifest "$number"
    pod_manifest plane-3 "$number"
  done | kubectl create --validate=false -f -
}

start_cluster() {
  export STAND_IN_HOSTS="$place/hosts" STAND_INS="$tests/bench/workers" STAND_IN_OFFERED="$version"
  mkdir -p /var/lib/quorate /run/quorate
  ln -s "$STAND_INS/ssh" "$place/usr/local/bin"
  openssl ecparam -genkey -name prime256v1 -noout -out "$place/kubelet.key"
  kubectl delete nodes --all
  for number in 1 2 3; do
    add_host "plane-$number" "10.0.0.$number" "$version"
    node_manifest "plane-$number" "10.0.0.$number" "$version" node-role.kubernetes.io/control-plane
  done | kubectl create --validate=false -f -
  start_budgets
}
