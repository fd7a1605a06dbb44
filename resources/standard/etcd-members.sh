# SPDX-License-Identifier: GPL-3.0-or-later
# Changing etcd's members. Each of these can be repeated. $cluster_facts and $newcomer_facts are what the
# first two print.
# Settings are variables, which some functions change for themselves.
# shellcheck shell=sh disable=SC2154,SC2015,SC2030,SC2031,SC2034

# Prints FLAG=VALUE lines for $options, with the names and lists that a configuration file spells differently
# turned into flags.
etcd_flags() {
  printf '%s\n' "$options" | awk '
    (at = index($0, "=")) && at < length($0) {
      name = substr($0, 1, at - 1); value = substr($0, at + 1)
      is_item = sub(/\.[0-9]+$/, "", name)
      sub(/^allowed-/, "client-cert-allowed-", name); sub(/^peer-allowed-/, "peer-cert-allowed-", name)
      if (is_item && name in given) value = given[name] "," value
      given[name] = value
    }
    END { for (name in given) print name "=" given[name] }' | sort
}

# Prints the members, and every option except those that name this member, form a cluster or recover one.
# A list of the options to copy would silently drop the next one that keeps somebody out.
etcd_describe_cluster() (
  etcd_read_process && etcd_read_members || die "etcd did not list its members."
  version=$(etcd_field version) || die "etcd did not report its version."
  printf '%s\n' "$member_lines" | sed 's/^/member /'
  printf '%s\n' "version=$version" "url=$(etcd_own_url)" "name=$(etcd_option name default)"
  printf '%s\n' "option initial-advertise-peer-urls=$(etcd_own_url)"
  etcd_flags | grep -vE '^(name|config-file|(initial|discovery|force-new-cluster)[-a-z]*)=' | sed 's/^/option /'
)

etcd_staying() {
  printf '%s\n' "$cluster_facts" | sed -n 's/^member //p' | awk -v ids=" $staying " 'index(ids, " " $1 " ")'
}
etcd_new_url() { printf '%s\n' "$newcomer_facts" | sed -n 's/.* will join with the peer URL \([^ ]*\)\.$/\1/p'; }
etcd_member_at() { awk -v url="$1" '$3 == url'; }

# Prints the member's options as FLAG=VALUE lines, with this host's name and address in place of the member's.
# A host that has a peer URL also keeps its own addresses, folders and certificates.
etcd_options_to_copy() (
  theirs=$(etcd_url_host "$(printf '%s\n' "$cluster_facts" | value_of url)")
  shared=$(printf '%s\n' "$cluster_facts" | sed -n 's/^option //p')
  if [ -n "$(etcd_option initial-advertise-peer-urls)" ]; then
    printf '%s\n' "$shared" | grep -vE '^([-a-z]*(-urls|cert-file|key-file)|(data|wal)-dir)=' || true
    exit
  fi
  ours=$(ip -o route get "$(etcd_addresses "$theirs" | tail -n 1)" 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')
  [ -z "$config_file" ] && [ -n "$ours" ] ||
    die "Set name, initial-advertise-peer-urls and the other URLs in the configuration of etcd."
  name=$(etcd_option name "$(uname -n)")
  echo "name=$name"
  printf '%s\n' "$shared" | old=$(printf '%s\n' "$cluster_facts" | value_of name) new=$name awk '
    /^[-a-z]*((cert|key)-file|-dir)=/ && ENVIRON["old"] != "" && (at = index($0, "/" ENVIRON["old"] ".")) {
      $0 = substr($0, 1, at) ENVIRON["new"] substr($0, at + 1 + length(ENVIRON["old"]))
    } 1' | sed "s|\([[/]\)$theirs\([]:]\)|\1$ours\2|g"
)

# Like etcd_read_disk. Sets $copied to the member's options, and $etcd_defaults to the variables for those that this
# host lacks. etcd ignores them if it has a configuration file, and a host that only rejoins stays as it is.
etcd_read_newcomer() {
  if [ -n "$unit" ] && [ "$(service_property LoadState)" = not-found ]; then
    [ "$(service_property LoadState etcd)" = not-found ] || unit=etcd
  fi
  etcd_defaults=''
  etcd_read_disk
  [ -z "$unsure" ] || die "$unsure Add the member with the tool that deployed etcd."
  copied=$(etcd_options_to_copy) || exit
  [ -z "$config_file" ] || return 0
  [ "${leaving-}" != "$node" ] || [ -z "$(etcd_option initial-advertise-peer-urls)" ] || return 0
  etcd_defaults=$(printf '%s\n' "$copied" | grep . | while IFS= read -r line; do
    etcd_lookup "${line%%=*}"
    [ -n "$value" ] || printf '%s\n' "ETCD_$(echo "${line%%=*}" | tr '[:lower:]-' '[:upper:]_')=${line#*=}"
  done)
  etcd_read_disk
}

# A package may have started an empty cluster of one, which can go.
etcd_serves_another_cluster() (
  systemctl -q is-active -- "$unit" && etcd_read_process || exit
  lines=$(etcd_peer "$(etcd_own_url)/members" 2>/dev/null | etcd_member_lines) || exit 0
  ! printf '%s\n' "$lines" | grep -qwF "$(etcd_staying | cut -d ' ' -f 1)" || exit 1
  [ "$(printf '%s\n' "$lines" | wc -l) $(etcd_hash "$(etcd_own_url)" | cut -d ' ' -f 1)" != '1 1' ]
)

# etcd creates its log under another name and then renames it, which a member that already has one never needs to do.
etcd_check_folders() {
  for folder in "$data_dir/member" "$wal_dir"; do
    ! mountpoint -q "$folder" ||
      die "$folder is a mount point, so it cannot be moved aside. Configure a folder inside it."
    [ "$folder" = "$data_dir/member/wal" ] || [ ! -e "${folder%/*}/" ] || has_access as_unit -w "${folder%/*}/" ||
      die "The service $unit cannot create $folder. Give it write access to the folder above."
  done
}

etcd_check_newcomer() (
  need_tools curl setpriv
  etcd_read_newcomer
  url=$(etcd_own_url) name=$(etcd_option name default) wanted=$(printf '%s\n' "$cluster_facts" | value_of version)
  found=$(as_unit "$binary" --version | sed -n 's/^etcd Version: //p')
  [ "${found%.*}" = "${wanted%.*}" ] || die "It has etcd ${found:-of an unknown version}, but the cluster runs $wanted."
  twin=$(etcd_staying | awk -v url="$url" -v name="$name" '$3 == url || $5 == name { print $5 " (" $3 ")"; exit }')
  [ -z "$twin" ] || die "Its configuration has the name or peer URL of the member $twin."
  learner=$(printf '%s\n' "$cluster_facts" |
    awk -v url="$url" -v leaves="$leaving_member" '$3 == "learner" && $4 != url && $2 != leaves "" { print $2; exit }')
  [ -z "$learner" ] ||
    die "etcd already has a learner. Promote it, or run: etcdctl member remove $(printf %x "$learner")"
  [ "$leaving" = "$node" ] || ! etcd_serves_another_cluster ||
    die "Its etcd serves another cluster. If that is no longer needed, stop the service $unit."
  ! have ip || ! etcd_is_local "$url" || etcd_listens_at "$url" ||
    die "It would join with the peer URL $url from initial-advertise-peer-urls," \
      "but listen-peer-urls does not include that."
  program=$(command -v -- "$binary")
  for check in etcd_check_folders etcd_check_flags etcd_check_certificates etcd_trial_start; do
    need_check "$check"
  done
  etcd_staying | while read -r _ _ peer _; do
    said=$(etcd_peer "$peer/version" 2>&1) ||
      die "It cannot reach the member at $peer: $(printf '%s\n' "$said" | head -n 1)"
  done || exit
  echo "$name will join with the peer URL $url."
  [ ! -e "$data_dir/member" ] || echo "Its data in $data_dir will be moved aside."
  [ -z "$etcd_defaults" ] ||
    echo "A drop-in will give the service $unit these options of the other members:" \
      "$(printf '%s\n' "$etcd_defaults" | paste -sd ' ')."
  lacking=$(printf '%s\n' "$copied" | grep -vxFe "$(etcd_flags)" | paste -sd ' ')
  [ -z "$lacking" ] || echo "It lacks these options of the other members, or has other values: $lacking."
)

# SECONDS PATH JSON ARGUMENT… etcd refuses a change for a few seconds after a member has connected, or while a
# learner is behind.
etcd_insist() (
  deadline=$(($(date +%s) + $1))
  shift
  until said=$(etcd_change "$@" 2>&1); do
    case $said in
      *unhealthy* | *'not enough started'* | *'in sync with leader'* | *'no leader'*) ;;
      *) die "$said" ;;
    esac
    [ "$(date +%s)" -lt "$deadline" ] || die "$said"
    sleep 1
  done
)

# Prints the ID of the member on $leaving, which need not respond: by its last ID, by its name or address, or because no
# other member is unaccounted for. Prints nothing if it has been removed.
etcd_leaving_id() (
  lines=$(etcd_members | etcd_member_lines) && etcd_read_process || die "etcd did not list its members."
  rest=$(printf '%s\n' "$lines" | awk -v ids=" $staying " '!index(ids, " " $1 " ")')
  [ -n "$rest" ] || exit 0
  addresses=$(etcd_addresses "$leaving" "$leaving_address")
  ranks=$(printf '%s\n' "$rest" | while read -r id role url _ name; do
    if [ "$id" = "$leaving_member" ]; then
      echo "1 $id"
    elif [ "$name" = "$leaving" ] || etcd_addresses "$(etcd_url_host "$url")" | grep -qxF "$addresses"; then
      echo "2 $id"
    elif [ "$url" = "$(etcd_new_url)" ] && [ "$leaving" = "$newcomer" ]; then
      echo "2 $id"
    elif [ "$role" = voter ] && ! etcd_peer "$url/version" >/dev/null 2>&1; then
      echo "3 $id"
    elif [ "$url" != "$(etcd_new_url)" ]; then
      echo "4 $id"
    fi
  done | sort)
  best=$(echo "$ranks" | grep "^${ranks%% *} ") || exit 0
  case $(echo "$best" | wc -l):${best%% *}:$(($(echo "$nodes" | wc -w) - $(etcd_staying | wc -l))) in
    1:[12]:* | 1:3:1) echo "${best#* }" ;;
    *)
      die "It is not clear which member ran on $leaving." \
        "Remove it with etcdctl, and the host with quoratectl cluster edit."
      ;;
  esac
)

etcd_remove_member() (
  refusal_seconds=60
  id=$(etcd_leaving_id) || exit
  [ -n "$id" ] || {
    echo "$leaving is no longer a member."
    exit
  }
  etcd_insist "$refusal_seconds" cluster/member/remove "{\"ID\": \"$id\"}" member remove "$(printf %x "$id")" || exit
  # An alarm outlasts its member.
  [ "$(etcd_alarms)" != "$id CORRUPT" ] || etcd_disarm
)

etcd_add_learner() (
  refusal_seconds=60 url=$(etcd_new_url)
  lines=$(etcd_members | etcd_member_lines) && etcd_read_process || die "etcd did not list its members."
  printf '%s\n' "$lines" | etcd_member_at "$url" | if read -r id role _ client _; then
    if [ -z "$client" ] || etcd_peer "$url/version" >/dev/null 2>&1; then exit 0; fi
    [ "$role" = learner ] || die "$url is already a voter, but does not respond. Start it."
    etcd_insist "$refusal_seconds" cluster/member/remove "{\"ID\": \"$id\"}" member remove "$(printf %x "$id")" &&
      etcd_add_learner
  else
    etcd_insist "$refusal_seconds" cluster/member/add "{\"peerURLs\": [\"$url\"], \"isLearner\": true}" \
      member add new --learner --peer-urls "$url"
  fi
)

etcd_listed_by_peer() { etcd_peer "$(printf '%s\n' "$cluster_facts" | value_of url)/members"; }
etcd_has_started() {
  etcd_listed_by_peer | etcd_member_lines | etcd_member_at "$(etcd_own_url)" | cut -d ' ' -f 4 | grep -q .
}

# etcd reads the initial cluster only while it has no data. So it runs once with the present members until it has copied
# the data, and the host's own configuration stays as it is.
etcd_first_start() (
  copy_seconds=3000
  cluster=$(etcd_listed_by_peer | json_flatten |
    awk -F = -v url="$(etcd_own_url)" -v name="$(etcd_option name default)" '
    $1 ~ /peerURLs/ { printf "%s%s=%s", gap, ($2 == url ? name : "peer-" int($1)), $2; gap = "," }')
  folder=$(mktemp -d /run/etcd-join.XXXXXX) first=''
  trap 'set +e; [ -z "$first" ] || end_process_tree "$first"; rm -rf "$folder"' EXIT
  environment=$(printf '%s\n' "$environment" |
    grep -v '^ETCD_\(INITIAL_CLUSTER\|INITIAL_ADVERTISE\|DISCOVERY\|CONFIG_FILE\)' || true)
  if [ -n "$config_file" ]; then
    if json_flatten <"$config_file" >/dev/null; then # the last duplicate counts
      tr '\n' ' ' <"$config_file" |
        sed "s|}[^}]*\$|, \"initial-cluster\": \"$cluster\", \"initial-cluster-state\": \"existing\"}|"
    else
      awk '/^[^ \t#]/ { skip = /^(initial-cluster|discovery|\.\.\.)/ } !skip' "$config_file"
      printf '%s\n' "initial-cluster: '$cluster'" 'initial-cluster-state: existing'
    fi >"$folder/etcd.yml"
    chown -R "$(as_unit id -u)" "$folder"
    arguments=--config-file=$folder/etcd.yml
  else
    arguments=$(printf '%s\n' ${arguments:+"$arguments"} \
      --discovery-srv= "--initial-advertise-peer-urls=$(etcd_own_url)" \
      "--initial-cluster=$cluster" --initial-cluster-state=existing)
  fi
  launch=$(etcd_launcher "$(command -v -- "$binary")")
  exec 8>"$QUORATE_DIR/etcd-join.log"
  (
    set -f
    IFS='
'
    # shellcheck disable=SC2086
    exec timeout "$copy_seconds" $launch
  ) >&8 2>&1 &
  first=$!
  until etcd_has_started; do
    sleep 0.5
    kill -0 "$first" 2>/dev/null || die "etcd did not join: $(etcd_complaint <"$QUORATE_DIR/etcd-join.log")"
  done
)

etcd_join() (
  etcd_read_newcomer
  if [ -n "$etcd_defaults" ]; then
    folder=/etc/systemd/system/$(service_property Id).d
    mkdir -p "$folder"
    # The options of an earlier attempt are no longer among those that are lacking.
    {
      echo '[Service]'
      printf '%s\n' "$etcd_defaults" | sed 's/["\\]/\\&/g; s/.*/Environment="&"/'
    } >>"$folder/10-member.conf"
  fi
  systemctl daemon-reload
  etcd_listed_by_peer >/dev/null
  if ! etcd_has_started; then
    systemctl stop -- "$unit"
    etcd_move_data_aside
    for folder in "$data_dir" "${wal_dir%/*}"; do
      [ -e "$folder" ] || install -d -m 700 -o "$(as_unit id -u)" -g "$(as_unit id -g)" "$folder"
    done
    etcd_first_start
    lock=$(etcd_restore_lock) # a restore may have gone on without this host
    [ ! -e "$lock" ] || {
      rm "$lock"
      systemctl daemon-reload
    }
    service_restart
  fi
  service_check
  systemctl -q enable -- "$(service_property Id)"
)

etcd_promote() (
  catch_up_seconds=3000
  line=$(etcd_members | etcd_member_lines | etcd_member_at "$(etcd_new_url)" | grep .) ||
    die "$newcomer is not a member."
  case $line in *' voter '*) exit 0 ;; esac
  etcd_insist "$catch_up_seconds" cluster/member/promote "{\"ID\": \"${line%% *}\"}" \
    member promote "$(printf %x "${line%% *}")"
)
