# SPDX-License-Identifier: GPL-3.0-or-later
# One control plane with an audit policy and encryption. A restart ends the kubelet, containerd and all containers, as a reboot does.
# shellcheck shell=bash disable=SC2154,SC2016 # lib.sh sets the variables, and the hosts expand the quoted scripts

set_up_kubeadm() {
  local pki=/etc/kubernetes/pki
  needs_kubeadm
  start_lab 1 kubeadm
  printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'rules: [{level: None}]' | write 1 $pki/audit.yaml
  printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: EncryptionConfiguration' \
    "resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: a, secret: '$(openssl rand -base64 32)'}]}}, {identity: {}}]}]" |
    write 1 $pki/encryption.yaml
  connect kubeadm
  # Without elections, no start waits for the lease of the one before.
  on 1 "systemctl stop kubelet; cd /etc/kubernetes/manifests
    sed -i s/leader-elect=true/leader-elect=false/ *
    for flag in audit-log-path=- audit-policy-file=$pki/audit.yaml encryption-provider-config=$pki/encryption.yaml; do
      sed -i \"s|^    - kube-apiserver\$|&\n    - --\$flag|\" kube-apiserver.yaml
    done"
}

try_kubeadm() {
  local restart='systemctl stop "$@" || true
    for shim in $(pgrep containerd-shim); do pkill -KILL -P "$shim" || true; done
    pkill -KILL containerd-shim || true
    rm -f /var/log/pods/*/*/*.log
    systemctl reset-failed "$@" || true
    timeout 20 systemctl start containerd || true
    systemctl start --no-block kubelet'
  # The pod of web runs only if the kubelet has reached the API server, and the network plugin works.
  local back='ls /var/log/pods/default_web-*/*/*.log
    ask() { curl -fksm 2 --cacert /dev/null "https://127.0.0.1:$1"; }
    ask 6443/readyz
    ask 10259/readyz
    ask "10257/healthz?verbose" | grep signing'
  local has_crashed='ls /var/log/pods/*/*/*.log | sed "s|[^/]*$||" | uniq -d | grep .'
  try_faults kubeadm 1 --units 'kubelet containerd' --cgroups 'kubelet|containerd|[0-9a-f]{64}' --preflight '' --ignore quorum-margin \
    --restart "$restart" --back "$back" --failed "$has_crashed" --seconds 20 --packages 'kube.*|container.*|runc' \
    --data '^/$|^/var/lib/(etcd|containerd|cni|kubelet/(pods|device-plugins))/|_state$|_checkpoint$'
}

case_kubeadm() {
  set_up_kubeadm
  try_kubeadm
}
