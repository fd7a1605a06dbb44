# SPDX-License-Identifier: GPL-3.0-or-later
# Thales CipherTrust Manager: the REST API of every node, and SSH as ksadmin.
# docs/systems/ciphertrust.md says which requests are confirmed and which are inferred.
format: 2
id: ciphertrust
title: CipherTrust Manager
tested: stand-ins
ssh:
  user: ksadmin
  optional: true # the REST API is enough for monitoring

settings:
  - {id: port, title: HTTPS port, default: "443"}
  - {id: backup-password, label: Backup password, title: "A password of your choice for the backup key (restoring a backup needs this password)", secret: true}

https:
  port: $port
  sign-in:
    requests:
      # Unless it has a lifetime, the refresh token of every sign-in would stay valid for ever.
      - method: POST
        url: /api/v1/auth/tokens
        body: '{"grant_type":"password","username":"$user","password":"$password","refresh_token_lifetime":5}'
    token: .json.jwt
    lifetime: .json.duration

console: https://$address:$port/
tls-endpoints: ["$address:$port"]

poll:
  answers:
    services: {request: {url: /api/v1/system/services/status}}
    info: {request: {url: /api/v1/system/info}}
    cluster: {request: {url: /api/v1/cluster}}
    members: {request: {url: "/api/v1/nodes?limit=256"}}
    errors: {request: {url: /api/v1/cluster/errors}}
    alarms:
      request:
        url: /api/v1/system/alarms?limit=100
        pages:
          items: .json.resources // []
          next: select(.count < .json.total) | "/api/v1/system/alarms?limit=100&skip=\(.count)"
    host:
      run: |
        echo "unit=$(systemctl is-active keysecure)"
        [ ! -e "$QUORATE_DIR/upgrade-unfinished" ] || echo upgrade=unfinished
        ! cmp -s "$QUORATE_DIR/upgraded-in-boot" /proc/sys/kernel/random/boot_id || echo reboot=needed
  # The build number is left out of the version, because the names of newer archives do not contain it.
  jq: |
    def body: (select(.ok) | .json | objects) // {};
    def problem: if .status then "HTTP status \(.status)" else .error end;
    (.services | body) as $services | (.info | body) as $info | (.cluster | body) as $cluster
    | ($cluster.status.description // "unknown" | ascii_downcase | gsub("^\\s+|\\s+$"; "")) as $state
    | ($state == "not clustered") as $alone
    | (.host | if .status then .text | test("reboot=needed") else null end) as $reboot
    | (if $services.status == null then "The REST API does not respond: \(.services | problem)"
       elif $services.status != "started" then "The status of the services is \"\($services.status)\"."
       elif $info.version == null then "The version cannot be read: \(.info | problem)"
       elif $cluster.status == null then "The cluster status cannot be read: \(.cluster | problem)"
       elif $alone or $state == "ready" then null
       else "The cluster status is \"\($state)\" (code \($cluster.status.code)). "
         + if $state | startswith("joining") then "Wait until the node has joined." else "Rejoin the node if this persists." end
       end) as $reason
    | [$services.services[]? | select(.status | IN("started", "disabled") | not) | .name] as $stopped
    | ([.members | body | .resources[]? | select(.isThisNode | not)
        | {(.nodeID): (.status.description // "" | test("^\\s*(ready|joining)"; "i"))}] | add // {}) as $peers
    | ([$node, $info.name, "localhost", "127.0.0.1", null, ""]
       + [.members | body | .resources[]? | .host, .nodeID, (.publicAddress | strings | sub("^https://"; ""))]) as $servers
    | (.members.ok or $alone) as $knows_servers
    | [.alarms | select(.ok) | .json[]? | select(.state != "off" and (.severity | IN("info", "notice") | not))
       | (.name | tostring) as $name
       # A member may have an address that is not listed, so the names of the appliance's own alarms count too.
       | ($knows_servers and (.source | IN($servers[]) | not)
          and ($name | test("^(HSM|Disk|NAE|KMIP|Cluster|Licen[sc]e)"; "i") | not)) as $of_client
       # A reboot renews this certificate, so its alarm must not forbid one.
       | ($name == "Cluster Node Certificate Expiration") as $needs_reboot
       | {id: (if $name == "Cluster Node Down" then "cluster-error"
               else "alarm:" + ($name | ascii_downcase | [scan("[a-z0-9]+")] | join("-")) end),
          critical: ((.severity | IN("critical", "alert", "emergency")) and (.state == "unknown" or $of_client or $needs_reboot | not)),
          text: ("The alarm \"\($name)\" is \(if .state == "unknown" then "in an unknown state" else "on" end) (\(.severity), from \(.source))."
            + if $needs_reboot then " On older releases, a reboot of that node renews the certificate." else "" end)}] as $alarms
    | {ready: ($reason == null), reason: $reason,
       serving: (if $reason then null else all($stopped[]; test("^(web|nae|kmip)") | not) end),
       servingReason: "Not started: \($stopped | join(", "))",
       peers: $peers,
       # A peer that is down explains the cluster's errors, and may be the node that a run is working on.
       problems: [($alarms[] | select(.critical)),
         first(.errors | select(.ok) | .json | .. | .errorMessage? | strings | {id: "cluster-error", text: "The cluster reports an error: \(.)"})
         | select(.id != "cluster-error" or ($peers | all)) | {id, text, effect: "degraded"}],
       version: (($info.version | strings | sub("\\+.*"; "") | sub("-"; "~")) // null),
       cluster: ([.members | body | .resources[]?.nodeID] | min),
       member: ($cluster.nodeID | select(. != "") // null),
       voters: (if $alone then 1 else ($cluster.nodeCount | tonumber? | select(. > 0)) // null end),
       facts: (if $cluster.status then {clustered: ($alone | not)} else {} end),
       services: ([select(.host.status) | {id: "keysecure", running: (.host.text | test("unit=active")), version: ($info.version // "")}]
         + [$services.services[]? | select(.status != "disabled") | {id: .name, running: (.status == "started")}]),
       warnings: ([select($reboot) | "The upgrade is not complete until the node has been rebooted."]
         + [.host | select(.status == null) | "Upgrades and reboots need SSH, which is unavailable: \(.error)"]
         + [select($reason == null) | {alarms} + if $alone then {} else {members, errors} end | to_entries[] | select(.value.ok | not)
            | "Not verified: the cluster's \(.key) cannot be read (\(.value | problem))."]
         + [$alarms[] | select(.critical | not) | .text]),
       rebootNeeded: $reboot}

# Every member accepts requests, so there is no leader, and one ready node serves the clients.
rules:
  - at-least: 1

package:
  file-name: '^(?:ks_(?:up|down)grade_|.*_CipherTrust_Manager_v)(?<version>[0-9]+\.[0-9]+\.[0-9]+(?:\+[0-9]+)?)(?:_Rev\w+)?\.tar\.gz\.gpg$'
  running-version: '^([0-9]+\.[0-9]+\.[0-9]+)'

licences:
  request:
    url: /api/v1/licensing/licenses/?limit=100
    pages:
      items: .json.resources // []
      next: select(.count < .json.total) | "/api/v1/licensing/licenses/?limit=100&skip=\(.count)"
  jq: |
    [.json[] | select(.state != "inactive")
     | {name: (.friendly_name // .feature), valid: (.state == "active"), note: (.type // null),
        count: ((.license_count | tonumber? | select(. >= 0)) // null),
        expires: (if .type == "trial" and (.trial_seconds_remaining // 0 | tonumber) > 0
                  then now + (.trial_seconds_remaining | tonumber) | strftime("%Y-%m-%d")
                  elif .expiration == "no expiration" then "never"
                  else (.expiration | strings | match("^\\d{4}-\\d\\d-\\d\\d").string) // null end)}]

# They belong to the whole system, whichever service is chosen.
properties:
  request:
    url: /api/v1/configs/properties?limit=100
    pages:
      items: .json.resources // []
      next: select(.count < .json.total) | "/api/v1/configs/properties?limit=100&skip=\(.count)"
  jq: '[.json[] | {key: .name, value: ((.value | values | tostring) // ""), description}]'

certificate:
  requests:
    - {method: PUT, url: /api/v1/configs/interfaces/web/certificate, body: '{"certificate":"$key$certificate","format":"PEM"}'}

procedures: {upgrade: ~} # the standard steps are not the vendor's

probe:
  title: Status requests
  request: {url: /api/v1/system/services/status, expect: '.json.status? == "started"'}

preflight:
  space:
    title: There is enough space for this version
    before: [install]
    run: need_upgrade_space
    cure: Delete old archives and backups from the node.
  rights:
    title: The SSH account may run the vendor's commands
    before: [install, reboot]
    run: |
      for action in $actions; do
        case $action in
          install) set -- /opt/keysecure/ks_upgrade.sh -f "$package" ;;
          reboot) set -- reboot ;;
          *) continue ;;
        esac
        [ -n "$(sudo -n -l "$@")" ] || die "$(id -un) may not run $1 with sudo."
      done
    cure: Connect as ksadmin.
  unattended-boot:
    title: The node boots without a passphrase
    before: [reboot]
    severity: info
    request:
      url: /api/v1/locker/diskenc/status
      expect: |
        if .status | IN(403, 404) then error("Not verified: this account or release cannot read the disk encryption's state.")
        elif .ok and .json != null | not then error("The state of the disk encryption cannot be read.")
        else .json.attendedBoot != true or error("The encrypted disk needs its passphrase at boot.") end
    cure: Open the node's console before the reboot, so that you can enter the passphrase.

recovery:
  - title: Check the network between the members
    text: The members must reach each other on TCP port 5432. A member that was cut off catches up by itself.
    when: [partition, cluster-error]
  - title: Rejoin a member
    text: Use this if a member does not catch up. It loses its own data, and gets that of a healthy member.
    when: [not-ready, partition, cluster-error]
    procedure: ciphertrust-rejoin
  - title: Remove an obsolete member
    text: Use this if a member will not return. Until then, the changes kept for it fill the disks of the others.
    when: [not-ready]
    procedure: ciphertrust-remove
  - title: Restore a backup
    text: Use this if no member has usable data. Keys created since the backup are lost.
    procedure: ciphertrust-restore

tasks:
  licence-add: {action: add-licence, inputs: [{id: file, title: File with the licence string}]}
  licence-remove: {action: remove-licence, warning: "The feature may stop working. To add the licence again, you need its licence string."}
  logs:
    inputs: []
    steps: ["In the web console, open Records for the audit records, or Admin Settings > Logs to download the logs of this node."]
    link: "https://{address}:{port}/"
  interface-certificate:
    title: Replace the NAE or KMIP certificate
    page: certificates
    warning: The interface restarts, possibly on every node. Its clients must trust the new certificate's CA.
    steps:
      - Put the key, the certificate and its intermediate certificates into one PEM file, in that order.
      - Under Admin Settings > Interfaces, open the certificate options of the interface, and upload the file.
    link: "https://{address}:{port}/"
    check-after: is-serving
    nodes: all
  metering: {elsewhere: "CipherTrust Manager reports no sessions. Its web console shows the licences in use under Admin Settings > Licensing."}
  requirements:
    inputs: [{id: target-version, title: "Version to install, such as 2.11.0", format: '2\.[0-9]+\.[0-9]+', example: 2.11.0}]
    action: meets-requirements
    nodes: all
  rollback: {procedure: ciphertrust-restore}
  restore: {procedure: ciphertrust-restore}
  member-add:
    warning: The new appliance loses all of its own keys and accounts.
    check-before: has-room
    steps:
      - Set up the new appliance with the cluster's version and NTP servers. It must reach every member on TCP port 5432, in both directions.
      - Point ksctl at a ready member, and run "ksctl cluster fulljoin --member MEMBER --newnodehost NEW --newnodeurl https://NEW --newnodeuser admin". MEMBER and NEW are the addresses at which the two nodes reach each other.
      - When it has synchronised, choose Cluster > Edit connection in Quorate and add {host}.
    link: "https://{address}:{port}/"
    proof: has-joined
  member-remove:
    inputs: [{id: host, title: Member, format: node}]
    takes-node-away: true
    steps:
      - Move the clients off {node}. Point ksctl at another member, and look up the ID of {node} with "ksctl cluster nodes list".
      - Run "ksctl cluster nodes delete --id ID". If {node} still runs, point ksctl at it and run "ksctl cluster delete". It keeps its keys until it is reset.
      - Verify this task. Then choose Cluster > Edit connection in Quorate and remove {node}.
    link: "https://{address}:{port}/"
    proof: has-left
  member-replace:
    inputs: [{id: host, title: Member, format: node}]
    takes-node-away: true
    warning: The new appliance loses all of its own keys and accounts.
    steps:
      - Move the clients off {node}. Point ksctl at another member, and look up the ID of {node} with "ksctl cluster nodes list".
      - Run "ksctl cluster nodes delete --id ID". If {node} still runs, point ksctl at it and run "ksctl cluster delete". It keeps its keys until it is reset.
      - Set up the new appliance with the cluster's version and NTP servers. It must reach every member on TCP port 5432, in both directions.
      - Point ksctl at a ready member, and run "ksctl cluster fulljoin --member MEMBER --newnodehost NEW --newnodeurl https://NEW --newnodeuser admin". MEMBER and NEW are the addresses at which the two nodes reach each other.
      - Install its licences. If its address or certificate is new, update it in Quorate with Cluster > Edit connection.
    link: "https://{address}:{port}/"
    check-after: members-ready
  member-rejoin: {procedure: ciphertrust-rejoin, parameter: member}
  remove-obsolete: {title: Remove an obsolete member, page: members, procedure: ciphertrust-remove}
  recreate: {title: Create the cluster, page: members, procedure: ciphertrust-recreate}

actions:
  take-backup:
    requests:
      - {method: POST, url: /api/v1/backups, body: '{"scope":"system","description":"Taken by Quorate"}', set: {id: .json.id}}
      - url: /api/v1/backups/$id
        until: |
          (.json.status? // "" | ascii_downcase) as $status
          | if $status | test("fail|error") then error("The backup failed. The node's audit records say why.")
            else $status | test("^(completed?|success(ful)?)$") end
        timeout: 1 h
        set: {key_id: .json.backupKey}
      - {url: /api/v1/backups/$id/download, save: backup.bak}
      - {method: POST, url: /api/v1/backupkeys/$key_id/download, body: '{"password":"$backup_password"}', save: backup.key}
    takes-node-away: false
    repeatable: true

  # A node can be ready while it lists a member that is down or no longer exists.
  members-ready:
    title: Every member is ready
    check:
      request:
        url: /api/v1/nodes?limit=256
        expect: |
          [.json.resources[]? | select(.status.description | ascii_downcase != "ready") | "\(.host) is \(.status.description)"]
            as $others
          | if $others != [] then error("\($others | join(", ")). Rejoin such a member, or remove it if it is obsolete.")
            else .ok and (.json.resources | length) == ($nodes | split(" ") | length) end
    check-timeout: 5 min

  enough-space: {check: need_upgrade_space, check-timeout: 2 s} # for copies of the procedures that name it

  needs-no-force:
    check:
      request:
        url: /api/v1/system/info
        expect: |
          .ok and .json.version != null and ("\(.json.version) \($target_version)" | test("^2\\.11\\.([3-9]|\\d\\d).* 2\\.14\\.") | not
            or error("This path needs ks_upgrade.sh -o. Cancel the run, and plan it again with the parameter force."))
    check-timeout: 2 s

  # The script's exit status is not documented, so its last lines must report the success too. It writes a log to the
  # working directory.
  install:
    run: |
      cd "$HOME"
      said=$QUORATE_DIR/ks_upgrade.out
      set -- -f "$package"
      [ "${force:-}" != true ] || set -- "$@" -o
      touch "$QUORATE_DIR/upgrade-unfinished" && sync
      { sudo -n /opt/keysecure/ks_upgrade.sh "$@" 2>&1 || echo "ks_upgrade.sh failed with exit status $?."; } | tee "$said"
      if grep -q '^ks_upgrade.sh failed' "$said"; then exit 1; fi
      rm "$QUORATE_DIR/upgrade-unfinished"
      grep -F "$target_version" "$said" | grep -qi succeeded ||
        die "ks_upgrade.sh did not report that the upgrade to $target_version succeeded."
      cat /proc/sys/kernel/random/boot_id >"$QUORATE_DIR/upgraded-in-boot"
    installs: true

  # A script that fails half-way can leave the new version running.
  is-upgraded:
    check:
      request:
        poll: true
        expect: |
          (.answers.host.ok or error("The result of ks_upgrade.sh cannot be read: \(.answers.host.error)"))
          and ((.result.version == $target_version and (.answers.host.text | contains("upgrade=unfinished") | not))
            or error("The upgrade of \($node) failed, so its data was not copied to the other nodes. Run the procedure ciphertrust-recreate, and keep the data of another node. If you finished the upgrade yourself, delete ~/.local/state/quorate/upgrade-unfinished there and retry."))
    check-timeout: 5 s

  # Without -o, the script refuses a member of a cluster.
  downgrade:
    run: |
      cd "$HOME"
      sudo -n /opt/keysecure/ks_downgrade.sh -f "$package"
    installs: true

  reboot:
    run: |
      ! pgrep -f '/opt/keysecure/ks_(up|down)grade\.sh' >/dev/null ||
        die "An upgrade is running. A reboot before it ends can keep the services from starting."
      sudo -n reboot
    restarts: host

  # The API reports no start time, so the restart shows only in the status.
  restart:
    requests:
      - {method: POST, url: /api/v1/system/services/restart, body: '{"delay":5}'}
      - {url: /api/v1/system/services/status, until: '(.json.status? // "") != "started"', timeout: 2 min}
      - {url: /api/v1/system/services/status, until: '.json.status? == "started"'}

  # ---- Licences, properties, and checks for the tasks

  # The response has no body, so the list has to show the new licence.
  add-licence:
    requests:
      - url: /api/v1/licensing/licenses/?limit=100
        pages:
          items: .json.resources // []
          next: select(.count < .json.total) | "/api/v1/licensing/licenses/?limit=100&skip=\(.count)"
        set:
          before: .json | map(.id)
          licence: $file_text | sub("^[\\s\ufeff]+"; "") | sub("\\s+\\z"; "")
      - {method: POST, url: /api/v1/licensing/licenses/, body: '{"license":"$licence"}'}
      - url: /api/v1/licensing/licenses/?limit=100
        pages:
          items: .json.resources // []
          next: select(.count < .json.total) | "/api/v1/licensing/licenses/?limit=100&skip=\(.count)"
        expect: |
          .ok and ([.json[] | select(.id | IN($before | fromjson[]) | not)]
            | if . == [] then error("The node lists no new licence.")
              else any(.state != "expired") or error("The licence was added, but it has expired.") end)
    takes-node-away: false

  remove-licence:
    requests:
      - url: /api/v1/licensing/licenses/?limit=100
        pages:
          items: .json.resources // []
          next: select(.count < .json.total) | "/api/v1/licensing/licenses/?limit=100&skip=\(.count)"
        set:
          id: |
            [.json[] | select(any(.id, .friendly_name, .feature; . == $name))]
            | if length == 1 then .[0].id
              elif length == 0 then error("\($node) has no licence \($name).")
              else error("Several licences have this name. Give one of these IDs instead: \(map("\(.id) (\(.state), \(.expiration))") | join(", ")).") end
      - {method: DELETE, url: /api/v1/licensing/licenses/$id}
      - {url: /api/v1/licensing/licenses/$id, expect: '.status == 404 or error("The licence is still installed.")'}
    takes-node-away: false

  set-property:
    request: {method: PATCH, url: /api/v1/configs/properties/$key, body: '{"value":"$value"}'}
    takes-node-away: false
    repeatable: true

  reset-property:
    request: {method: POST, url: /api/v1/configs/properties/$key/reset}
    takes-node-away: false
    repeatable: true

  meets-requirements:
    check: |
      need_upgrade_space
      sudo -n -l reboot >/dev/null || die "$(id -un) may not run reboot with sudo."
      sudo -n -l /opt/keysecure/ks_upgrade.sh >/dev/null || die "$(id -un) may not run ks_upgrade.sh with sudo."
      echo "The sudo rights and the free space are sufficient. The space for the archive is checked when it is staged."

  is-serving:
    title: The services have started
    check: {request: {poll: true, expect: .result | .serving or error(.reason // .servingReason)}}

  has-room:
    check:
      request:
        poll: true
        expect: |
          20 as $members_max | .result
          | if $nodes | split(" ") | any(. == $host) then error("\($host) is already connected. Use the task member-rejoin.")
            elif .facts.clustered == false then error("\($node) is not in a cluster. Create one with \"ksctl cluster new\" first.")
            elif .peers | all | not then error("A member is down. Rejoin or remove it first.")
            else .voters < $members_max or error("A cluster has at most \($members_max) members.") end
        print: '"The new appliance must run \(.answers.info.json.version)."'

  # The members may know the host by another address, so they are counted.
  has-joined:
    title: The cluster has one more member
    check:
      request:
        url: /api/v1/nodes?limit=256
        expect: |
          .ok and (.json.resources // [] | (length == ($nodes | split(" ") + [$host] | unique | length) and all(.status.code == "r"))
            or error("The members are \(map("\(.host) (\(.status.description))") | join(", "))."))

  has-left:
    title: The cluster has one member fewer
    check:
      request:
        url: /api/v1/nodes?limit=256
        expect: |
          .ok and .json != null and (.json.resources // [] | (length == ($nodes | split(" ") - [$host] | length) and all(.status.code == "r" and .host != $host))
            or error("The members are \(map("\(.host) (\(.status.description))") | join(", "))."))

  # ---- The offline upgrade

  # The property no longer exists in 2.24.
  read-audit-store:
    request:
      url: /api/v1/configs/properties/ENABLE_RECORDS_DB_STORE
      expect: .ok or .status == 404
      print: if .ok then .json.value | tostring else "false" end
    takes-node-away: false
    repeatable: true

  audit-store-off:
    check:
      request:
        url: /api/v1/configs/properties/ENABLE_RECORDS_DB_STORE
        expect: |
          .status == 404 or (.ok and (.json.value | tostring) == "false")
            or error("Audit records are still written to the database.")
    check-timeout: 10 s

  archive-uploaded:
    check: |
      ls "$HOME"/*[_v]"$target_version"[+_.]*gz.gpg 2>/dev/null ||
        die "$HOME has no archive of version $target_version. Run cmupdate prepare again."
    check-timeout: 2 s

  # ---- Removing and rebuilding the cluster. Each action skips what is done already, so it can be repeated.

  # The members may know each other by other addresses than Quorate does.
  read-addresses:
    request:
      url: /api/v1/nodes?limit=256
      print: (.json.resources[]? | select(.isThisNode) | "\(.host) \(.port) \(.publicAddress // "")") // ""
    takes-node-away: false
    repeatable: true

  leave-cluster:
    requests:
      - {url: /api/v1/cluster, set: {id: .json.nodeID}}
      - {node: $first_node, url: "/api/v1/nodes?limit=256", set: {listed: 'any(.json.resources[]?; .nodeID == $id) | tostring'}}
      - {node: $first_node, method: DELETE, url: /api/v1/nodes/$id, when: $listed == "true"}
      - {node: $first_node, url: "/api/v1/nodes?limit=256", until: '.ok and all(.json.resources[]?; .nodeID != $id)'}
      - {method: DELETE, url: /api/v1/cluster, when: $id != ""}
    check: {request: {url: /api/v1/cluster, expect: '.json.status.code? == "none"'}}
    check-timeout: 10 min
    repeatable: true

  delete-cluster:
    requests:
      - url: /api/v1/cluster
        expect: .ok and ((.json.nodeCount // 0 | tonumber) <= 1 or error("The cluster still has other members."))
        set: {id: .json.nodeID}
      - {method: DELETE, url: /api/v1/cluster, when: $id != ""}
    check: {request: {url: /api/v1/cluster, expect: '.json.status.code? == "none"'}}
    check-timeout: 10 min
    repeatable: true

  create-cluster:
    requests:
      - url: /api/v1/cluster
        until: .ok
        set:
          id: .json.nodeID
          own_host: $addresses | split(" ")[0]
          own_port: $addresses | split(" ")[1]
          own_url: $addresses | split(" ")[2] // ""
      - method: POST
        url: /api/v1/cluster/new
        body: '{"localNodeHost":"$own_host","localNodePort":$own_port,"publicAddress":"$own_url"}'
        when: $id == ""
    check: {request: {url: /api/v1/cluster, expect: '.json.status.code? == "r"'}}
    check-timeout: 10 min
    takes-node-away: false
    repeatable: true

  # Joining erases the node's own data, so the versions are compared first.
  join-cluster:
    requests:
      - {node: $first_node, url: /api/v1/system/info, set: {wanted: .json.version}}
      - url: /api/v1/system/info
        until: |
          .ok and (.json.version == $wanted
            or error("This node runs \(.json.version), and \($first_node) runs \($wanted). Upgrade it before it joins."))
      - node: $first_node
        url: /api/v1/nodes?limit=256
        set:
          member_host: .json.resources[] | select(.isThisNode) | .host
          member_port: .json.resources[] | select(.isThisNode) | .port | tostring
      - url: /api/v1/cluster
        set:
          id: .json.nodeID
          own_host: $addresses | split(" ")[0]
          own_port: $addresses | split(" ")[1]
          own_url: $addresses | split(" ")[2] // ""
      - method: POST
        url: /api/v1/cluster/csr
        body: '{"localNodeHost":"$own_host","publicAddress":"$own_url"}'
        when: $id == ""
        set: {csr: .json.csr}
      - node: $first_node
        method: POST
        url: /api/v1/nodes
        body: '{"csr":"$csr","newNodeHost":"$own_host","publicAddress":"$own_url","shared_hsm_partition":$shared_hsm_partition}'
        when: $id == ""
        until: | # after its members have changed, the first node refuses until they agree again
          .ok or if .text | test("consensus is down"; "i") then false
            else error("\($first_node) did not admit the node: \(.json.message? // .status)") end
        timeout: 30 min
        set: {cert: .json.cert, chain: .json.cachain, blob: .json.mkek_blob}
      - method: POST
        url: /api/v1/cluster/join
        body: >-
          {"cert":"$cert","cachain":"$chain","mkek_blob":"$blob","localNodeHost":"$own_host","localNodePort":$own_port,
          "localNodePublicAddress":"$own_url","memberNodeHost":"$member_host","memberNodePort":$member_port,"blocking":false}
        when: $id == ""
    check:
      requests:
        - {url: /api/v1/cluster, expect: '.json.status.code? == "r"', set: {id: .json.nodeID}}
        - node: $first_node
          url: /api/v1/nodes?limit=256
          expect: any(.json.resources[]?; .nodeID == $id and .status.code == "r")
    check-timeout: 2 h
    takes-node-away: false
    repeatable: true

  # ---- Rejoining and removing a member. $first_node is the healthy member.

  may-rejoin:
    check:
      requests:
        - {url: /api/v1/system/info, set: {own_version: .json.version}}
        - {url: /api/v1/cluster, set: {id: .json.nodeID, code: .json.status.code}}
        - node: $first_node
          url: /api/v1/system/info
          expect: |
            .ok and (.json.version == $own_version
              or error("\($node) runs \($own_version), and \($first_node) runs \(.json.version). Bring them to one version first."))
        - node: $first_node
          url: /api/v1/nodes?limit=256
          expect: |
            [.json.resources[]? | select(.status.code == "r")]
            | if any(.isThisNode) | not then error("\($first_node) is not a ready member. Plan again with another one.")
              elif $code == "r" and any(.nodeID == $id) then error("\($node) is a ready member, and needs no rejoin.")
              else true end
    check-timeout: 2 s

  # A node that was reset has lost its ID, so its old entry is found by its address.
  evict:
    requests:
      - {url: /api/v1/cluster, set: {id: .json.nodeID}}
      - node: $first_node
        url: /api/v1/nodes?limit=256
        set:
          entry: |
            first(.json.resources[] | select(.nodeID == $id or .host == ($addresses | split(" ")[0]))
              | if .nodeID != $id and .status.code == "r" then error("\(.host) is the address of another member.") else .nodeID end) // ""
      - {node: $first_node, method: DELETE, url: /api/v1/nodes/$entry, when: $entry != ""}
      - {node: $first_node, url: "/api/v1/nodes?limit=256", until: '.ok and all(.json.resources[]?; .nodeID != $entry)'}
      - {method: DELETE, url: /api/v1/cluster, when: $id != ""}
    check: {request: {url: /api/v1/cluster, expect: '.json.status.code? == "none"'}}
    check-timeout: 10 min
    takes-node-away: false # may-rejoin has shown that it is no working member
    repeatable: true

  remove-obsolete:
    requests:
      - url: /api/v1/nodes?limit=256
        set:
          id: |
            .json.resources // [] | (map(.host) | join(", ")) as $known
            | first(.[] | select(.host == $obsolete or .nodeID == $obsolete)) // error("\($obsolete) is not a member. The members are \($known).")
            | if .isThisNode or (.status.description | test("^\\s*(ready|joining)"; "i"))
              then error("\($obsolete) is running, so it is not obsolete.") else .nodeID end
      - {method: DELETE, url: /api/v1/nodes/$id}
    check:
      request: {url: "/api/v1/nodes?limit=256", expect: '.ok and all(.json.resources[]; .host != $obsolete and .nodeID != $obsolete)'}
    check-timeout: 10 min
    takes-node-away: false

  # ---- Restoring a backup

  is-reset:
    check:
      request:
        poll: true
        expect: |
          .result | if .ready | not then error(.reason // "The node does not respond.")
            elif .version != ($version | sub("\\+.*"; "")) then error("The node runs \(.version), not \($version).")
            else .facts.clustered == false or error("The node is still in a cluster, so it has not been reset.") end
    check-timeout: 1 min

  is-restored:
    check:
      request:
        url: /api/v1/backupStatus
        expect: |
          (.ok and ("\(.json.operation) \(.json.status)" | test("restore.* (completed?|success(ful)?)$"; "i")))
            or error("The node reports no completed restore. Wait until \"ksctl backup status\" does, then retry.")
    check-timeout: 10 s

  has-peers:
    request: {url: /api/v1/cluster, print: '$nodes | contains(" ")'}
    takes-node-away: false
    repeatable: true
