# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154,SC2016 # Quorate sets the variables

mss_is_installed() { [ -e /opt/opentext/csp/bin/env.sh ]; }

# ARG… Asks this node's API server with the product's own kubectl.
mss_kubectl() (
  mss_is_installed || die "MSS is not installed on this host."
  cd /opt/opentext/csp/bin &&
    timeout 6 bash -c 'arguments=("$@"); set --; . ./env.sh >/dev/null; kubectl "${arguments[@]}"' bash "$@"
)
api_get() { mss_kubectl get --raw "$1"; }

# Prints a path from which the staged installer can run.
# On a noexec mount, neither it nor what it unpacks beside itself could.
mss_installer() {
  chmod 744 "$package"
  [ ! -x "$package" ] || {
    printf '%s\n' "$package"
    return
  }
  set -- "/opt/opentext/quorate-installer/${package##*/}"
  install -D -m 744 "$package" "$1" && printf '%s\n' "$1"
}
mss_remove_installer() { rm -rf /opt/opentext/quorate-installer; }

mss_verify() {
  PATH=$PATH:/opt/opentext/csp/bin cspctl verify ||
    die "The verification failed. If zgrep was denied permission, check its AppArmor profile." \
      "Repeat 'cspctl verify' until it succeeds, then run 'cspctl start' and 'cspctl enable'.${1-}"
}

# ---- services

# Prints the pods of $service, or all if it is empty, as a JSON list. MSS itself requires jq.
mss_pods() (
  pods=$(api_get /api/v1/pods) || exit
  printf %s "$pods" | jq --arg service "${service##*/}" '[.items[] | select(.metadata
    | "-\(.labels["pod-template-hash"])" as $hash
    | $service == "" or any(.ownerReferences[]?; (.name | rtrimstr($hash)) == $service))]'
)

mss_service_exists() (
  names=$(mss_kubectl get deployments,statefulsets,daemonsets -A -o name) ||
    fail_unknown "The services cannot be listed."
  names=$(echo "$names" | cut -d / -f 2)
  [ -n "$names" ] || fail_unknown "Kubernetes lists no services."
  echo "$names" | grep -xF -- "${service##*/}" >/dev/null ||
    die "There is no service $service. Choose one of these: $(echo "$names" | paste -sd ' ')"
)

# SECONDS since the operator began. Pods that were evicted or have completed stay listed, and do not count.
mss_is_redeployed() (
  began=$(($(date +%s) - $1 - 1))
  pods=$(mss_pods) || exit
  [ "$pods" != '[]' ] || mss_service_exists || exit
  problem=$(printf %s "$pods" | TZ=UTC jq -r --argjson began "$began" '
    map(select(.status.phase | IN("Failed", "Succeeded") | not))
    | if . == [] then "It has no pods." else map(
        if (.metadata.creationTimestamp | fromdate) < $began then "\(.metadata.name) has not been replaced."
        elif any(.status.conditions[]?; .type == "Ready" and .status == "True") then empty
        else "\(.metadata.name) is not ready." end) | join(" ") end') || exit
  [ -z "$problem" ] || die "$service is not redeployed yet. $problem"
  echo "Every pod of $service is new and ready."
)

# The logs of the pods on this node. A container that cannot be read gets a line that says why.
mss_logs() (
  lines_max=2000
  members=$(api_get /api/v1/nodes) && pods=$(mss_pods) || exit
  [ "$pods" != '[]' ] || [ -z "$service" ] || mss_service_exists || exit
  self=$(printf %s "$members" | jq -er --arg boot "$(cat /proc/sys/kernel/random/boot_id)" \
    'first(.items[] | select(.status.nodeInfo.bootID == $boot)).metadata.name') ||
    die "The node has not reported to its cluster."
  printf %s "$pods" | jq -r --arg self "$self" '.[] | select(.spec.nodeName == $self)
    | "\(.metadata.namespace) \(.metadata.name) \(.spec.containers[].name)"' | while read -r space pod container; do
    log_query="container=$container&timestamps=true&sinceSeconds=$seconds&tailLines=$lines_max"
    api_get "/api/v1/namespaces/$space/pods/$pod/log?$log_query" \
      </dev/null 2>&1 | TZ=UTC jq -Rr --arg pod "$pod" '
      (capture("^(?<time>[0-9-]{10}T[0-9:]{8})(?<part>[.][0-9]+)?"
          + "(Z|(?<sign>[+-])(?<hours>..):(?<minutes>..)) ?(?<text>.*)")
        | (((.hours // 0 | tonumber) * 60 + (.minutes // 0 | tonumber))
          * (if .sign == "-" then -60 else 60 end)) as $offset
        | "\((.time + "Z" | fromdate) - $offset)\(.part // "") \($pod): \(.text)") // "\(now | floor) \($pod): \(.)"'
  done | LC_ALL=C sort -sn -k 1,1
)

# ---- requirements

# FOUND NEEDED WHAT [TOLERANCE]
mss_at_least() {
  [ "$1" -ge $(($2 - ${4:-0})) ] || die "The host has $1 $3, but MSS needs $2."
  echo "The host has $1 $3."
}

mss_cores() (
  cores_min=8
  mss_at_least "$(nproc)" "$cores_min" "CPU cores"
)

# The kernel does not count the memory that it and the firmware reserve.
mss_memory() (
  gigabytes_min=16 reserved_gigabytes_max=1
  mss_at_least "$(awk '$1 == "MemTotal:" { printf "%.0f", $2 / 1048576 }' /proc/meminfo)" "$gigabytes_min" \
    "GB of memory" "$reserved_gigabytes_max"
)

# What an installed MSS has already used counts as available to it.
mss_disk() (
  gigabytes_min=100 data_gigabytes_min=60
  # shellcheck disable=SC2046 # two numbers
  set -- $(df -Pk "$(existing_path /var/opt/opentext/csp)" |
    awk 'NR == 2 { printf "%d %d", $2 * 1024 / 1e9, $4 * 1024 / 1e9 }')
  [ $# = 2 ] || fail_unknown "The free space could not be read."
  ! mss_is_installed || set -- "$1" "$1"
  total=$(lsblk -bdnro TYPE,SIZE 2>/dev/null |
    awk -v least="$1" '$1 == "disk" { sum += $2 / 1e9 } END { printf "%d", (sum > least ? sum : least) }')
  found="The host has $total GB of disk space, with $2 GB for /var/opt/opentext/csp"
  { [ "$total" -ge "$gigabytes_min" ] && [ "$2" -ge "$data_gigabytes_min" ]; } ||
    die "$found, but MSS needs $gigabytes_min GB and $data_gigabytes_min GB."
  echo "$found."
)

mss_ssd() (
  observe lsblk --version >/dev/null
  device=$(mount_field /var/opt/opentext/csp SOURCE)
  case $(lsblk -dnro ROTA "$device" 2>/dev/null) in
    0) echo "$device is a solid-state disk." ;;
    1)
      ! systemd-detect-virt -q ||
        not_verified "$device is a virtual disk. Check in your hypervisor that it is stored on SSDs."
      die "$device is a rotating disk."
      ;;
    *) not_verified "The type of the storage ($device) cannot be read." ;;
  esac
)

mss_swap() (
  active=$([ ! -e /proc/swaps ] || observe cat /proc/swaps | awk 'NR > 1 { print $1 }' | paste -sd ' ')
  [ -z "$active" ] || die "Swap is on: $active."
  listed=$([ ! -e /etc/fstab ] ||
    observe_list cat /etc/fstab | awk '$1 !~ /^#/ && $3 == "swap" && $4 !~ /noauto/ { print $1 }' | paste -sd ' ')
  [ -z "$listed" ] || [ "$(systemctl is-enabled swap.target)" = masked ] ||
    die "Swap is off, but /etc/fstab turns it on at the next boot: $listed."
  echo "Swap is off."
)

mss_system() (
  # shellcheck source=/dev/null
  . /etc/os-release
  name=${PRETTY_NAME:-${ID-} ${VERSION_ID-}}
  case ${ID-} in
    sles | sles_sap | opensuse-leap) oldest=15.4 ;;
    rhel | rocky | ol | almalinux) oldest=9 ;;
    *) die "MSS does not support $name." ;;
  esac
  printf '%s\n' "$oldest" "${VERSION_ID:-0}" | sort -CV || die "$name is too old. MSS needs version $oldest or later."
  echo "The host runs $name."
)

# NAME… Alternatives, of which one is enough.
mss_has_package() {
  for q_name; do
    if rpm -q --quiet --whatprovides "$q_name" || dpkg-query -W -f '${Status}' "$q_name" | grep ' installed$'; then
      return
    fi
  done >/dev/null 2>&1
  return 1
}
mss_can_get_package() {
  if have zypper; then zypper -nq --no-refresh search -x --provides "$@"; else dnf -qC list "$@"; fi >/dev/null 2>&1
}

# The installer adds what the repositories offer. Only their cached indexes are read.
# shellcheck disable=SC2086 # the alternatives are split
mss_packages() (
  set -- bash curl grep gawk wget jq haveged zip bind-utils sysstat strongswan util-linux \
    iscsi-initiator-utils/open-iscsi nfs-utils/nfs-common/nfs-client supportutils/sos
  ! have zypper || set -- "$@" apparmor-parser
  offered='' lacking='' IFS=/
  for names; do
    if mss_has_package $names; then
      :
    elif mss_can_get_package $names; then
      offered="$offered, $names"
    else
      lacking="$lacking, $names"
    fi
  done
  [ -z "$lacking" ] || die "Neither installed nor in the repositories' indexes: ${lacking#, }."
  if [ -z "$offered" ]; then
    echo "All required packages are installed."
  else
    echo "The installer will add: ${offered#, }."
  fi
)

mss_address() (
  links=$(observe ip -o -4 address show scope global) || exit
  leased=$(echo "$links" | awk '/ dynamic / { print $4 }' | paste -sd ' ')
  [ -z "$leased" ] || not_verified "DHCP assigned $leased. Make sure that it is reserved for this host."
  echo "No address comes from DHCP."
)

# The zone of the default route. Prints nothing for the default zone.
mss_zone() {
  firewall-cmd --get-zone-of-interface="$(ip -o route show default | sed -n '1s/.* dev \([^ ]*\).*/\1/p')" \
    2>/dev/null || true
}

# The tests of the ports show what any firewall does between the nodes.
mss_firewall() (
  if ! firewall-cmd -q --state 2>/dev/null; then
    ! {
      ! have nft || observe_list nft list ruleset
      ! have iptables || observe_list iptables -S
    } | grep -v 'KUBE-\|kubernetes' | grep -iwE 'drop|reject' >/dev/null ||
      not_verified "The host filters packets without firewalld. Check that it admits 10.42.0.0/16 and 10.43.0.0/16."
    echo "firewalld is not running."
    exit
  fi
  lacking=
  for range in 10.42.0.0/16 10.43.0.0/16; do
    firewall-cmd -q --zone=trusted --query-source=$range &&
      firewall-cmd -q --permanent --zone=trusted --query-source=$range ||
      lacking="$lacking $range is not permanently in the zone trusted."
  done
  zone=$(mss_zone)
  firewall-cmd -q ${zone:+"--zone=$zone"} --query-masquerade || lacking="$lacking Masquerading is off."
  [ -z "$lacking" ] || die "${lacking# }"
  echo "firewalld trusts the pods and services, and masquerades."
)

mss_tcp_ports() { echo 443 2379 2380 6443 10250; }

# PORTS, separated by spaces
mss_need_unused() (
  have ss || not_verified "ss is not installed."
  taken=$(for port in $1; do
    observe ss -lntp "sport = :$port" |
      awk -F '"' -v port="$port" 'NF > 1 && !/systemd-socket/ { print port " (" $2 ")"; exit }'
  done | paste -sd ' ')
  [ -z "$taken" ] || die "Other programs use these ports: $taken."
)

mss_free_ports() {
  ! mss_is_installed || not_applicable
  mss_need_unused "$(mss_tcp_ports)"
}

# Their clients are outside the cluster, so a test between the nodes would prove nothing.
mss_optional_ports() (
  ports='3000 8001'
  mss_is_installed || mss_need_unused "$ports" || exit
  firewall-cmd -q --state 2>/dev/null || {
    echo "firewalld is not running. Other firewalls were not checked."
    exit
  }
  zone=$(mss_zone)
  closed=$(for port in $ports; do
    firewall-cmd -q ${zone:+"--zone=$zone"} --query-port="$port/tcp" || echo "$port"
  done | paste -sd ' ')
  [ -z "$closed" ] || die "firewalld does not list these ports as open: $closed."
)

# All hosts test their ports at the same time, for this long.
mss_port_seconds() { echo 15; }

# Sets $peers to a line "NAME ADDRESS" for each other host, and $unknown to those that this host cannot resolve.
mss_find_peers() {
  for name in bash ss systemd-socket-activate; do have "$name" || not_verified "Not installed: $name."; done
  need_tools ss
  [ "$nodes" != "$node" ] || not_verified "Only one host is listed."
  peers=$(for name in $nodes; do
    [ "$name" = "$node" ] ||
      echo "$name $(getent ahostsv4 "$name" \
        "$(echo "${ssh_aliases-}" | awk -v name="$name" '$1 == name { print $2 }')" |
        awk '$1 !~ /^127\./ { print $1; exit }')"
  done)
  unknown=$(echo "$peers" | awk 'NF == 1 { print $1 }' | paste -sd ' ')
  peers=$(echo "$peers" | awk 'NF == 2')
}

# tcp|udp PORT. Nothing may take a port from a Kubernetes that is starting.
mss_may_listen() { [ -z "$(ss -Hln "--$1" "sport = :$2")" ] && ! grep -qs '^k3s' /proc/[0-9]*/comm; }

# A firewall can refuse a connection just as a closed port does, so each host listens on the ports that are free.
mss_tcp() (
  mss_find_peers
  for port in $(mss_tcp_ports); do
    ! mss_may_listen tcp "$port" ||
      timeout "$(mss_port_seconds)" systemd-socket-activate -a -l "0.0.0.0:$port" true >/dev/null 2>&1 &
  done
  closed=$(echo "$peers" | grep . | while read -r name ip; do
    for port in $(mss_tcp_ports); do
      timeout "$(mss_port_seconds)" bash -c 'until (: <"/dev/tcp/$0/$1"); do sleep 1; done' "$ip" "$port" \
        >/dev/null 2>&1 || echo "$name $port" &
    done
  done | sort -k 1,1 -k 2n |
    awk '{ printf "%s%s", ($1 == last ? ", " : (NR > 1 ? "; " : "") $1 " on TCP port "), $2; last = $1 }')
  wait
  [ -z "$closed" ] || die "Cannot connect to $closed."
  [ -z "$unknown" ] || not_verified "This host cannot resolve $unknown."
  echo "Every other host accepts connections on $(mss_tcp_ports)."
)

# Each host sends its name to the others, and reports those that it has not heard.
mss_udp() (
  port=8472
  mss_find_peers
  for ip in $(echo "$peers" | cut -d ' ' -f 2); do
    timeout "$(mss_port_seconds)" bash -c 'while :; do echo "$2" >"/dev/udp/$0/$1"; sleep 1; done' \
      "$ip" $port "$node" >/dev/null 2>&1 &
  done
  mss_may_listen udp $port || {
    wait
    not_verified "UDP port $port is in use, so it cannot be tested."
  }
  heard=$(timeout "$(mss_port_seconds)" systemd-socket-activate -d -l "0.0.0.0:$port" sh -c 'exec cat <&3' \
    2>/dev/null) || [ $? = 124 ] ||
    not_verified "Cannot listen on UDP port $port."
  silent=$(echo "$peers" | cut -d ' ' -f 1 | grep -vxF -e "$heard" | paste -sd ' ')
  [ -z "$silent" ] || die "Nothing arrives on UDP port $port from $silent."
  [ -z "$unknown" ] || not_verified "This host cannot resolve $unknown."
  echo "Packets from every other host arrive on $port."
)
