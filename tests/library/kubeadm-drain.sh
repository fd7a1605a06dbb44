#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# How the definition kubeadm judges and drains nodes, against a real API server and scheduler.
# Usage: kubeadm-drain.sh LIBRARY-FOLDER [NAME…]
# shellcheck disable=SC2015,SC2016,SC2034,SC2154,SC2317 # the definition reads the variables, and discovery sets some
# shellcheck source=tests/library/harness.sh
. "${0%/*}/harness.sh"
# shellcheck source=tests/library/kubeadm-host.sh
. "${0%/*}/kubeadm-host.sh"

# FILE. The API server ignores the status of a new pod or budget.
create_with_status() {
  kubectl create -f "$1" >/dev/null
  kubectl apply --server-side --force-conflicts --subresource status -f "$1" >/dev/null
}

delete_workloads() {
  for path in api/v1/namespaces/default/pods apis/policy/v1/namespaces/default/poddisruptionbudgets 'api/v1/nodes?labelSelector=extra'; do
    kubectl delete --raw "/$path" >/dev/null
  done
}

cordon_of() { kubectl get node "$1" -o 'jsonpath={.spec.unschedulable}'; }

test_cordon_of_the_operator_stays() {
  node_name=worker-1
  kubectl annotate node worker-1 quorate/cordoned=true
  succeeds eval 'drain_for_work; drain_for_work; end_drain'
  equal "$(cordon_of worker-1)" ''
  succeeds drain_for_work
  kubectl uncordon worker-1
  kubectl cordon worker-1
  succeeds eval 'drain_for_work; end_drain'
  equal "$(cordon_of worker-1)" true
  kubectl uncordon worker-1
}

test_cordon_belongs_to_its_run() {
  node_name=worker-1 run_id=first
  for steps in cordon_for_work 'cordon_for_work; cordon_for_work; drain_for_work'; do
    succeeds eval "$steps"
    equal "$(cordon_of worker-1)" true
    succeeds end_drain
    equal "$(cordon_of worker-1)" ''
  done
  succeeds cordon_for_work
  for other in second ''; do
    succeeds eval "run_id=$other; cordon_for_work; drain_for_work; end_drain"
    says 'stays cordoned.*(run first)'
    equal "$(cordon_of worker-1)" true
  done
  succeeds end_drain
  kubectl cordon worker-1
  succeeds eval 'cordon_for_work; end_drain'
  equal "$(cordon_of worker-1)" true
  kubectl uncordon worker-1
}

# No kubelet or controller runs, so the tests write each status.
set_ready() { # pod status
  kubectl patch pod "$1" --subresource status --type merge -p "status: {phase: Running, conditions: [{type: Ready, status: '$2'}]}"
}

add_pod() { # name, app, kind of the owner, [further spec]
  kubectl create -f - <<POD
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {app: $2}, ownerReferences: [{apiVersion: apps/v1, kind: $3, name: $2, uid: "1", controller: true}]}
spec: {nodeName: ${on:-worker-1}, terminationGracePeriodSeconds: 0, containers: [{name: c, image: none, resources: {requests: {${requests-}}}}], ${4-}}
POD
  set_ready "$1" True
}

test_daemon_sets_come_back() {
  node_name=worker-1
  for name in network broken; do
    add_daemon_set "$name"
    add_pod "$name" "$name" DaemonSet
  done
  set_ready broken False
  succeeds drain_for_work
  set_ready network False
  refuses 'worker-1: default/network\. ' daemon_sets_are_back
  set_ready network True
  succeeds eval 'daemon_sets_are_back; end_drain'
  kubectl delete pod --all
}

add_budget() { # name, selector, allowed disruptions
  printf '%s\n' 'apiVersion: policy/v1' 'kind: PodDisruptionBudget' "metadata: {name: $1}" "spec: {minAvailable: 1, selector: $2}" | kubectl create -f -
  kubectl patch pdb "$1" --subresource status --type merge \
    -p "status: {observedGeneration: 1, disruptionsAllowed: $3, currentHealthy: $(($3 + 1)), expectedPods: $(($3 + 1)), desiredHealthy: 1}"
}

# Prints the lines of drain_findings that match.
findings() { call eval 'use_listing list_workloads; find_drain_obstacles; echo "$findings"' | grep -E "$1" | sort; }

test_selectors_of_budgets() {
  node_name=worker-1
  add_pod web web ReplicaSet
  add_budget all '{}' 0
  add_budget none null 0
  add_budget prefix '{matchLabels: {app: we}}' 0
  add_budget in '{matchExpressions: [{key: app, operator: In, values: [a, web]}, {key: b, operator: DoesNotExist}]}' 0
  add_budget not-in '{matchExpressions: [{key: app, operator: NotIn, values: [web]}]}' 0
  add_budget exists '{matchExpressions: [{key: app, operator: Exists}, {key: b, operator: NotIn, values: [web]}]}' 0
  equal "$(findings '^(budget|twice)' | cut -d ' ' -f 2 | xargs)" 'default/all default/exists default/in default/web'
  kubectl delete pod,pdb --all
}

# Every combination has a pod and a budget of its own.
test_api_server_agrees_on_evictions() {
  node_name=worker-1
  jq -n '[["Running", "Pending", "Succeeded"], ["True", "False"], ["AlwaysAllow", "IfHealthyBudget"], [[1, 1], [0, 0], [0, 1], [2, 1]]]
    | [combinations] | to_entries[] | "p\(.key)" as $name | .value as [$phase, $ready, $policy, [$healthy, $desired]]
    | {apiVersion: "v1", kind: "Pod", metadata: {name: $name, labels: {app: $name}}, status: {$phase, conditions: [{type: "Ready", status: $ready}]},
       spec: {nodeName: "worker-1", terminationGracePeriodSeconds: 0, containers: [{name: "c", image: "none"}]}},
      {apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: {$name},
       spec: {minAvailable: $desired, selector: {matchLabels: {app: $name}}, unhealthyPodEvictionPolicy: $policy},
       status: {observedGeneration: 1, disruptionsAllowed: ([$healthy - $desired, 0] | max), currentHealthy: $healthy, desiredHealthy: $desired, expectedPods: 2}}' >objects
  create_with_status objects
  identity=$KUBECONFIG
  refused=$(for name in $(kubectl get pods -o 'jsonpath={.items[*].metadata.name}'); do
    call api_get "$api_url/api/v1/namespaces/default/pods/$name/eviction?dryRun=All" -H 'Content-Type: application/json' \
      -d "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$name\"}}" | grep -q Success || echo "default/$name"
  done | sort)
  [ "$(echo "$refused" | wc -l)" -gt 5 ] || fail "too few evictions are refused"
  equal "$(findings ^budget | cut -d ' ' -f 2)" "$refused"
  delete_workloads
}

test_budgets_that_block() {
  node_name=worker-1 lifted_budgets='*/instance-manager-*'
  for name in a b; do add_pod "$name" free ReplicaSet; done
  add_budget free '{matchLabels: {app: free}}' 1
  succeeds check_drain
  add_pod storage storage InstanceManager
  add_budget instance-manager-1 '{matchLabels: {app: storage}}' 0
  refuses 'owners lift these budgets: default/instance-manager-1' check_drain
  add_pod db db StatefulSet
  add_budget db '{matchLabels: {app: db}}' 0
  for name in c d; do add_pod "$name" pinned ReplicaSet 'nodeSelector: {kubernetes.io/hostname: worker-1}'; done
  add_budget pinned '{matchLabels: {app: pinned}}' 1
  refuses 'drain: default/db allows no disruption, default/pinned needs its pods to move, but no other node takes them\.' check_drain
  refuses 'pods remain: .*default/storage\. .*default/instance-manager-1 allows no' drain_for_work
  equal "$(cordon_of worker-1)" ''
  kubectl delete pod,pdb --all
}

# Rook lets one of its pinned pods go, and then replaces the budget.
test_budget_of_rook() {
  node_name=worker-1
  for name in a b; do add_pod "$name" osd ReplicaSet 'nodeSelector: {kubernetes.io/hostname: worker-1}'; done
  add_budget rook-ceph-osd '{matchLabels: {app: osd}}' 1
  refuses 'needs its pods to move' check_drain
  lifted_budgets=$(sed -n 's/.*id: lifted-budgets.*default: "\(.*\)"}/\1/p' "$tests/../resources/systems/kubeadm/system.yaml")
  refuses 'owners lift these budgets: default/rook-ceph-osd' check_drain
  succeeds need_check check_drain
  delete_workloads
}

test_pod_that_is_stuck() {
  node_name=worker-1
  add_pod stuck stuck ReplicaSet
  kubectl patch pod stuck -p 'metadata: {finalizers: [example.org/never]}'
  kubectl delete pod stuck --wait=false
  succeeds check_drain
  later='date() { [ "$1" != +%s ] || set -- -d "10 minutes" "$1"; command date "$@"; }'
  refuses 'stuck terminating: default/stuck' eval "$later; check_drain"
  kubectl patch pod stuck -p 'metadata: {finalizers: null}'
}

test_pods_that_would_be_lost() {
  node_name=worker-1 check_round=$$-lost
  kubectl run bare --image none --overrides '{"spec": {"nodeName": "worker-1", "terminationGracePeriodSeconds": 0}}'
  add_pod cache cache ReplicaSet 'volumes: [{name: a, emptyDir: {}}]'
  add_pod agent agent DaemonSet 'volumes: [{name: a, emptyDir: {}}]'
  refuses 'recreate these pods: default/bare\. .*emptyDir data: default/cache\. ' check_drain
  succeeds eval 'unmanaged_too=true local_data_too=true; check_drain'
  delete_workloads
}

add_worker() { # name, labels, cpu
  jq -n --arg name "$1" --argjson labels "$2" --arg cpu "$3" '{apiVersion: "v1", kind: "Node", metadata: {$name, labels: ($labels + {extra: ""})},
    status: {conditions: [{type: "Ready", status: "True"}], allocatable: {$cpu, memory: "4Gi", pods: "3"}}}' | kubectl create -f -
}

test_batch_needs_room() {
  pool='nodeSelector: {pool: a}' batch_nodes='a-1 a-2' node_name=a-1
  for name in a-1 a-2 a-3; do add_worker "$name" '{"pool": "a"}' 2; done
  for on in $batch_nodes; do requests='cpu: 900m, memory: 1Gi' && add_pod "web-$on" web ReplicaSet "$pool"; done
  add_budget web '{matchLabels: {app: web}}' 1
  succeeds check_drain
  refuses 'Without a-1 a-2 a-3, no ready node suits .*default/web-a-1' eval 'batch_nodes="a-1 a-2 a-3"; check_drain'
  on=a-3
  for requests in 'cpu: 201m' 'memory: 2049Mi' 'memory: 3e9'; do
    add_pod other other DaemonSet
    refuses 'no suitable node has room for these pods: default/web-a-.\.$' check_drain
    succeeds eval 'batch_nodes=a-1; check_drain'
    kubectl delete pod other
  done
  requests=''
  for name in one two; do add_pod "$name" other DaemonSet; done
  refuses 'no suitable node has room' check_drain
  kubectl delete pod one two
  kubectl cordon a-3
  refuses 'no ready node suits' check_drain
  kubectl uncordon a-3
  delete_workloads
}

test_batch_that_is_being_drained() {
  batch_nodes='a-1 a-2' node_name=a-1 on=a-1 run_id=one
  for name in a-1 a-2 a-3; do add_worker "$name" '{}' 2; done
  add_pod web web ReplicaSet
  add_budget web '{matchLabels: {app: web}}' 0
  kubectl patch pdb web --subresource status --type merge -p 'status: {expectedPods: 2}'
  refuses 'default/web allows no disruption' check_drain
  for node_name in $batch_nodes; do succeeds cordon_for_work; done
  for node_name in $batch_nodes; do succeeds check_drain; done
  node_name=a-2
  succeeds eval 'end_drain; budgets_have_recovered'
  node_name=a-1
  refuses 'still lack pods: default/web' eval 'end_drain; budgets_have_recovered'
  delete_workloads
}

test_nodes_of_a_batch_are_drained_at_once() {
  batch_nodes='a-1 a-2 a-3' run_id=one
  for on in $batch_nodes; do add_worker "$on" '{}' 2 && add_pod "web-$on" web ReplicaSet; done
  kubectl cordon a-2
  for steps in cordon_for_work 'drain_seconds=60; drain_for_work' end_drain; do
    children=''
    for node_name in $batch_nodes; do
      call eval "$steps" &
      children="$children $!"
    done
    for child in $children; do wait "$child"; done
  done
  equal "$(kubectl get pods -o name)$(kubectl get nodes --field-selector spec.unschedulable=true -o name)" node/a-2
  delete_workloads
}

# Random pods run on the two nodes of a batch, and the scheduler gets a copy of each while these are cordoned.
test_scheduler_agrees_on_places() {
  batch_nodes='out-1 out-2' node_name=out-1
  for name in $batch_nodes; do add_worker "$name" '{}' 2 && kubectl cordon "$name"; done
  python3 "$tests/library/random-workloads.py" >objects
  kubectl create -f objects >/dev/null
  is_judged() { kubectl get pods -o json | jq -e 'all(.items[]; .spec.nodeName or .status.conditions)'; }
  await is_judged
  homeless=$(kubectl get pods --field-selector spec.nodeName= -o name | sed 's|pod/copy|default/pod|' | sort)
  count=$(echo "$homeless" | wc -l)
  [ "$count" -gt 30 ] && [ "$count" -lt 170 ] || fail "$count of 200 pods have no node"
  equal "$(findings '^(unsuited|full)' | cut -d ' ' -f 2 | sort)" "$homeless"
  delete_workloads
}

test_planning_lists_once() {
  printf '#!/bin/sh\necho >>%s/calls\nexec %s "$@"\n' "$work" "$(command -v kubectl)" | install -D /dev/stdin bin/kubectl
  seq -f 'a-%g' 20 | while read -r name; do add_worker "$name" '{}' 2; done
  PATH=$work/bin:$PATH check_round=$$-once kind=worker kubelet_server=https://192.0.2.30:6443 children=''
  for node_name in $(seq -f 'a-%g' 20); do
    call eval 'check_drain; check_endpoint' &
    children="$children $!"
  done
  for child in $children; do wait "$child"; done
  equal "$(wc -l <calls)" 3
  on=$node_name
  add_pod db db StatefulSet
  add_budget db '{matchLabels: {app: db}}' 0
  for check_round in '' $$-again; do refuses 'default/db allows no disruption' check_drain; done
  refuses 'does not list the node gone' eval 'node_name=gone; check_drain'
  delete_workloads
}

# This removes the other nodes, so it comes last.
test_only_control_plane() {
  on=plane-1 drain_seconds=60
  pods() { kubectl get pods -o name | xargs; }
  kubectl delete node plane-2
  add_pod db db StatefulSet
  add_budget db '{matchLabels: {app: db}}' 0
  refuses 'default/db allows no disruption' check_drain
  succeeds eval 'target_version=1.34.3; drain_for_work; end_drain'
  prints evict way_to_drain
  kubectl delete node worker-1
  for target_version in '' 1.33.9 "$version"; do
    succeeds eval 'need_check check_drain; drain_for_work'
    equal "$(pods)$(cordon_of plane-1)" pod/db
  done
  # The API server has the new minor version, and the kubelet does not.
  kubectl patch node plane-1 --subresource status -p 'status: {nodeInfo: {kubeletVersion: v1.32.0}}'
  refuses 'its pods stop while its kubelet is upgraded' check_drain
  succeeds eval 'need_check check_drain; drain_for_work'
  equal "$(pods)$(cordon_of plane-1)" true
  succeeds end_drain
  equal "$(cordon_of plane-1)" ''
}

enter_namespaces "$@"
start_control_plane "$1"
shift
run_tests "$library" "$@"
