# SPDX-License-Identifier: GPL-3.0-or-later
# Cordoning and draining the node $node_name, from any control plane.
# shellcheck shell=sh disable=SC2154,SC2015,SC2016,SC2030,SC2031,SC2034,SC2046,SC2086 # as in functions.sh

# OPTION…
evict_pods() {
  kube drain "$node_name" --ignore-daemonsets --force="$unmanaged_too" --delete-emptydir-data="$local_data_too" \
    --grace-period "${grace_seconds:--1}" "$@"
}

# Prints "budget NAMESPACE NAME ALLOWED MISSING TERM…" for each. A term is KEY:OPERATOR:,VALUE,…
budgets() {
  observe_list kube get poddisruptionbudgets -A -o go-template='{{range .items}}{{
    if ne (printf "%T" .spec.selector) "<nil>"}}budget {{.metadata.namespace}} {{.metadata.name}} {{
    .status.disruptionsAllowed}} {{lt .status.currentHealthy .status.expectedPods}}{{
    range $key, $value := .spec.selector.matchLabels}} {{$key}}:In:,{{$value}},{{end}}{{
    range .spec.selector.matchExpressions}} {{.key}}:{{.operator}}:,{{range .values}}{{.}},{{end}}{{end}}{{
    "\n"}}{{end}}{{end}}'
}

# Prints "pod NAMESPACE NAME OWNER PHASE DELETION ,LABEL,… ,NODE-SELECTOR,… ,TOLERATED-KEY,…" for each pod that a drain
# would evict.
evictable_pods() {
  observe_list kube get pods -A --field-selector "spec.nodeName=$node_name" -o go-template='{{range .items}}pod {{
    .metadata.namespace}} {{.metadata.name}} -{{range .metadata.ownerReferences}}{{.kind}}{{end}} {{.status.phase}} {{
    or .metadata.deletionTimestamp "-"}} ,{{range $key, $value := .metadata.labels}}{{$key}}={{$value}},{{end}} ,{{
    range $key, $value := .spec.nodeSelector}}{{$key}}={{$value}},{{end}} ,{{
    range .spec.tolerations}}{{or .key "*"}},{{end}}{{"\n"}}{{end}}' | awk '$4 != "-DaemonSet" && $4 != "-Node"'
}

# NODE-SELECTOR TOLERATED-KEYS, as above. Affinities and resources are left to the scheduler.
has_other_node() {
  observe_list kube get nodes -l "!quorate/none${1%,}" -o go-template='{{range .items}}{{.metadata.name}}{{
    range .spec.taints}}{{if ne .effect "PreferNoSchedule"}} {{.key}}{{end}}{{end}}{{"\n"}}{{end}}' |
    awk -v own="$node_name" -v tolerated="$2" '
      $1 != own {
        for (n = 2; n <= NF; n++) if (!index(tolerated, "," $n ",") && !index(tolerated, ",*,")) next
        found = 1
      }
      END { exit !found }'
}

# PODS. Prints "NAMESPACE/NAME ALLOWED NODE-SELECTOR TOLERATED-KEYS POD…" for each budget that covers more of them
# than it lets go at once.
tight_budgets() {
  printf '%s\n' "$1" "$(budgets)" | awk '
    function selects(labels,  n, term, at, value, has) {
      for (n = 6; n <= NF; n++) {
        split($n, term, ":")
        at = index(labels, "," term[1] "=")
        value = substr(labels, at + length(term[1]) + 2)
        sub(/,.*/, "", value)
        has = at && (term[2] ~ /Exist/ || index(term[3], "," value ","))
        if (has == (term[2] ~ /Not/)) return 0
      }
      return 1
    }
    $1 == "pod" && $5 == "Running" && $6 == "-" { pods[++count] = $0 }
    $1 == "budget" {
      names = ""
      for (covered = n = 0; n++ < count;) {
        split(pods[n], pod, " ")
        if (pod[2] != $2 || !selects(pod[7])) continue
        names = (covered++ ? names : pod[8] " " pod[9]) " " $2 "/" pod[3]
      }
      if (covered > $4) print $2 "/" $3, $4, names
    }'
}

# NAMESPACE/NAME
is_lifted_budget() (
  set -f
  for pattern in ${lifted_budgets-}; do
    # shellcheck disable=SC2254 # it is a pattern
    case $1 in $pattern) exit 0 ;; esac
  done
  exit 1
)

# TIGHT-BUDGETS REFUSED-PODS. A budget may let a pod go that is not ready, so the API server's refusal decides. A dry
# run evicts each pod by itself, and so misses a budget that waits for a pod which no other node can take.
blocking_budgets() {
  printf '%s\n' "$1" | grep . | while read -r name allowed wanted tolerated covered; do
    ! is_lifted_budget "$name" || continue
    if [ "$allowed" = 0 ]; then
      ! printf '%s\n' $covered | grep -qxF "$2" || echo "$name allows no disruption"
    elif ! has_other_node "$wanted" "$tolerated"; then
      echo "$name needs its pods to move, but no other node takes them"
    fi
  done
}

# Passes on the lines of those tight budgets that their owners lift.
lifted_among() { while read -r name rest; do ! is_lifted_budget "$name" || echo "$name $rest"; done; }

# PODS. The time of a deletion already includes the pod's grace period.
stuck_pods() (
  overdue_seconds=300
  limit=$(date -ud "@$(($(date +%s) - overdue_seconds))" +%FT%TZ)
  printf '%s\n' "$1" | awk -v limit="$limit" 'NF && $6 != "-" && $6 < limit { print $2 "/" $3 }' | joined
)

check_drain() (
  patience_seconds=15
  observe kube get node "$node_name" >/dev/null
  said=$(evict_pods --dry-run=server --timeout "${patience_seconds}s" 2>&1) && said=''
  unmanaged=$(echo "$said" | sed -n 's/^cannot delete .*--force to override): //p' | joined)
  with_data=$(echo "$said" | sed -n 's/^cannot delete .*emptydir-data to override): //p' | joined)
  refused=$(echo "$said" | sed -n '/will retry/d; s|^error when evicting pods/"\([^"]*\)" -n "\([^"]*\)".*|\2/\1|p')
  [ -z "$unmanaged" ] ||
    echo "Nothing would recreate these pods: $unmanaged. To delete them, set unmanaged-too to true."
  [ -z "$with_data" ] ||
    echo "These pods would lose their emptyDir data: $with_data. To accept that, set local-data-too to true."
  pods=$(evictable_pods)
  tight=$(tight_budgets "$pods")
  blocking=$(blocking_budgets "$tight" "$refused" | joined)
  [ -z "$blocking" ] || die "A disruption budget blocks the drain: $blocking."
  stuck=$(stuck_pods "$pods")
  [ -z "$stuck" ] ||
    die "The drain would wait for these pods, which are stuck terminating: $stuck. Check their finalizers."
  [ -z "$unmanaged$with_data" ] || exit 1
  [ -n "$said" ] || exit 0
  lifted=$(echo "$tight" | lifted_among)
  if [ -z "$refused" ] || echo "$refused" | grep -qvxF "$(echo "$lifted" | cut -d ' ' -f 5- | tr ' ' '\n')"; then
    die "$(echo "$said" | tail -n 1)"
  fi
  not_verified "The drain will wait until their owners lift these budgets:" \
    "$(echo "$lifted" | cut -d ' ' -f 1 | joined)."
)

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

# A node that was cordoned before stays so afterwards.
drain_for_work() {
  unready=$(unready_daemon_sets)
  kube annotate node "$node_name" --overwrite "quorate/unready-before=$(echo "${unready:-none}" | xargs)"
  cordoned=$(kube get node "$node_name" -o 'jsonpath={.spec.unschedulable}')
  [ "$cordoned" = true ] || set_cordon true "\"$(date -u +%FT%TZ)\""
  evict_pods --timeout "${drain_seconds}s" && return
  pods=$(evictable_pods)
  end_drain
  left=$(echo "$pods" | awk 'NF { print $2 "/" $3 }')
  die "The node could not be drained within $drain_seconds s. These pods remain: $(echo "${left:-none}" | joined)." \
    "$(lifted_budgets='' && blocking_budgets "$(tight_budgets "$pods")" "$left" | joined)"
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
    awk '$4 == 0 && $5 == "true" { print "The budget " $2 "/" $3 " still lacks pods."; lacks = 1 } END { exit lacks }'
}
