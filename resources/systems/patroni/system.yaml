# SPDX-License-Identifier: GPL-3.0-or-later
# PostgreSQL under Patroni 3 or 4. The service, package and version are those of Patroni.
format: 2
id: patroni
title: PostgreSQL with Patroni
ssh: {sudo: true}
service: patroni
package: {kind: [deb, rpm, pip]}

settings:
  - {id: endpoint, title: URL of Patroni's REST API on each node, default: "http://127.0.0.1:8008"}
  - {id: ca-file, title: Path of the REST API's CA certificate on the nodes (for TLS), default: ""}
  - {id: cert-file, title: Path of a client certificate for the REST API on the nodes (for TLS), default: ""}
  - {id: key-file, title: Path of that certificate's key on the nodes (for TLS), default: ""}
  - {id: insecure, title: Skip the verification of the REST API's certificate (true or false), default: "false"}
  - {id: config-file, title: Path of Patroni's configuration on the nodes, default: /etc/patroni/config.yml}
  - {id: member-name, title: The node's name in Patroni, default: ""}
  - {id: max-lag, title: Largest lag of a replica that counts as in sync, default: 1MB}
  - {id: dcs, title: Where Patroni keeps its state (only etcd is monitored), default: etcd}
  - {id: etcd-endpoint, title: Client URL of the local etcd member or URLs of remote ones, default: "http://127.0.0.1:2379"}
  - {id: etcd-ca-file, title: Path of etcd's CA certificate on the nodes (for TLS), default: ""}
  - {id: etcd-cert-file, title: Path of a client certificate for etcd on the nodes (for TLS), default: ""}
  - {id: etcd-key-file, title: Path of that certificate's key on the nodes (for TLS), default: ""}

kinds:
  database: {title: Database without etcd}
  delayed: {title: Delayed replica}
  delayed-database: {title: Delayed replica without etcd}
  witness: {title: Witness (etcd only), service: etcd, upgrade: false}

# A stopped service does not change the kind of its host.
discover:
  answers:
    host: {run: patroni_find, as: pairs}
  jq: |
    def each($name): .host.text | split("\n")[] | select(startswith($name + "="))[($name | length) + 1:];
    (.host.pairs // {} | with_entries(select(.value != ""))) as $h
    | def only($prefix; ids): [ids | {(.): $h[$prefix + .]}] | add;
    ($h.program == null and $h["etcd-program"] != null and ($settings.kind == "witness"
      or (($h.stopped // $h.elsewhere) == null and ($previous.kind // "witness") == "witness"))) as $witness
    | ($h.dcs == "etcd" and ($h["etcd-program"] // $h["etcd-unrelated"]) == null and ($settings.kind | test("database") | not)
       and ($h["etcd-stopped"] != null or ($previous.kind | IN("member", "delayed")))) as $etcdStopped
    | ($etcdStopped or ($h["etcd-program"] != null and $h["etcd-kind"] != "learner")) as $votes
    | [select($witness | not) | each("missing") | capture("(?<id>[^=]*)=(?<path>.*)") | "\(.path) does not exist. Correct the setting \(.id)."] as $missing
    | (if $h.foreign then "\($settings.config_file) is not this cluster's configuration. Correct the setting config-file."
       elif $h.program and $h.patronictl == null then "patronictl is neither beside \($h.program) nor on the PATH. Install it."
       else null end) as $noSwitchover
    | {found: ($h.program != null or $witness or ($h.stopped != null and $previous == {})),
       settings: (only(if $witness then "etcd-" else "" end; "unit", "program", "installed-by", "packages")
         + only(""; "endpoint", "ca-file", "cert-file", "key-file", "insecure", "config-file", "member-name", "dcs")
         + (only(""; "etcd-" + ("endpoint", "ca-file", "cert-file", "key-file"))
            | if $etcdStopped or ($h["etcd-silent"] and $previous["etcd-endpoint"]) then with_entries(.value = $previous[.key]) else . end)
         + (if $witness then {kind: "witness"} elif $h.delayed then {kind: (if $votes then "delayed" else "delayed-database" end)}
            else {kind: (if $votes or $h["etcd-stopped"] then "member" else "database" end), unit: ($h.unit // $h.stopped)} end)),
       certificates: ([each("certificate"), "server|\($h.endpoint)" | select(test("/ca-(certificates|bundle).crt$") | not)
         | capture("^(?<use>[^|]+)\\|((?<file>/.*)|(?<endpoint>(https|postgresql):.*))") | with_entries(select(.value))] | unique),
       problems: [each("problem"), $missing[], (select($h.elsewhere) | "Patroni runs, but not in the service \($settings.unit). Correct the setting unit.")],
       refuses: ({switchover: $noSwitchover, install: $h["cannot-install"], restart: $h["cannot-restart"]} | with_entries(select(.value)))}

# Each node is asked about itself, because /cluster lists a dead member as healthy until its key expires.
poll:
  answers:
    patroni:
      run: |
        [ "$kind" = witness ] || patroni_api -w '\n%{http_code}\n' --url "$endpoint/leader" --url "$endpoint/replica?lag=$max_lag"
    cluster: {run: '[ "$kind" = witness ] || patroni_api -f --url "$endpoint/cluster"'}
    # Patroni 3.0.2 does not say whether a replica streams, so the WAL receiver is looked for.
    host:
      run: |
        printf '%s\n' "Now=$(date +%s)" "Nodes=$nodes"
        if grep -qsa '^postgres: \(.*: \)\{0,1\}wal \{0,1\}receiver' /proc/[0-9]*/cmdline; then echo Receiver=yes; fi
      as: pairs
    etcd:
      run: |
        case $kind in *database) exit ;; esac
        patroni_etcd "$etcd_endpoint" etcd_health || { status=$?; patroni_etcd '' etcd_pid >/dev/null || echo stopped; exit "$status"; }
    # The other etcd members are asked directly, because their hosts need not be connected.
    voters:
      run: |
        [ "$dcs" = etcd ] && list=$(patroni_voters "$etcd_endpoint") || exit
        printf '%s\n' "$list"
        printf '%s\n' "$list" | awk -F = -v kind="$kind" '{ split($1, key, ".") } $1 == "header.member_id" && kind !~ /database/ { own = $2 "" }
          key[3] == "ID" && $2 == own { asked[key[2]] = 1 }
          key[3] == "clientURLs" && $2 ~ /^https?:/ && $2 !~ /\/\/(127\.|0\.|localhost|\[::1?\])/ && !asked[key[2]]++ { print key[2], $2 }' | {
          while read -r number url; do
            printf '%s\n' "members.$number.health=$(patroni_etcd "$url" etcd_health --connect-timeout 1 | tr -d '\n')" &
          done
          wait
        }
      as: pairs
  jq: |
    def bytes: capture("^(?<n>[0-9.]+) *((?<unit>[kMGT]?)B)?$") | (.n | tonumber) * pow(1024; {k: 1, M: 2, G: 3, T: 4}[.unit // ""] // 0);
    def why: .error | split("\n")[0] // "no valid response" | rtrimstr(".");
    (.patroni.text | split("\n")) as [$body, $leaderStatus, $_, $replicaStatus]
    | ($body // "" | (fromjson? | objects) // {}) as $status
    | [.cluster.json.members?[]? | objects] as $members
    | .host.pairs as $host | (.voters.pairs // {}) as $list | ([$host.Nodes // "" | scan("\\S+")] | length) as $listed
    | ($status.state == "running" and ($status.role | IN("master", "primary", "standby_leader"))) as $leads
    | (($settings.kind | test("delayed")) and ($leads | not)) as $delayed
    | ($settings.kind | test("database") | not) as $hasEtcd
    | (if $status.replication_state then $status.replication_state == "streaming" else $host.Receiver != null end) as $streams
    | (first($members[] | select(.name == ($status.patroni.name // $settings.member_name)).lag | numbers) // null) as $lag
    | (($settings.max_lag | bytes) // null) as $lagMax
    | ((.etcd.json | objects | .health) // null) as $health
    | [$list | keys[] | scan("^(members\\.[0-9]+\\.)peerURLs\\.0$")[0] | select($list[. + "isLearner"] != "true")
       | {url: $list[. + "peerURLs.0"], own: ($hasEtcd and $list[. + "ID"] == ($list["header.member_id"] // "")), reply: $list[. + "health"]}
       | .healthy = ((if .own then $health else (.reply | fromjson? | objects | .health) // null end) == "true")] as $voters
    | (if $settings.kind == "witness" then null
       elif $status.state == null and .patroni.status == 28 then {reason: "Patroni does not respond: \(.patroni | why)"}
       elif $status.state == null then {unknown: "Patroni cannot be asked at \($settings.endpoint). Check the settings endpoint, ca-file, cert-file and key-file: \(.patroni | why)."}
       elif $status.state != "running" then {reason: "PostgreSQL is not running; its state is \"\($status.state)\"."}
       elif $members == [] and ($host.Now // 0 | tonumber) - ($status.dcs_last_seen // infinite) > 30 then {reason: "Patroni cannot reach \($settings.dcs)."}
       elif $leads then (if $leaderStatus == "200" then null else {reason: "PostgreSQL leads without the leader lock."} end)
       elif $delayed then null
       elif $streams | not then {reason: "The replica is not streaming from the primary."}
       elif $lagMax == null then {unknown: "The setting max-lag must be a size such as 16MB."}
       elif $status.tags.noloadbalance and $lag == null then {unknown: "Patroni does not report this replica's lag. Check the setting member-name."}
       elif (if $status.tags.noloadbalance then $lag > $lagMax else $replicaStatus != "200" end) then {reason: "The replica is more than \($settings.max_lag) behind."}
       else null end) as $database
    | (if $health == "true" or (($hasEtcd | not) and ($settings.dcs != "etcd" or (.voters.status | IN(0, 22)))) then null
       elif $health or .etcd.status == 28 or (.etcd.text | test("^stopped")) then {reason: "The etcd member on this host is down or has no quorum."}
       else {unknown: "etcd cannot be asked at \($settings.etcd_endpoint). Check the settings etcd-endpoint, etcd-ca-file, etcd-cert-file and etcd-key-file: \(if $hasEtcd then .etcd else .voters end | why)."}
       end) as $store
    | "Patroni has \($members | length) members, and not all of them are connected. Add the others." as $unlisted
    | ($hasEtcd and $listed < ([$members, $voters | length] | min)) as $incomplete
    | {ready: ($database == null and $store == null),
       version: $status.patroni.version,
       leader: $leads,
       kind: (if $leads | not then null elif $hasEtcd then "member" else "database" end),
       roles: [(select($database == null and $status.role == "replica" and ($delayed | not)) | "replica in sync"), (select($health == "true") | "etcd member")],
       cluster: ($status.database_system_identifier | strings // null),
       member: (if $hasEtcd then $list["header.member_id"] else null end),
       members: ([($members[] | select(.name != $settings.member_name).host | strings),
                  ($voters[] | select($hasEtcd and (.own | not) and ($voters | length) > ($members | length)).url | sub("^.*//\\[?"; "") | sub("\\]?:[0-9]+/?$"; ""))] | unique),
       warnings: [(select($status.pending_restart) | "PostgreSQL has changed settings that take effect at its next restart."),
                  (select($database == null and ($delayed or $status.role == "standby_leader") and ($streams | not)) | "PostgreSQL is not streaming, so it may lack recent changes."),
                  (select($leads and $listed < ($members | length) and ($incomplete | not)) | $unlisted),
                  (select($leads) | $voters[] | select(.reply and (.healthy | not)) | "The etcd member \(.url) does not report itself healthy to \($node)."),
                  (select($leads and $voters == []) | if $settings.dcs != "etcd" then "The quorum of \($settings.dcs) is not verified."
                   else "etcd does not list its members, so they are not verified: \(.voters | why)." end)],
       errors: [(select($status.pause) | "Patroni is in maintenance mode. End it with patronictl resume."),
                (select($leads and $incomplete) | $unlisted),
                (select($delayed and $database == null) | $status.tags | select(.nofailover or .noloadbalance or (.failover_priority // 1) <= 0 | not)
                 | "This delayed replica could be promoted. Give it the tag nofailover.")]}
      + (if $voters == [] then {} else {voters: ($voters | length), votersReady: ($voters | map(select(.healthy)) | length)} end)
      + (first($database, $store | select(.reason)) // $database // $store)

rules:
  - {exactly-one: primary, kinds: [member, database]}
  - {at-least: 1, role: replica in sync, kinds: [member, database], min-hosts: 3}
  - {majority: etcd member, kinds: [member, delayed, witness]}

actions:
  same-version-on-disk:
    title: Check that a restart will not change the version
    check: |
      if [ "$kind" = witness ]; then
        running=$(patroni_etcd "$etcd_endpoint" etcd_http /version | json_flatten | value_of etcdserver)
      else
        running=$(patroni_api --url "$endpoint/patroni" | json_flatten | value_of patroni.version)
      fi
      [ "$installed_by" != container ] || exit 0
      installed=$(run_trusted "$program" --version | awk 'NR == 1 { print $NF }')
      [ -n "$installed" ] || die "$program does not report its version. Check the setting program."
      [ "$running" = "$installed" ] || die "A restart would change ${program##*/} from $running to $installed. Use ${program##*/}-upgrade."
    check-timeout: 10 s

  # The candidate must stream from this primary and confirm itself that it is in sync. patronictl exits with 0 when it is refused.
  # A delayed replica reconnects only when it has replayed what it has, so those that are no candidates get 30 s to follow.
  switchover:
    title: Switch over to a replica that is in sync
    run: |
      status=$(patroni_api -o /dev/null -w '%{http_code}' --url "$endpoint/leader")
      [ "$status" = 200 ] || { echo "This node is no longer the primary."; exit 0; }
      all=$(patroni_members) streaming=$(patroni_followers "$endpoint")
      candidate=$(printf '%s\n' "$all" | grep '^[12] ' | while read -r _ _ url name; do
        if printf '%s\n' "$streaming" | grep -qxFe "$name" && patroni_in_sync "$url"; then printf %s "$name"; break; fi
      done)
      [ -n "$candidate" ] || die "No replica is in sync and allowed to take over. The primary was left alone."
      result=$(patroni_ctl switchover --leader "$(printf '%s\n' "$all" | grep '^0 ' | cut -d ' ' -f 4-)" --candidate "$candidate" --force 2>&1) || true
      printf '%s\n' "$result"
      echo "$result" | grep -q 'Successfully switched over'
      deadline=$(($(date +%s) + 30))
      until patroni_settled 3 2>/dev/null || [ "$(date +%s)" -ge "$deadline" ]; do sleep 1; done
    check: patroni_settled 2
    check-timeout: 3 min
    hands-over: true
    takes-node-away: false

  install: {title: Install the packages and restart Patroni, check: patroni_check, check-timeout: 3 min}
  restart: {title: Restart Patroni and PostgreSQL, check: patroni_check, check-timeout: 3 min}

  # This includes PostgreSQL's minor releases, but holds back Patroni and etcd.
  patch-os:
    run: patch_os $packages $(pid=$(patroni_etcd '' etcd_pid) && program_origin "$(process_program "$pid")" | cut -d ' ' -f 2)

procedures:
  all:
    source: {document: Patroni documentation, section: "Patroni REST API, Switchover and failover endpoints"}
    versions: [{from: ">=3.0.0 <5.0.0", to: ">=3.0.0 <5.0.0"}]
    users:
      impact: >-
        Clients of a replica are disconnected while it restarts. The switchover disconnects the clients of the primary, and
        writes fail for a few seconds. In strict synchronous mode, writes also wait while the last synchronous standby is offline.
    checks: [{id: odd-voters, title: The number of etcd members is odd, cure: Add or remove a member afterwards.}]
    use: {hand-over: switchover}
  upgrade:
    title: Upgrade Patroni
    versions:
      - from: ">=3.0.0 <3.1.0"
        to: ">=4.0.0 <5.0.0"
        notice: >-
          Patroni calls the upgrade to version 4 reliable only from 3.1.0 or later. If the primary fails while the versions are
          mixed, the failover may not work as expected. To avoid that, upgrade to the latest 3.x release first.
      - {from: ">=3.0.0 <4.0.0", to: ">=3.0.0 <4.0.0"}
      - {from: ">=3.1.0 <5.0.0", to: ">=4.0.0 <5.0.0"}
    undo: >-
      PostgreSQL's version and data do not change. To go back, install the old packages on the replicas, switch over, and
      install them on the former primary.
  restart:
    title: Restart Patroni and PostgreSQL, one node at a time
    kinds: [member, database, delayed, delayed-database]
    use: {prepare: same-version-on-disk}
  patch-os: {title: Patch the operating system of the Patroni hosts and reboot, use: {prepare: same-version-on-disk}}
