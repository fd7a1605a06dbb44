# SPDX-License-Identifier: GPL-3.0-or-later
# HAProxy on an active/passive pair whose virtual address keepalived moves. The nodes need systemd, curl and iproute2.
# The version of a node is that of HAProxy.
format: 1
id: keepalived
title: HAProxy with keepalived
ssh:
  sudo: true

settings:
  - {id: port, title: Port on which HAProxy responds at the virtual address, default: "80"}
  - {id: virtual-address, title: Virtual address (by default the first one in keepalived's configuration), default: ""}
  - {id: probe-url, title: URL at the virtual address that this computer must be able to reach (optional), default: ""}
  - {id: config-file, title: Path of keepalived's configuration on the nodes, default: /etc/keepalived/keepalived.conf}

poll:
  answers:
    # Only a node that does not own the address probes it, so the probe crosses the network as a client's request does.
    address:
      run: |
        vip=${virtual_address:-$(sed 's/[#!].*//; s/[{}]/ /g' "$config_file" | tr -s ' \t' '\n' | sed -n '/^virtual_ipaddress$/{n;s,/.*,,;p;q}')}
        # Any reply counts, even one that is not HTTP. curl exits with 7 or 28 when there is none.
        answers() {
          case $vip in *:*) host="[$vip]" ;; *) host=$vip ;; esac
          curl -gsS -m 1.5 --noproxy '*' -o /dev/null "http://$host:$port/" || case $? in 1 | 8 | 52 | 56) ;; *) return 1 ;; esac
        }
        [ -n "$vip" ] || exit 1
        echo "Address=$vip"
        if [ -n "$(ip -o address show to "$vip")" ]; then echo Owner=yes; elif answers; then echo Answers=yes; fi
    outside:
      request: {url: "$probe_url"}
    # keepalived writes its state to a file on SIGUSR1, and logs that. It also logs every change of state, so the file
    # is still current if nothing was logged since. The file contains the VRRP password; only the states leave the node.
    vrrp:
      run: |
        unit=$(systemctl show -p ActiveState -p MainPID keepalived)
        echo "$unit"
        echo "$unit" | grep -qx ActiveState=active || exit 0
        pid=$(echo "$unit" | sed -n 's/^MainPID=//p')
        file=/proc/$pid/root/tmp/keepalived.data
        if [ -z "$(find "$file" -user root -mmin -1 2>/dev/null)" ] ||
          ! journalctl -q -n 1 -o cat _SYSTEMD_UNIT=keepalived.service | grep -q '^Printing VRRP data'; then
          stamp=$(stat -c %y "$file" 2>/dev/null) || true
          kill -USR1 "$pid"
          tries=0
          until [ "$(stat -c %y "$file" 2>/dev/null)" != "$stamp" ] && grep -q '< Interfaces >' "$file"; do
            [ $((tries += 1)) -le 40 ] || exit 1
            sleep 0.04
          done
        fi
        echo "States=$(awk '/^ VRRP Instance = / { inside = 1 } inside && $1 == "State" { printf "%s ", $3; inside = 0 }' "$file")"
    # /proc/PID/exe is the running program, even after the file on disk has been replaced.
    haproxy:
      run: |
        unit=$(systemctl show -p ActiveState -p InvocationID -p MainPID haproxy)
        echo "$unit"
        [ ! -e /run/reboot-required ] || echo RebootNeeded=yes
        "/proc/$(echo "$unit" | sed -n 's/^MainPID=//p')/exe" -v | sed -n 's/^HA-\{0,1\}Proxy version \([^ ]*\).*/Version=\1/p'
  jq: |
    def properties: [.text | splits("\n") | capture("^(?<key>\\w+)=(?<value>.*)")] | from_entries;
    (.address | properties) as $address
    | (.vrrp | properties) as $vrrp
    | (.haproxy | properties) as $haproxy
    | [$vrrp.States // "" | scan("\\w+")] as $states
    | ($states - ["MASTER", "BACKUP"]) as $unfit
    | ($address.Owner == "yes") as $owner
    | (if $address.Address == null then "keepalived's configuration names no virtual address. Set virtual-address."
       elif $vrrp.ActiveState != "active"
       then "keepalived is \($vrrp.ActiveState // "unknown")\(if $owner then ", but left the virtual address behind" else "" end)."
       elif $haproxy.ActiveState != "active" or $haproxy.Version == null then "HAProxy is \($haproxy.ActiveState // "unknown")."
       elif $states == [] then "keepalived did not report the state of a VRRP instance."
       elif $unfit != [] then "keepalived is in the state \($unfit[0]) and cannot take the virtual address."
       elif $owner and all($states[]; . == "BACKUP") then "keepalived is on standby, but the node has the virtual address."
       else null end) as $reason
    | {ready: ($reason == null),
       reason: $reason,
       version: $haproxy.Version,
       leader: $owner,
       instance: ($haproxy.InvocationID | select(. != "") // null),
       cluster: $address.Address,
       services: [{id: "haproxy", running: ($haproxy.ActiveState == "active")},
                  {id: "keepalived", running: ($vrrp.ActiveState == "active")}],
       errors: [(select($reason == null and ($owner | not) and $address.Answers != "yes")
                 | "The virtual address \($address.Address) does not respond on port \($settings.port) when probed from \($node)."),
                (select($owner and $settings.probe_url != "" and (.outside.ok | not))
                 | "The request for \($settings.probe_url) from this computer failed: \(.outside.status // .outside.error)")],
       rebootNeeded: ($haproxy.RebootNeeded == "yes")}

rules:
  - exactly-one: owner

package:
  file-name: '^haproxy_(?<version>[^_]+)_[a-z0-9]+\.deb$'
  check: |
    [ "$(dpkg-deb --field "$package" Package)" = haproxy ] || { echo "This is not the package haproxy."; exit 1; }
    # With no repositories, apt reports a missing dependency now, before dpkg leaves a package half installed.
    apt-get -q --simulate --no-remove --allow-downgrades -o Dir::Etc::sourcelist=/dev/null -o Dir::Etc::sourceparts=/dev/null \
      -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= install "$package_dir"/*.deb

logs: |
  if [ -n "$service" ]; then set -- -u "$service"; else set -- -u haproxy -u keepalived; fi
  journalctl -q --no-pager -o short-unix --since "-${seconds}s" "$@" | sed '/: Printing .* data for process/d'

actions:
  # A restart would otherwise upgrade a node whose program was replaced earlier.
  same-version-on-disk:
    check: |
      pid=$(systemctl show -p MainPID --value haproxy)
      running=$("/proc/$pid/exe" -v | awk 'NR == 1 { print $3 }')
      installed=$("$(readlink "/proc/$pid/exe" | sed 's/\.dpkg-[a-z]* / /; s/ (deleted)$//')" -v | awk 'NR == 1 { print $3 }')
      [ "$running" = "$installed" ] ||
        { echo "A restart would change HAProxy from $running to $installed. Use keepalived-upgrade."; exit 1; }
    check-timeout: 5 s

  # On the owner, this hands the address over. On the standby, it keeps the address away during the work.
  stop-keepalived:
    run: |
      vip=${virtual_address:-$(sed 's/[#!].*//; s/[{}]/ /g' "$config_file" | tr -s ' \t' '\n' | sed -n '/^virtual_ipaddress$/{n;s,/.*,,;p;q}')}
      # Any reply counts, even one that is not HTTP. curl exits with 7 or 28 when there is none.
      answers() {
        case $vip in *:*) host="[$vip]" ;; *) host=$vip ;; esac
        curl -gsS -m 1.5 --noproxy '*' -o /dev/null "http://$host:$port/" || case $? in 1 | 8 | 52 | 56) ;; *) return 1 ;; esac
      }
      systemctl stop keepalived
      deadline=$(($(date +%s) + 10))
      until answers 2>/dev/null; do
        if [ "$(date +%s)" -ge "$deadline" ]; then
          systemctl start keepalived
          echo "No other node answers at $vip, so keepalived was started again."
          exit 1
        fi
        sleep 0.2
      done
    check: |
      vip=${virtual_address:-$(sed 's/[#!].*//; s/[{}]/ /g' "$config_file" | tr -s ' \t' '\n' | sed -n '/^virtual_ipaddress$/{n;s,/.*,,;p;q}')}
      # Any reply counts, even one that is not HTTP. curl exits with 7 or 28 when there is none.
      answers() {
        case $vip in *:*) host="[$vip]" ;; *) host=$vip ;; esac
        curl -gsS -m 1.5 --noproxy '*' -o /dev/null "http://$host:$port/" || case $? in 1 | 8 | 52 | 56) ;; *) return 1 ;; esac
      }
      if systemctl -q is-active keepalived; then echo "keepalived is still running."; exit 1; fi
      [ -z "$(ip -o address show to "$vip")" ] || { echo "This node still has the address $vip."; exit 1; }
      answers
    hands-over: true
    repeatable: true

  start-keepalived:
    run: systemctl start keepalived || { journalctl -q --no-pager -n 10 -u keepalived; exit 1; }
    check: systemctl is-active keepalived
    takes-node-away: false
    repeatable: true

  # The package only reloads HAProxy, which leaves old workers running. The restart ends them.
  install:
    run: |
      DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --install "$package_dir"/*.deb
      systemctl restart haproxy || { journalctl -q --no-pager -n 10 -u haproxy; exit 1; }
    check: systemctl -q is-active haproxy || { journalctl -q --no-pager -n 10 -u haproxy; exit 1; }
    installs: true
    restarts: service

  restart:
    run: systemctl restart haproxy || { journalctl -q --no-pager -n 10 -u haproxy; exit 1; }
    check: systemctl -q is-active haproxy || { journalctl -q --no-pager -n 10 -u haproxy; exit 1; }
    restarts: service

  # Installs all updates except those of HAProxy. The mask keeps an update of keepalived from starting it.
  patch-os:
    run: |
      export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
      pins=$(mktemp)
      trap 'rm -f "$pins"; systemctl unmask --runtime keepalived' EXIT
      systemctl mask --runtime keepalived
      for name in haproxy; do
        installed=$(dpkg-query --show --showformat '${Version}' "$name" 2>/dev/null) || continue
        [ -z "$installed" ] || printf 'Package: %s\nPin: version %s\nPin-Priority: 1001\n\n' "$name" "$installed"
      done >"$pins"
      [ ! -f /etc/apt/preferences ] || cat /etc/apt/preferences >>"$pins"
      apt-get -q update
      apt-get -q -y --with-new-pkgs -o Dir::Etc::preferences="$pins" \
        -o DPkg::Lock::Timeout=300 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold upgrade
    repeatable: true

  reboot:
    run: systemctl reboot
    restarts: host

  # This does not wait until the service is ready, which may need other nodes to be started first.
  start-service:
    run: systemctl start --no-block "$service"
    check: |
      systemctl is-active "$service" | grep -qx 'active\|activating' ||
        { journalctl -q --no-pager -n 10 -u "$service"; exit 1; }
    takes-node-away: false
    repeatable: true

  stop-service:
    run: systemctl stop "$service"
    check: systemctl is-active "$service" | grep -x 'inactive\|failed'
    repeatable: true
