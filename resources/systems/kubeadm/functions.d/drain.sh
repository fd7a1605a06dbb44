# SPDX-License-Identifier: GPL-3.0-or-later
# Cordoning and draining the node $node_name, from any control plane.
# shellcheck shell=sh disable=SC2154,SC2015,SC2016,SC2030,SC2031,SC2034,SC2046,SC2086 # as in functions.sh

# OPTION…
evict_pods() {
  kube drain "$node_name" --ignore-daemonsets --force="$unmanaged_too" --delete-emptydir-data="$local_data_too" \
    --grace-period "${grace_seconds:--1}" "$@"
}

# Prints "NAMESPACE NAME ALLOWED MISSING SELECTOR" for each disruption budget.
budgets() {
  observe_list kube get poddisruptionbudgets -A \
    -o go-template='{{range .items}}{{if .spec.selector}}{{.metadata.namespace}} {{.metadata.name}} {{
    .status.disruptionsAllowed}} {{lt .status.currentHealthy .status.expectedPods}} !quorate/none{{
    range $key, $value := .spec.selector.matchLabels}},{{$key}}={{$value}}{{end}}{{
    range .spec.selector.matchExpressions}},{{if eq .operator "DoesNotExist"}}!{{end}}{{.key}}{{if .values}} {{
    if eq .operator "NotIn"}}not{{end}}in ({{range $at, $value := .values}}{{if $at}},{{end}}{{$value}}{{end}}){{
    end}}{{end}}{{"\n"}}{{end}}{{end}}'
}

# NODE-SELECTOR TOLERATED-KEYS. Affinities and resources are left to the scheduler.
has_other_node() {
  observe_list kube get nodes -l "$1" -o go-template='{{range .items}}{{.metadata.name}}{{range .spec.taints}}{{
    if ne .effect "PreferNoSchedule"}} {{.key}}{{end}}{{end}}{{"\n"}}{{end}}' |
    awk -v own="$node_name" -v tolerated=" $2 " '
      $1 != own {
        for (n = 2; n <= NF; n++) if (!index(tolerated, " " $n " ") && !index(tolerated, " * ")) next
        found = 1
      }
      END { exit !found }'
}

# A dry run evicts each pod by itself, so it misses a budget that waits for a pod which no other node can take.
blocking_budgets() {
  budgets | while read -r namespace name allowed _ selector; do
    pods=$(observe_list kube get pods -n "$namespace" -l "$selector" \
      --field-selector "spec.nodeName=$node_name,status.phase=Running" -o go-template='{{
      range .items}}{{range .metadata.ownerReferences}}{{.kind}}{{else}}-{{end}} !quorate/none{{
      range $key, $value := .spec.nodeSelector}},{{$key}}={{$value}}{{end}}{{
      range .spec.tolerations}} {{or .key "*"}}{{end}}{{"\n"}}{{end}}' |
      grep -v '^DaemonSet \|^Node ') || continue
    if [ "$allowed" = 0 ]; then
      [ -z "$refused" ] || echo "$namespace/$name allows no disruption"
    elif [ "$(echo "$pods" | wc -l)" -gt "$allowed" ] && ! echo "$pods" | {
      read -r _ wanted tolerated
      has_other_node "$wanted" "$tolerated"
    }; then
      echo "$namespace/$name needs its pods to move, but no other node takes them"
    fi
  done
}

check_drain() (
  patience_seconds=15
  observe kube get node "$node_name" >/dev/null
  refused=$(evict_pods --dry-run=server --timeout "${patience_seconds}s" 2>&1) && refused=''
  unmanaged=$(echo "$refused" | sed -n 's/^cannot delete .*--force to override): //p' | joined)
  with_data=$(echo "$refused" | sed -n 's/^cannot delete .*emptydir-data to override): //p' | joined)
  [ -z "$unmanaged" ] ||
    echo "Nothing would recreate these pods: $unmanaged. To delete them, set unmanaged-too to true."
  [ -z "$with_data" ] ||
    echo "These pods would lose their emptyDir data: $with_data. To accept that, set local-data-too to true."
  blocking=$(blocking_budgets | joined)
  [ -z "$blocking" ] || die "A disruption budget blocks the drain: $blocking."
  [ -z "$unmanaged$with_data" ] || exit 1
  [ -z "$refused" ] || die "$(echo "$refused" | tail -n 1)"
)

# Prints NAMESPACE/NAME for each DaemonSet whose pod on the node is not ready.
unready_daemon_sets() (
  pods=$(kube get pods -A --field-selector "spec.nodeName=$node_name" -o go-template='{{range $pod := .items}}{{
    range .metadata.ownerReferences}}{{if eq .kind "DaemonSet"}}{{$pod.metadata.namespace}}/{{.name}} {{
    range $pod.status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}') || exit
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

# A node that was cordoned before stays so afterwards.
drain_for_work() {
  unready=$(unready_daemon_sets)
  kube annotate node "$node_name" --overwrite "quorate/unready-before=$(echo "${unready:-none}" | xargs)"
  cordoned=$(kube get node "$node_name" -o 'jsonpath={.spec.unschedulable}')
  [ "$cordoned" = true ] || set_cordon true "\"$(date -u +%FT%TZ)\""
  evict_pods --timeout "${drain_seconds}s" && return
  end_drain
  die "The node could not be drained within $drain_seconds s. $(
    refused=yes
    blocking_budgets | joined
  )"
}

# UNSCHEDULABLE ANNOTATION, as JSON
set_cordon() {
  kube patch node "$node_name" --field-manager quorate \
    -p "{\"spec\": {\"unschedulable\": $1}, \"metadata\": {\"annotations\": {\"quorate/cordoned\": $2}}}"
}

# The annotation outlives "kubectl uncordon", so a cordon is Quorate's only if one manager has set both fields.
end_drain() {
  kube annotate node "$node_name" quorate/unready-before-
  managed=$(kube get node "$node_name" --show-managed-fields \
    -o 'jsonpath={range .metadata.managedFields[*]}{.fieldsV1}{"\n"}{end}')
  if printf '%s\n' "$managed" | grep -q '"f:quorate/cordoned".*"f:unschedulable"'; then
    set_cordon false null
  else
    echo "Quorate has not cordoned $node_name, and leaves it as it is."
  fi
}

budgets_have_recovered() {
  budgets |
    awk '$3 == 0 && $4 == "true" { print "The budget " $1 "/" $2 " still lacks pods."; lacks = 1 } END { exit lacks }'
}
