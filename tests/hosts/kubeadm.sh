#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Kubernetes with real kubelets, containerd and kubeadm. kubectl and openssl on the hosts judge the results.
# shellcheck disable=SC2016 # the scripts run on the hosts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

readonly old=1.33.4 new=1.34.3 manifests=/etc/kubernetes/manifests pki=/etc/kubernetes/pki
planes='1 2 3'
patience=420 # kubeadm waits for four restarts in one step

start_kubernetes() { # hosts [prefix of the node names [control planes]]
  needs_kubeadm
  start_lab "$1" kubeadm "${@:2}"
  connect kubeadm
}

kubectl() { lab run "${via:-1}" kubectl --kubeconfig /etc/kubernetes/admin.conf "$@"; }
cordoned() { kubectl get nodes -o json | jq -r '[.items[] | select(.spec.unschedulable).metadata.name] | join(" ")'; }
web_pods() { kubectl get pods -l app=web -o name | sort; }
pid_of() { on "$1" "pgrep -f '^(/usr/bin/)?$2 '"; } # host program
has_ended() { on "$1" "[ \$(pgrep -fc '^$2') = 0 ]"; } # host command
edit_config_map() { kubectl -n kube-system get configmap "$1" -o yaml | sed "$2" | kubectl replace -f -; }
upgrade() { with_stabilisation "$1" upgrade --to "$new" --yes; } # ctl or ctl_start

expect_version() { # version [cordoned nodes]
  local host
  for host in $hosts; do
    expect_equal "the packages of host-$host" "$(on "$host" 'dpkg-query -Wf "\${Version} \${db:Status-Want}\n" kubeadm kubelet kubectl' | uniq)" "$1-1.1 hold"
    expect_equal "the kubelet of host-$host" "$(on "$host" "/proc/$(pid_of "$host" kubelet)/exe --version")" "Kubernetes v$1"
  done
  for host in $planes; do
    expect_equal "the API server of host-$host" "$(on "$host" 'curl -ks https://127.0.0.1:6443/version' | jq -r .gitVersion)" "v$1"
    expect_equal "upgraded manifests of host-$host" "$(on "$host" "cat $manifests/* | grep -c 'image: .*:v$1'")" 3
  done
  expect_equal "cordoned nodes" "$(cordoned)" "${2-}"
}

held_packages() { on_each "$hosts" 'apt-mark showhold | sed "s/^/$(uname -n) /"' | sort; }

case_upgrade() {
  local pods leader holds
  start_kubernetes 4 node
  ctl discover --ssh-config lab/ssh_config host-2
  expect_output 'connect --system kubeadm.* host-2 host-1 host-3 host-4'
  expect_equal "the first proposal" "$(grep -om 1 'connect --system [a-z]*' "$output")" 'connect --system kubeadm'
  kubectl cordon node-4
  on 2 'apt-mark hold containerd'
  holds=$(held_packages)
  pods=$(web_pods)
  lab load
  leader=$(lab leader)
  upgrade ctl
  expect_equal "the last kubelet" "$(grep 'Upgrade the kubelet: Done' "$output" | tail -n 1 | cut -d ' ' -f 2)" host-4
  expect_output "Order: (host-., ){2}host-$leader, host-4\."
  expect_output 'point of no return'
  expect_no_match "the plan has a doubt" -E 'no-handover|simulated run does not' "$output"
  expect_unharmed
  expect_version "$new" node-4
  expect_equal "held packages" "$(held_packages)" "$holds"
  expect_equal "pods that were not evicted" "$(comm -12 <(echo "$pods") <(web_pods))" ''
  on_each "$planes" "tar -xOf /var/lib/quorate/kubeadm-before-$new.tar --wildcards '*/kube-apiserver.yaml' | grep -q v$old"
  exits 1 ctl run rollback --yes
  expect_no_false_interruption
}

# ---------------------------------------------------------------------------------------------------- interruptions

runs_kubeadm() { on "$1" 'pgrep -f "^kubeadm upgrade"'; }
has_new_api_manifest() { grep -q "v$new" "$(host_file "$1" $manifests/kube-apiserver.yaml)"; }

# The commands are those of the manual.
restore_as_documented() {
  local host snapshot step
  snapshot=$(find "$home" -name '*etcd-snapshot.db' | sort | head -n 1)
  awk '/^ *```sh/ { file = "step" ++n; next } /^ *```/ { file = "" } file { print >file }' "$source_dir/docs/systems/kubeadm.md"
  for host in $planes; do
    lab run "$host" sh -c 'cat >/var/tmp/snapshot.db' <"$snapshot"
    on "$host" 'cp "$(find /var/lib/containerd -name etcdutl | head -n 1)" /usr/local/bin'
  done
  for step in step?; do
    for host in $hosts; do
      [[ $step:$host != step2:4 ]] || continue
      on "$host" "OLD=$old-1.1 NEW=$new NAME=host-$host ADDRESS=10.78.0.1$host
        MEMBERS=host-1=https://10.78.0.11:2380,host-2=https://10.78.0.12:2380,host-3=https://10.78.0.13:2380; cd /var/tmp; $(<"$step")"
    done
  done
  await_healthy
  expect_version "$old"
  kubectl get deployment web
}

case_interrupted() {
  local first second member
  start_kubernetes 4
  read -r first second _ < <(followers | xargs)
  member=$(pid_of "$first" etcd)
  upgrade ctl_start
  await "kubeadm" runs_kubeadm "$first"

  note "another member hangs after the quorum check, and Quorate is killed"
  on "$second" 'pkill -STOP -x etcd'
  ctl_kill
  await "kubeadm to be stopped" has_ended "$first" 'kubeadm upgrade'
  expect_equal "the etcd process of host-$first" "$(pid_of "$first" etcd)" "$member"
  on "$second" 'pkill -CONT -x etcd'
  await_healthy
  on "$first" 'grep -q "another etcd member has failed" /var/lib/quorate/jobs/current/output'

  note "the power fails before the API server's new manifest is on the disk"
  kubectl rollout status deployment web --timeout 3m
  lab load
  ctl_start run resume
  await "the new manifest" has_new_api_manifest "$first"
  lab off "$first"
  : >"$(host_file "$first" $manifests/kube-apiserver.yaml)"
  lab on "$first"

  note "Quorate is killed while kubeadm works"
  await "the first API server" has_new_api_manifest "$first"
  await "the end of kubeadm" has_ended "$first" 'kubeadm upgrade'
  await "the second node" runs_kubeadm "$second"
  ctl_kill
  ctl run resume
  expect_unharmed
  expect_version "$new"
  part restore_as_documented
}

# ---------------------------------------------------------------------------------------------------- preflight

# Exactly these checks block the upgrade.
expect_blocking() { # "CHECK:HOST …", patterns…
  local pattern
  exits "$([[ -z $1 ]] && echo 0 || echo 1)" ctl_json preflight --procedure kubeadm-upgrade --param version="$new" >checks.json
  jq -r '.checks[] | select(.blocks) | "\(.id):\(.node) \(.text)"' checks.json | tee "$output"
  expect_equal "the blocking checks" "$(cut -d ' ' -f 1 "$output" | sed 's/host-//' | sort -u | xargs)" "$1"
  for pattern in "${@:2}"; do expect_output "$pattern"; done
}

add_flag() { on "$1" "sed -i '/^    - $2\$/a\\    - $3' $manifests/$2.yaml"; } # host component flag

missing_repository() {
  on 4 'sed -i "2s/^/#/" /etc/apt/sources.list'
  refused version-not-available upgrade --to "$new" --yes
  expect_output 'Change 1.33 to 1.34 in line 1 of /etc/apt/sources.list on host-4,'
  on 4 'grep -q "^#" /etc/apt/sources.list; sed -i "s/^#//" /etc/apt/sources.list'
}

settings_on_hosts() {
  local api=admissionregistration.k8s.io/v1beta1
  on_each "$hosts" 'tar -cf /var/tmp/before.tar /etc/kubernetes /var/lib/kubelet/config.yaml 2>/dev/null'
  add_flag 1 kube-apiserver "--runtime-config=$api=true"
  add_flag 2 etcd --quota-backend-bytes=4000000000
  on 3 "cp $manifests/kube-scheduler.yaml $manifests/kube-scheduler.yaml.bak; echo KUBELET_EXTRA_ARGS=--feature-gates=Gone=true >/etc/default/kubelet"
  on 4 'echo "maxPods: 200" >>/var/lib/kubelet/config.yaml; sed -i s/10.78.0.1:/host-1:/ /etc/kubernetes/kubelet.conf'
  await "the old API" kubectl --server https://10.78.0.11:6443 get --raw "/apis/$api/validatingadmissionpolicies"
  await "the edited etcd" on 2 'pgrep -f "^etcd .*quota-backend"'
  await_healthy
  expect_blocking 'configuration:3 endpoint:4 kubelet-settings:4 manifest-copies:3 manifest-settings:1 manifest-settings:2 removed-apis:1' \
    'kube-apiserver --runtime-config' 'etcd --quota-backend-bytes' maxPods 'yaml.bak' Gone "$api validatingadmissionpolicies" 'uses only host-1'
  on 3 "rm $manifests/*.bak /etc/default/kubelet"
  on_each '1 4' 'tar -xf /var/tmp/before.tar -C /'

  note "with patches, the settings of host-2 and host-4 are kept"
  on 4 'echo "maxPods: 200" >>/var/lib/kubelet/config.yaml'
  on_each '2 4' 'cd /etc/kubernetes; mkdir patches; sed -i "s|^node: {|&patches: {directory: $PWD/patches}, |" upgrade.yaml
    echo "maxPods: 200" >patches/kubeletconfiguration.yaml
    echo "[{op: add, path: /spec/containers/0/command/-, value: --quota-backend-bytes=4000000000}]" >patches/etcd+json.yaml'
  await "the former API server" has_ended 1 'kube-apiserver .*runtime-config'
  await_healthy
}

objects_in_cluster() {
  local image=localhost:5000/pause:3.10 socket=kubeadm.alpha.kubernetes.io/cri-socket=unix:///var/run name
  pin() { echo "{\"spec\": {\"nodeSelector\": {\"kubernetes.io/hostname\": \"host-$1\"}}}"; }
  kubectl create namespace shop
  for name in 2 4; do
    kubectl -n shop create deployment "on-$name" --image "$image" --replicas 2 --dry-run=client -o json | jq ".spec.template *= $(pin "$name")" | kubectl create -f -
    kubectl -n shop rollout status deployment "on-$name"
  done
  kubectl -n shop create poddisruptionbudget strict --selector 'app in (on-2)' --min-available 2
  kubectl -n shop create poddisruptionbudget stuck --selector app=on-4 --min-available 1
  kubectl -n shop run bare --image "$image" --overrides "$(pin 3)"
  kubectl -n kube-system create quota none --hard pods=1
  kubectl annotate --overwrite node host-4 "$socket/dockershim.sock"
  edit_config_map kubeadm-config 's/imageTag/#&/; s/10.78.0.1:/10.78.0.11:/'
  expect_blocking "$(echo drain:{2,3,4} {endpoint,etcd-step}:{1,2,3} runtime-socket:4 test-job:{1,2,3})" 'shop/strict allows no disruption' \
    'shop/stuck .*no other node' dockershim shop/bare 'etcd from 3.5.* to 3.6' 'address of host-1 alone' 'exceeded quota'
  edit_config_map kubeadm-config 's/#imageTag/imageTag/; s/10.78.0.11:/10.78.0.1:/'
  kubectl -n kube-system delete quota none
  kubectl annotate --overwrite node host-4 "$socket/containerd/containerd.sock"
  kubectl -n shop delete deployment,poddisruptionbudget,pod --all
}

# Kubernetes 1.34 has removed this feature gate, which only its own programs can tell.
removed_feature_gate() {
  local gate=PodDisruptionConditions=true host
  on 4 "echo KUBELET_EXTRA_ARGS=--feature-gates=$gate >/etc/default/kubelet"
  edit_config_map kubeadm-config "s/scheduler: {}/scheduler: {extraArgs: [{name: feature-gates, value: $gate}]}/"
  for host in $planes; do add_flag "$host" kube-scheduler "--feature-gates=$gate"; done
  await "the edited schedulers" on_each "$planes" 'pgrep -f "^kube-scheduler .*feature-gates"'
  await_healthy
  exits 1 upgrade ctl
  expect_stop operation-failed "Cause: .*new kube-scheduler rejects.*${gate%=*}"
  cancel_failed_run
  expect_blocking configuration:4 "${gate%=*}"
  expect_version "$old"
}

case_preflight() {
  start_kubernetes 4
  record_host kubeadm control-plane 1
  record_host kubeadm worker 4
  part missing_repository
  part settings_on_hosts
  part objects_in_cluster
  part removed_feature_gate
}

# ---------------------------------------------------------------------------------------------------- maintenance

boot_of() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }

# The command evicts a pod of the node, and leaves the node schedulable.
expect_drained() { # host command…
  local pod
  kubectl create deployment "pinned-$SECONDS" --image localhost:5000/pause:3.10 --dry-run=client -o json |
    jq ".spec.template.spec.nodeSelector = {\"kubernetes.io/hostname\": \"host-$1\"}" | kubectl create -f -
  kubectl rollout status deployment
  pod=$(kubectl get pods -o name --field-selector "spec.nodeName=host-$1" | sed -n 1p)
  "${@:2}"
  expect_equal "the evicted pod" "$(kubectl get "$pod" --ignore-not-found)" ''
  expect_equal "cordoned nodes" "$(cordoned)" ''
}

case_maintenance() {
  local leader boot cluster=(--cluster kubeadm@host-1)
  start_kubernetes 4
  lab load
  boot=$(boot_of 4)
  expect_drained 4 ctl node reboot host-4 --yes
  expect_different "the boot ID" "$(boot_of 4)" "$boot"
  expect_drained 2 with_stabilisation ctl node restart host-2 --yes

  note "a node that the operator has cordoned stays so"
  ctl node cordon host-4 --yes
  with_stabilisation ctl node restart host-4 --yes
  expect_equal "cordoned nodes" "$(cordoned)" host-4
  ctl node uncordon host-4 --yes

  note "etcd is connected on the same hosts"
  ctl connect --system etcd --ssh-config lab/ssh_config --environment test host-{1,2,3}
  ctl --cluster etcd@host-1 cluster read-only on
  exits 1 ctl "${cluster[@]}" node reboot host-1 --yes
  expect_output 'also a node of the cluster etcd@host-1'
  ctl --cluster etcd@host-1 cluster read-only off
  leader=$(lab leader)
  expect_drained "$leader" ctl --cluster etcd@host-1 node reboot "host-$leader" --yes

  for boot in 3 4; do lab put "$boot" /var/tmp "$(update_of tool 1)"; done
  on_each "$hosts" 'cp /etc/apt/sources.list /etc/apt/sources.list.d/kubernetes.list'
  on_each '3 4' 'dpkg -i /var/tmp/tool_1.deb; apt-mark unhold kubeadm kubelet kubectl'
  lab repository "$(update_of tool 2)"
  expect_drained 3 with_stabilisation ctl "${cluster[@]}" patch --nodes host-3,host-4 --yes
  on_each '3 4' 'dpkg-query -W tool | grep -q 2; apt-mark hold kubeadm kubelet kubectl'
  expect_version "$old"
  expect_unharmed

  note "the verdict notices a broken budget"
  lab load
  kubectl delete pod -l app=web
  exits 1 lab verdict
  grep -q 'web fell below' lab/load.json
}

# ---------------------------------------------------------------------------------------------------- certificates

served_serials() {
  on_each "$planes" 'for port in 6443 2379 2380; do
    openssl s_client -connect "$(uname -n):$port" </dev/null 2>/dev/null | openssl x509 -noout -serial; done' | sort
}
component_pids() { on_each "$planes" 'pgrep -f "^(etcd|kube-)" | sed "s/^/$(uname -n) /"' | sort; }

expect_renewal() {
  local serials pids
  serials=$(served_serials) pids=$(component_pids)
  "$@"
  expect_equal "certificates that are still served" "$(comm -12 <(echo "$serials") <(served_serials))" ''
  expect_equal "components that have not restarted" "$(comm -12 <(echo "$pids") <(component_pids))" ''
  # Only the first control plane has super-admin.conf.
  expect_equal "renewed certificates" "$(on_each "$planes" 'kubeadm certs check-expiration' | grep -c ' 364d ')" $((10 * $(wc -w <<<"$planes") + 1))
  await_healthy
}

# kubeadm itself issues certificates that last a second. The second host then reboots with an expired kubelet certificate too.
let_certificates_expire() {
  on_each "$planes" 'kubeadm config print init-defaults | sed "s/^certificateValidityPeriod.*/certificateValidityPeriod: 1s/" >/var/tmp/short.yaml
    kubeadm certs renew all --config /var/tmp/short.yaml >/dev/null'
  on 2 'kubeadm kubeconfig user --config /var/tmp/short.yaml --validity-period 1s --org system:nodes --client-name system:node:host-2 |
    sed -n "s/.*client-.*-data: //p" | while read -r data; do echo "$data" | base64 -d; done >/var/lib/kubelet/pki/kubelet-client-current.pem'
  lab off 2
  lab on 2
}

case_certificates() {
  start_kubernetes 4
  ctl cert list
  expect_output 'scheduler.conf on host-2 .* system:kube-scheduler'
  expect_output 'system:node:host-4'

  on 2 "mv $pki/ca.key /var/tmp"
  exits 1 ctl cert renew --yes
  expect_output 'The CA is external.*generate-csr'
  on 2 "mv /var/tmp/ca.key $pki"

  lab load
  expect_renewal with_stabilisation ctl cert renew --yes
  expect_unharmed

  let_certificates_expire
  await_status 2 'Renew the expired certificates'
  record_host kubeadm expired 1
  record_host kubeadm expired-and-rebooted 2
  record_host kubeadm worker-without-api 4
  with_stabilisation ctl cert renew --yes
  expect_equal "renewed certificates" "$(on_each "$planes" 'kubeadm certs check-expiration' | grep -c ' 364d ')" 31
  kubectl rollout restart deployment web
  kubectl rollout status deployment web --timeout 3m
}

# ---------------------------------------------------------------------------------------------------- one control plane

# The budget can never be met, because no other node takes the pod.
case_single() {
  local boot pods accept=(--accept outage)
  planes=1
  start_kubernetes 1
  kubectl patch poddisruptionbudget web -p '{"spec": {"minAvailable": 1}}'
  lab put 1 /var/tmp "$(update_of tool 1)"
  on 1 'cp /etc/apt/sources.list /etc/apt/sources.list.d/kubernetes.list; dpkg -i /var/tmp/tool_1.deb; touch /run/reboot-required'
  lab repository "$(update_of tool 2)"
  boot=$(boot_of 1) pods=$(web_pods)
  refused warnings-not-accepted patch --yes
  with_stabilisation ctl patch --yes "${accept[@]}"
  on 1 'dpkg-query -W tool | grep -q 2'
  expect_different "the boot ID" "$(boot_of 1)" "$boot"
  expect_version "$old"

  refused warnings-not-accepted cert renew --yes
  expect_renewal with_stabilisation ctl cert renew --yes "${accept[@]}"
  expect_equal "the pods" "$(web_pods)" "$pods"

  boot=$(boot_of 1)
  refused checks-failed node reboot host-1 --yes
  ctl node reboot host-1 --yes --override outage
  expect_different "the boot ID" "$(boot_of 1)" "$boot"
  await_healthy

  note "no pod runs through a minor upgrade of its kubelet"
  with_stabilisation ctl upgrade --to "$new" --yes "${accept[@]}" --accept pods-deleted
  expect_version "$new"
  kubectl rollout status deployment web --timeout 2m
  expect_different "the pods" "$(web_pods)" "$pods"
}

# ---------------------------------------------------------------------------------------------------- batches

are_both_out() {
  [[ $(cordoned) == 'host-3 host-4' ]] &&
    kubectl get pods -l app=web -o json | jq -e 'all(.items[]; .spec.nodeName | IN("host-3", "host-4") | not)'
}

planned_batches() { # size
  ctl_json plan --procedure kubeadm-upgrade --param version="$new" --param batch="$1" |
    jq -r '[.. | objects | select(.batch and .node).node] | unique | join(" ")'
}

case_batches() {
  local holds
  planes=1 best_status=1
  start_kubernetes 4 host 1
  holds=$(held_packages)

  note "a batch stays within one zone"
  kubectl label node host-2 host-3 topology.kubernetes.io/zone=a
  kubectl label node host-4 topology.kubernetes.io/zone=b
  expect_equal "the batch across zones" "$(planned_batches 100%)" ''
  kubectl label node host-4 --overwrite topology.kubernetes.io/zone=a
  expect_equal "the batch" "$(planned_batches 67%)" 'host-3 host-4'

  note "a pod that only the nodes of the batch can run refuses it"
  kubectl label node host-3 host-4 disk=fast
  kubectl get deployment web -o json |
    jq '{apiVersion, kind, metadata: {name: "fast"}, spec} | .spec.replicas = 1 | .spec.selector.matchLabels.app = "fast"
      | .spec.template.metadata.labels.app = "fast" | .spec.template.spec.nodeSelector.disk = "fast"' | kubectl create -f -
  kubectl rollout status deployment fast --timeout 2m
  refused checks-failed upgrade --to "$new" --param batch=2 --accept outage --yes
  expect_output 'default/fast'
  expect_equal "cordoned nodes" "$(cordoned)" ''
  kubectl delete deployment fast --cascade=foreground

  note "two workers are out at once, and Quorate is killed"
  lab load
  with_stabilisation ctl_start upgrade --to "$new" --param batch=2 --accept outage --yes
  await "both workers to be drained" are_both_out
  ctl_kill
  cat "$folder/driver.log"
  are_both_out
  ctl run resume
  expect_version "$new"
  expect_equal "held packages" "$(held_packages)" "$holds"
  kubectl rollout status deployment web --timeout 2m
  # The watcher also reports the planned outage of the only API server, and so fails.
  lab verdict || true
  jq -e '.acknowledged > 0 and .lost == 0' "$folder/lab/load.json"
  expect_equal "broken budgets" "$(jq -r '.violations[] | select(test("fell below"))' "$folder/lab/load.json")" ''
}

run_case "$@"
