# SPDX-License-Identifier: GPL-3.0-or-later
# Listing the cluster for the checks that a control plane runs for every node. A term is KEY:OPERATOR:,VALUE,… and each
# term of a selector follows a semicolon.
# shellcheck shell=sh disable=SC2154,SC2016,SC2030,SC2031 # as in functions.sh

# FUNCTION. Sets $listing to a folder that the function has filled. The checks of one planning share it, and its
# failure too. Any other check gets a listing of its own, which ends with its shell.
use_listing() {
  if [ -n "${check_round-}" ]; then
    listing=/run/quorate-listing.$check_round.$1
  else
    listing=$(mktemp -d /run/quorate-listing.XXXXXX) || fail_unknown "No folder can be created in /run."
    trap 'rm -rf "$listing"' EXIT
  fi
  [ -s "$listing/status" ] || fill_listing "$1" || fail_unknown "The cluster cannot be listed in $listing."
  read -r q_status <"$listing/status"
  [ "$q_status" = 0 ] || fail_unknown "$(head -n 1 "$listing/error")"
}

# FUNCTION
fill_listing() (
  kept_minutes=30 status=0
  umask 077
  mkdir -p "$listing" && cd "$listing" && exec 9<. && flock 9 || exit
  [ ! -s status ] || exit 0
  find /run -maxdepth 1 -name 'quorate-listing.*' -mmin "+$kept_minutes" -exec rm -rf {} + 2>/dev/null || true
  ("$1") 2>error || status=$?
  echo "$status" >status
)

# Writes "NAME ADDRESS…" for each into the file planes.
list_planes() { observe node_addresses -l node-role.kubernetes.io/control-plane >planes; }

# KINDS. Prints, for the nodes and disruption budgets among them:
#   node NAME KUBELET READY CORDONED CPU MEMORY PODS ,LABEL,… ,KEY:VALUE:EFFECT,…
#   budget NAMESPACE NAME ALLOWED HEALTHY DESIRED EXPECTED POLICY SELECTOR
node_and_budget_lines() {
  observe_list kube get "$1" -A -o go-template='{{range .items}}{{if eq .kind "Node"}}node {{.metadata.name}} {{
    or .status.nodeInfo.kubeletVersion "-" | urlquery}} -{{
    range .status.conditions}}{{if eq .type "Ready"}}{{urlquery .status}}{{end}}{{end}} {{
    or .spec.unschedulable false}} {{or .status.allocatable.cpu 0}} {{or .status.allocatable.memory 0}} {{
    or .status.allocatable.pods 0}} ,{{range $key, $value := .metadata.labels}}{{$key}}={{$value}},{{end}} ,{{
    range .spec.taints}}{{.key}}:{{or .value ""}}:{{.effect}},{{end}}{{"\n"}}{{
    else if ne (printf "%T" .spec.selector) "<nil>"}}budget {{.metadata.namespace}} {{.metadata.name}} {{
    .status.disruptionsAllowed}} {{.status.currentHealthy}} {{.status.desiredHealthy}} {{.status.expectedPods}} {{
    or .spec.unhealthyPodEvictionPolicy "-"}} -{{
    range $key, $value := .spec.selector.matchLabels}};{{$key}}:In:,{{$value}},{{end}}{{
    range .spec.selector.matchExpressions}};{{.key}}:{{.operator}}:,{{range .values}}{{urlquery .}},{{end}}{{end}}{{
    "\n"}}{{end}}{{end}}'
}

# OPTION… Prints these fields for each pod on a node, where each alternative of the affinity follows a bar:
#   pod NAMESPACE NAME NODE -CONTROLLER PHASE -READY DELETION -EMPTY-DIR ,PART:CPU:MEMORY,… ,LABEL,…
#   ,KEY:OPERATOR:VALUE:EFFECT,… NODE-SELECTOR AFFINITY
pod_lines() {
  observe_list kube get pods -A "$@" -o go-template='{{define "needs"}}:{{or .resources.requests.cpu 0}}:{{
    or .resources.requests.memory 0}},{{end}}{{
    define "term"}}:{{.operator}}:,{{range .values}}{{urlquery .}},{{end}}{{end}}{{
    range .items}}{{if .spec.nodeName}}pod {{.metadata.namespace}} {{.metadata.name}} {{.spec.nodeName}} -{{
    range .metadata.ownerReferences}}{{if .controller}}{{urlquery .kind}}{{end}}{{end}} {{
    or .status.phase "-" | urlquery}} -{{
    range .status.conditions}}{{if eq .type "Ready"}}{{urlquery .status}}{{end}}{{end}} {{
    or .metadata.deletionTimestamp "-"}} -{{
    range .spec.volumes}}{{if ne (printf "%T" .emptyDir) "<nil>"}}x{{end}}{{end}} ,{{
    range .spec.initContainers}}{{if .restartPolicy}}sidecar{{else}}init{{end}}{{template "needs" .}}{{end}}{{
    range .spec.containers}}main{{template "needs" .}}{{end}}pod{{template "needs" .spec}}{{
    with .spec.overhead}}overhead:{{or .cpu 0}}:{{or .memory 0}},{{end}} ,{{
    range $key, $value := .metadata.labels}}{{$key}}={{$value}},{{end}} ,{{
    range .spec.tolerations}}{{or .key ""}}:{{or .operator ""}}:{{or .value ""}}:{{or .effect ""}},{{end}} -{{
    range $key, $value := .spec.nodeSelector}};{{$key}}:In:,{{$value}},{{end}} -{{
    range .spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms}}|{{
    range .matchExpressions}};{{.key}}{{template "term" .}}{{end}}{{
    range .matchFields}};@name{{template "term" .}}{{end}}{{end}}{{"\n"}}{{end}}{{end}}listed'
}

# Writes the files nodes and budgets, and pods.NODE with the pods that a drain of this node would evict. A node's line
# then has what is free on it, and a pod's ends with the cpu and memory that it requests.
list_workloads() {
  set --
  [ -n "${check_round-}${batch_nodes-}" ] || set -- --field-selector "spec.nodeName=$node_name"
  node_and_budget_lines nodes,poddisruptionbudgets >lines && pod_lines "$@" >>lines || return
  awk '
    function amount(text,  unit) {
      if (!match(text, /[numkKMGTPE]i?$/)) return text + 0
      unit = substr(text, RSTART); text = substr(text, 1, RSTART - 1)
      if (unit ~ /i/) return text * 1024 ^ index("KMGTPE", substr(unit, 1, 1))
      return text * 1000 ^ (index("num.kMGTPE", unit) - 4)
    }
    function requested(at, scale,  count, n, parts, part, value, sum, peak, whole, overhead) {
      count = split($10, parts, ",")
      for (n = 2; n < count; n++) {
        split(parts[n], part, ":")
        value = int(amount(part[at]) * scale + 0.5)
        if (part[1] == "pod") whole = value
        else if (part[1] == "overhead") overhead = value
        else if (part[1] != "init") sum += value
        else if (sum + value > peak) peak = sum + value
      }
      if (peak > sum) sum = peak
      return (whole ? whole : sum) + overhead
    }
    BEGIN { CONVFMT = OFMT = "%.0f"; printf "" >"budgets" }
    $1 == "node" { nodes[++count] = $0 }
    $1 == "budget" { print >"budgets" }
    $1 == "listed" { listed = 1 }
    $1 == "pod" {
      cpu = requested(2, 1000); memory = requested(3, 1)
      if ($6 != "Succeeded" && $6 != "Failed") { cpus[$4] += cpu; bytes[$4] += memory; places[$4]++ }
      if ($5 != "-DaemonSet" && $5 != "-Node") pods[$4] = pods[$4] $0 " " cpu " " memory "\n"
    }
    END {
      for (n = 1; n <= count; n++) {
        $0 = nodes[n]
        $6 = amount($6) * 1000 - cpus[$2]; $7 = amount($7) - bytes[$2]; $8 = amount($8) - places[$2]
        print >"nodes"
        printf "%s", pods[$2] >("pods." $2)
        close("pods." $2)
      }
      exit !listed || !count
    }' lines || fail_unknown "kubectl did not list the nodes and their pods."
  rm lines
}
