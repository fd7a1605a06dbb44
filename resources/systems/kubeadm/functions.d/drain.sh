# SPDX-License-Identifier: GPL-3.0-or-later
# Cordoning and draining the node $node_name, from any control plane. The nodes of a batch do this at the same time, so
# what has to be remembered is kept in the node's annotations.
# shellcheck shell=sh disable=SC2154,SC2015,SC2016,SC2030,SC2031,SC2034,SC2046,SC2086 # as in functions.sh

# OPTION…
evict_pods() {
  kube drain "$node_name" --ignore-daemonsets --force="$unmanaged_too" --delete-emptydir-data="$local_data_too" \
    --grace-period "${grace_seconds:--1}" "$@"
}

# Prints NAMESPACE/NAME for each DaemonSet whose pod on the node is not ready.
unready_daemon_sets() (
  pods=$(kube get pods -A --field-selector "spec.nodeName=$node_name" -o go-template='{{range $pod := .items}}{{
    range .metadata.ownerReferences}}{{if eq .kind "DaemonSet"}}{{$pod.metadata.namespace}}/{{.name}} {{
    range $pod.status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}') ||
    exit
  printf '%s\n' "$pods" | awk 'NF && $2 != "True" { print $1 }'
)

daemon_sets_are_back() (
  before=$(kube get node "$node_name" -o 'jsonpath={.metadata.annotations.quorate/unready-before}') || exit
  [ -n "$before" ] || exit 0
  now=$(unready_daemon_sets) || exit
  lost=$(printf '%s\n' "$now" | grep -vxF "$(printf '%s\n' $before)" | joined)
  [ -z "$lost" ] || die "These DaemonSets are no longer ready on $node_name: $lost." \
    "Repair them, or remove the node's annotation quorate/unready-before to go on without them."
)

# UNSCHEDULABLE ANNOTATION, as JSON
set_cordon() {
  kube patch node "$node_name" --field-manager quorate \
    -p "{\"spec\": {\"unschedulable\": $1}, \"metadata\": {\"annotations\": {\"quorate/cordoned\": $2}}}"
}

cordon_owner() { if [ -n "${run_id-}" ]; then echo "run $run_id"; else echo 'single action'; fi; }

# A node that was cordoned before stays so afterwards, even if an earlier run has left it so.
cordon_for_work() (
  cordoned=$(kube get node "$node_name" -o 'jsonpath={.spec.unschedulable}') || exit
  [ "$cordoned" = true ] || set_cordon true "\"$(cordon_owner)\""
)

# KUBELET-VERSION. Kubernetes does not support such an upgrade under running pods.
changes_minor() { [ -n "${target_version-}" ] && [ "$(minor_of "$1")" != "$(minor_of "$target_version")" ]; }

# Prints "keep", "delete" or "evict". While the only API server is away, no controller notices the state of its node,
# and kubeadm may need the webhooks that run there. The pods of the only node have nowhere to go, and no budget can be
# met, so they stay if Kubernetes allows that.
way_to_drain() (
  is_control_plane || exec echo evict
  planes=$(observe kube get nodes -l node-role.kubernetes.io/control-plane --no-headers) || exit
  [ "$(echo "$planes" | wc -l)" = 1 ] || exec echo evict
  served=$(observe kube get --raw /version) || exit
  [ -z "${target_version-}" ] || echo "$served" | grep -qF "\"v$target_version\"" || exec echo keep
  kubelets=$(observe kube get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}') || exit
  [ "$(echo "$kubelets" | wc -w)" = 1 ] || exec echo evict
  if changes_minor "$kubelets"; then echo delete; else echo keep; fi
)

why_not_drained() (
  batch_nodes='' lifted_budgets=''
  use_listing list_workloads
  find_drain_obstacles
  say_findings present 'These pods remain: %s.'
  say_budget_obstacles
)

drain_for_work() {
  unready=$(unready_daemon_sets)
  kube annotate node "$node_name" --overwrite "quorate/unready-before=$(echo "${unready:-none}" | xargs)"
  way=$(way_to_drain)
  if [ "$way" = keep ]; then
    echo "The pods stay on $node_name, because it is the only control plane and this step needs no drain."
    return
  fi
  cordon_for_work
  evict_pods --timeout "${drain_seconds}s" $([ "$way" = evict ] || echo --disable-eviction) && return
  why=$(why_not_drained 2>&1) || true
  end_drain
  die "The node could not be drained within $drain_seconds s. ${why% }"
}

# The annotation outlives "kubectl uncordon", so a cordon is Quorate's only if one manager has set both fields.
end_drain() {
  kube annotate node "$node_name" quorate/unready-before-
  managed=$(kube get node "$node_name" --show-managed-fields -o go-template='{{
    range $key, $value := .metadata.annotations}}{{if eq $key "quorate/cordoned"}}{{$value}}{{end}}{{end}}{{
    range .metadata.managedFields}}{{"\n"}}{{.fieldsV1}}{{end}}')
  owner=$(printf '%s\n' "$managed" | sed -n 1p)
  if ! printf '%s\n' "$managed" | grep -q 'f:quorate/cordoned:.*f:unschedulable:'; then
    echo "Quorate has not cordoned $node_name, and leaves it as it is."
  elif [ "$owner" != "$(cordon_owner)" ]; then
    echo "$node_name stays cordoned, because that is left from earlier work ($owner)."
  else
    set_cordon false null
  fi
}

# The other nodes of a batch may hold a budget down, so only the last one to return waits for it.
budgets_have_recovered() (
  lines=$(node_and_budget_lines poddisruptionbudgets) || exit
  lacking=$(printf '%s\n' "$lines" | awk 'NF && $4 == 0 && $5 < $7 { print $2 "/" $3 }' | joined)
  [ -n "$lacking" ] || exit 0
  owners=$(kube get nodes --field-selector "spec.unschedulable=true,metadata.name!=$node_name" \
    -o 'jsonpath={range .items[*]}{.metadata.annotations.quorate/cordoned}{"\n"}{end}') || exit
  printf '%s\n' "$owners" | grep -qxF "$(cordon_owner)" || die "These budgets still lack pods: $lacking."
)
