# SPDX-License-Identifier: GPL-3.0-or-later
# Judging the drain of $node_name from the files in $listing, with all nodes of $batch_nodes out.
# shellcheck shell=sh disable=SC2154,SC2015,SC2016,SC2030,SC2031,SC2034,SC2086 # as in functions.sh

# Sets $selects to an awk function. It tells whether the labels meet every term of a selector.
define_selects() {
  selects='
    function selects(selector, labels,  count, n, terms, term, at, value, has) {
      count = split(selector, terms, ";")
      for (n = 2; n <= count; n++) {
        split(terms[n], term, ":")
        at = index(labels, "," term[1] "=")
        value = substr(labels, at + length(term[1]) + 2)
        value = substr(value, 1, index(value, ",") - 1)
        if (term[2] == "Gt") has = value ~ /^-?[0-9]+$/ && value + 0 > substr(term[3], 2) + 0
        else if (term[2] == "Lt") has = value ~ /^-?[0-9]+$/ && value + 0 < substr(term[3], 2) + 0
        else has = term[2] ~ /Exist/ || index(term[3], "," value ",")
        if ((at && has) == (term[2] ~ /Not/)) return 0
      }
      return 1
    }'
}

# PODS-FILE… Prints the lines of the nodes in $out and of these pods. A pod that no other node takes gets a further
# field with the reason. The largest pods are placed first. Room is left to the scheduler when one node goes alone,
# because it may preempt other pods or get a new node.
place_pods() {
  awk -v out=" $out " -v files=$# "$selects"'
    function tolerates(tolerations, taints,  i, j, given, all, one, taint, found) {
      for (i = split(taints, all, ",") - 1; i > 1; i--) {
        split(all[i], taint, ":")
        found = taint[3] == "PreferNoSchedule"
        for (j = split(tolerations, given, ",") - 1; j > 1 && !found; j--) {
          split(given[j], one, ":")
          found = (one[1] == "" || one[1] "" == taint[1]) && (one[4] == "" || one[4] == taint[3]) &&
            (one[2] == "Exists" || one[3] "" == taint[2])
        }
        if (!found) return 0
      }
      return 1
    }
    function suits(at,  n, terms) {
      if (!selects($13, labels[at]) || !tolerates($12, tainted[at])) return 0
      for (n = split($14, terms, "|"); n > 1; n--) if (terms[n] != "" && selects(terms[n], labels[at])) return 1
      return $14 == "-"
    }
    function place(  at, why) {
      why = "unsuited"
      for (at = 1; at <= nodes; at++) {
        if (files > 1 && (($15 && $15 > cpu[at]) || ($16 && $16 > memory[at]) || places[at] < 1)) {
          if (why != "full" && suits(at)) why = "full"
        } else if (suits(at)) {
          cpu[at] -= $15; memory[at] -= $16; places[at]--
          return ""
        }
      }
      return why
    }
    $1 == "node" && index(out, " " $2 " ") { print; next }
    $1 == "node" && $4 == "-True" && $5 == "false" {
      cpu[++nodes] = $6; memory[nodes] = $7; places[nodes] = $8; labels[nodes] = $9 "@name=" $2 ","
      tainted[nodes] = $10; all_cpu += $6 > 0 ? $6 : 0; all_memory += $7 > 0 ? $7 : 0
    }
    $1 == "pod" && ($5 == "-" || $8 != "-" || $6 == "Succeeded" || $6 == "Failed") { print; next }
    $1 == "pod" {
      size = $15 / (all_cpu + 1) + $16 / (all_memory + 1) + ($13 $14 != "--") * 1e6
      for (n = ++count; n > 1 && sizes[n - 1] < size; n--) { sizes[n] = sizes[n - 1]; pods[n] = pods[n - 1] }
      sizes[n] = size; pods[n] = $0
    }
    END { for (n = 1; n <= count; n++) { $0 = pods[n]; print $0, place() } }' "$listing/nodes" "$@"
}

# Reads those lines, and prints "FINDING WHAT" for each pod or budget that is in the way. Evictions wait for a budget,
# so one that allows none at the moment is fine if a node of the batch is already being drained.
drain_findings() {
  awk -v own="$node_name" -v lifted="${lifted_budgets-}" -v unmanaged="$unmanaged_too" -v data="$local_data_too" \
    "$selects"'
    function is_lifted(name,  n, patterns) {
      for (n = split(lifted, patterns, " "); n; n--) {
        gsub(/[.]/, "[.]", patterns[n]); gsub(/[?]/, ".", patterns[n]); gsub(/[*]/, ".*", patterns[n])
        if (name ~ "^" patterns[n] "$") return 1
      }
    }
    $1 == "node" { nodes++; has_begun = has_begun || ($5 == "true" && $2 != own) }
    $1 == "pod" {
      name = $2 "/" $3
      if ($4 == own) print "present", name
      if ($4 == own && $8 != "-") print "terminating", name, $8
      if ($6 == "Succeeded" || $6 == "Failed") next
      if ($4 == own && $5 == "-" && unmanaged != "true") print "unmanaged", name
      if ($4 == own && $9 != "-" && data != "true") print "data", name
      if ($8 != "-") next
      names[++count] = name; stranded[count] = $17
      if ($6 == "Pending") next
      in_space[$2] = in_space[$2] " " count
      labels[count] = $11; is_own[count] = $4 == own; ready[count] = $7 == "-True"
    }
    $1 == "budget" && ($2 in in_space) {
      name = $2 "/" $3; guarded = own_guarded = homeless = 0
      for (n = split(in_space[$2], ids, " "); n; n--) {
        if (!selects($9, labels[id = ids[n]])) continue
        if (is_lifted(name)) stranded[id] = ""
        else if (budgets[id]++ == 1 && is_own[id]) print "twice", names[id]
        if (!ready[id] && ($8 == "AlwaysAllow" || ($5 >= $6 && $6 > 0))) continue
        guarded++; own_guarded += is_own[id]; homeless += stranded[id] != ""
      }
      if (!own_guarded || guarded <= $4) next
      if (is_lifted(name)) print "lifted", name
      else if (!$4 && !(has_begun && $7 > $6)) print "budget", name, "allows no disruption"
      else if (homeless && homeless >= $4) print "budget", name, "needs its pods to move, but no other node takes them"
      else print "tight", name
    }
    END { for (id = 1; id <= count && nodes > 1; id++) if (stranded[id] != "") print stranded[id], names[id] }
  ' - "$listing/budgets"
}

# Sets $findings for the nodes in $batch_nodes, or else for this one.
find_drain_obstacles() {
  out=${batch_nodes:-$node_name}
  set --
  for q_node in $out; do
    [ -e "$listing/pods.$q_node" ] || fail_unknown "Kubernetes does not list the node $q_node."
    set -- "$@" "$listing/pods.$q_node"
  done
  define_selects
  placed=$(place_pods "$@") && findings=$(
    drain_findings <<LINES
$placed
LINES
  ) || fail_unknown "The listing of the cluster cannot be read."
}

# FINDING SENTENCE. Prints the sentence with the findings of that kind in place of %s, if there are any.
say_findings() {
  case $findings in "$1 "* | *"
$1 "*) ;; *) return 0 ;; esac
  printf '%s\n' "$findings" | sentence=$2 awk -v kind="$1" -v named_max=8 '
    $1 == kind && ++count <= named_max { list = list ", " substr($0, length(kind) + 2) }
    END {
      if (count > named_max) list = list " and " (count - named_max) " more"
      printf ENVIRON["sentence"] " ", substr(list, 3)
    }'
}

# The time of a deletion already includes the pod's grace period.
mark_stuck_pods() {
  overdue_seconds=300
  case $findings in *'terminating '*) ;; *) return 0 ;; esac
  findings=$(printf '%s\n' "$findings" | awk -v limit="$(date -ud "@$(($(date +%s) - overdue_seconds))" +%FT%TZ)" \
    '$1 == "terminating" && $3 < limit { $0 = "stuck " $2 } 1')
}

say_pod_obstacles() {
  say_findings unmanaged 'Nothing would recreate these pods: %s. To delete them, set unmanaged-too to true.'
  say_findings data 'These pods would lose their emptyDir data: %s. To accept that, set local-data-too to true.'
  say_findings stuck 'The drain would wait for these pods, which are stuck terminating: %s. Check their finalizers.'
}

say_budget_obstacles() {
  say_findings budget 'A disruption budget blocks the drain: %s.'
  say_findings twice 'Kubernetes does not evict these pods, because each has several budgets: %s.'
}

say_batch_obstacles() {
  say_findings unsuited "Without $out, no ready node suits the selectors and tolerations of these pods: %s."
  say_findings full "Without $out, no suitable node has room for these pods: %s."
}

# Only the API server knows whether a webhook refuses an eviction. It would also make the dry run wait for a budget.
try_evictions() (
  patience_seconds=15
  case $findings in *'tight '* | *'lifted '*) exit 0 ;; esac
  said=$(evict_pods --dry-run=server --timeout "${patience_seconds}s" 2>&1) ||
    die "$(printf '%s\n' "$said" | grep -m 1 'will retry' || printf '%s\n' "$said" | tail -n 1)"
)

check_only_node() (
  kubelets=$(observe kube get nodes -o 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}') || exit
  [ "$(echo "$kubelets" | wc -w)" = 1 ] && changes_minor "$kubelets" || not_applicable
  die "This is the only node, so its pods are deleted while its kubelet is upgraded, whatever their budgets."
)

check_drain() (
  case ${batch_nodes-} in *' '*) ;; *) batch_nodes='' ;; esac
  use_listing list_workloads
  find_drain_obstacles
  mark_stuck_pods
  if { read -r _ _ kubelet _ && ! read -r _; } <"$listing/nodes"; then
    changes_minor "$kubelet" || not_applicable
    said=$(say_pod_obstacles)
    [ -z "$said" ] || die "${said% }"
    exit 0 # check_only_node says what becomes of them
  fi
  said=$(
    say_pod_obstacles
    say_budget_obstacles
    say_batch_obstacles
  )
  [ -z "$said" ] || die "${said% }"
  [ -n "${check_round-}" ] || try_evictions || exit
  said=$(say_findings lifted 'The drain will wait until their owners lift these budgets: %s.')
  [ -z "$said" ] || not_verified "${said% }"
)
