# SPDX-License-Identifier: GPL-3.0-or-later
# What a host runs, and whether that would return after a restart. core/system/HostChecks.cpp lists the checks.
# shellcheck shell=sh disable=SC2154,SC2016,SC2030,SC2031 # settings and readings are variables

has_systemd() { [ -d /run/systemd/system ]; }
is_occasion() { case " ${occasions-} " in *" $1 "*) ;; *) return 1 ;; esac }

# Sets $q_host_addresses to the host's IP addresses, and $q_outer_addresses to those other than its loopback addresses.
read_host_addresses() {
  q_host_addresses='' q_outer_addresses=''
  read_once q_observed read_observed ip -o address && each_line "$q_observed" note_host_address
}

# Prints what other hosts may call this one, and the ID of its boot, which tells it from hosts with the same addresses.
host_names() {
  read_host_addresses 2>/dev/null || q_outer_addresses=$(hostname -I 2>/dev/null) || true
  print_line "$(uname -n) $(timeout 2 hostname -f 2>/dev/null) $q_outer_addresses"
  cat /proc/sys/kernel/random/boot_id 2>/dev/null || true
}

note_host_address() {
  q_address=${1#* * } # without the number and the name of the interface
  q_address=${q_address#*inet* }
  q_address=${q_address%%[/ ]*}
  q_host_addresses="$q_host_addresses $q_address"
  case $1 in *': lo '*' scope host '*) ;; *) q_outer_addresses="$q_outer_addresses $q_address" ;; esac
}

# Prints "tcp/PORT SERVICE" for each listening socket, except on ports that the kernel chose, of pods, and of
# SSH forwardings.
host_ports() (
  ephemeral_min=32768 range_file=/proc/sys/net/ipv4/ip_local_port_range
  read_observed ss -lntup || exit
  printf '%s\n' "$q_observed" | awk -v usual="$ephemeral_min" -v file="$range_file" '
    BEGIN { if ((getline range <file) <= 0 || split(range, limit) != 2) exit 1 }
    $1 == "tcp" || $1 == "udp" {
      port = $5; sub(/.*:/, "", port); port += 0; group = ""
      if (port >= limit[1] && port <= limit[2] && ($1 == "udp" || port >= usual)) next
      if ($1 == "udp" && (port == 68 || port == 546 || (/"rpc/ && port != 111))) next
      if (!/pid=1,/ && match($0, /pid=[0-9]+/)) {
        file = "/proc/" substr($0, RSTART + 4, RLENGTH - 4) "/cgroup"
        while ((getline line <file) > 0) if (line ~ /^0::\/.|name=systemd/) group = line
        close(file)
      }
      if (group ~ /kubepods/ || (/"sshd/ && (group ~ /user\.slice/ || $5 ~ /^(127\.|\[::1)/))) next
      print $1 "/" port, match(group, /[^\/]*\.service/) ? substr(group, RSTART, RLENGTH) : "-"
    }' || fail_unknown "$range_file cannot be read."
)

# Prints the services and sockets that run, and the targets that are reached.
running_units() {
  read_observed systemctl list-units --all --full --plain --no-legend --type=service,socket,target || return
  printf '%s\n' "$q_observed" |
    awk '$1 !~ /\./ { sub(/[^ ]+/, "") } $4 ~ /^(running|listening|reload|active)/ { print $1 }'
}

# PORTS, as host_ports prints them. Prints "UNIT CLASS STATE" for each running service and socket. The class is boot
# (starts at boot), manual (does not), or demand (comes and goes by itself). "Enabled" does not decide that; the
# dependencies do.
# systemd searches the disk for each unit that it is asked about, so the others are fetched only if a class
# depends on them. It belongs in a substitution.
host_units() {
  wanted=$(running_units) || exit
  goal=$(systemctl get-default) || true
  units='' classes=''
  while [ -n "$wanted" ]; do
    # shellcheck disable=SC2086
    units=$(set -f && printf '%s\n\n' "$units" && printf 'Asked=%s\n' $wanted &&
      systemctl show --all \
        -p Id,Names,LoadState,SubState,UnitFileState,FragmentPath,DropInPaths,BusName,RuntimeMaxUSec \
        -p WantedBy,RequiredBy,BoundBy,UpheldBy,TriggeredBy,ActiveEnterTimestampMonotonic -- $wanted) || exit
    classes=$(classify_units "$1" "$units" "$goal")
    wanted=''
    each_line "$classes" note_wanted_unit
  done
  printf '%s\n' "$classes" | sort
}
note_wanted_unit() { case $1 in '? '*) wanted="$wanted ${1#? }" ;; esac }

# PORTS PROPERTIES DEFAULT-TARGET. Prints the lines of host_units, and "? UNIT" for each unit that could change them.
# It belongs in a substitution.
classify_units() {
  short_lived_seconds=600
  IFS=. read -r now _ </proc/uptime || fail_unknown "/proc/uptime cannot be read."
  {
    each_line "$1" print_listener
    printf 'Link=%s\n' /etc/systemd/system/*.target.*/* /lib/systemd/system/*.target.*/* \
      /usr/lib/systemd/system/*.target.*/* /run/systemd/generator*/*.target.*/* /usr/share/dbus-1/system-services/*
    printf '%s\n\n' "$2"
  } |
    awk -v goal="$3" -v own="${unit-}" -v now="$now" -v short="$short_lived_seconds" '
    function spread(kind,  more, id, n, by) {
      do {
        more = 0
        for (id in parents) for (n = split(parents[id], by, " "); n && !(id in class); n--)
          if ((by[n] in class) || by[n] ~ /\.(device|mount|swap)$/) { class[id] = kind; more = 1 }
      } while (more)
    }
    /^Link=/ { sub(/.*\//, ""); linked[$0]; next }
    /^Listens=/ { listens[substr($0, 9)]; next }
    /^Asked=/ { asked[substr($0, 7)]; next }
    NF { at = index($0, "="); p[substr($0, 1, at - 1)] = substr($0, at + 1); next }
    {
      id = p["Id"]
      state[id] = p["LoadState"] == "loaded" ? p["UnitFileState"] : p["LoadState"]
      stays = state[id] !~ /^enabled/
      for (n = split(id " " p["Names"], names, " "); n; n--) {
        if (names[n] == goal) class[id] = "boot"
        if (names[n] in linked) stays = 1
      }
      if (!stays && sub(/multi-user\.target/, "", p["WantedBy"])) state[id] = "enabled until the next boot"
      if (p["LoadState"] == "loaded") parents[id] = p["WantedBy"] " " p["RequiredBy"] " " p["BoundBy"] " " p["UpheldBy"]
      if (p["SubState"] ~ /^(running|listening|reload)/) runs[id]
      vital = id == own || id == own ".service"
      if (id ~ /getty|^(user@|quorate-)/ || p["DropInPaths"] ~ /pacemaker/ ||
        (id ~ /socket$/ && state[id] == "static")) passing[id]
      if (!vital && (p["TriggeredBy"] ~ /\.(timer|path)/ || (p["RuntimeMaxUSec"] ~ /^[1-9]/ && !(id in listens))))
        passing[id]
      if (p["LoadState"] == "loaded" && (p["TriggeredBy"] != "" || ((p["BusName"] ".service") in linked))) called[id]
      if (!vital && state[id] ~ /^(static|indirect)/ && p["FragmentPath"] ~ /^(\/usr)?\/lib\//) called[id]
      young = now - p["ActiveEnterTimestampMonotonic"] / 1000000 < short
      if (!vital && !(id in listens) && (state[id] == "transient" || (state[id] == "static" && young))) called[id]
      split("", p) }
    END {
      spread("boot")
      for (id in parents) for (n = split(parents[id], names, " "); n && !(id in class); n--)
        if (names[n] ~ /\.(service|socket|target)$/ && !(names[n] in asked)) { asked[names[n]]; print "?", names[n] }
      for (id in runs) if (id ~ /socket$/ && state[id] == "disabled") delete parents[id]
      for (id in called) if ((id in runs) && !(id in class)) class[id] = "demand"
      spread("demand")
      for (id in runs) print id, (id in passing) ? "demand" : (id in class) ? class[id] : "manual", state[id]
    }'
}
print_listener() { printf 'Listens=%s\n' "${1##* }"; }

# Prints "TYPE FOLDER" for each mount, except those of the kernel, containers, sessions and the automounter.
host_mounts() {
  read_observed findmnt -ln -o FSTYPE,TARGET || return
  echo "$q_observed" | awk '
    { type = $1; sub(/^[^ ]+ +/, ""); sub(/ +$/, ""); for (at in automatic) if (index($0 "/", at "/") == 1) next }
    type == "autofs" { automatic[$0] }
    type ~ /^(overlay|nsfs|squashfs|rpc_pipefs|ecryptfs|fuse\.(gvfs.*|portal|lxcfs|snapfuse))$/ ||
      /^\/((proc|sys|dev|run|snap)(\/|$)|$|tmp\/)/ { next }
    /\/(docker|containers|containerd|kubelet|lx[cd]|incus|machines|snapd|schroot)\/|\/pods\// { next }
    !seen[$0]++ { print type, $0 }'
}

# These set $ports, $mounts and $units.
host_read_ports() { read_once q_output read_output host_ports && ports=$q_output; }
host_read_mounts() { read_once q_output read_output host_mounts && mounts=$q_output; }
host_read_units() { read_once units host_classify_units; }

host_classify_units() {
  have ss && host_read_ports || ports=''
  units=$(host_units "$ports")
}

# Prints one item a line. With an argument, it includes the units that come and go.
host_inventory() (
  has_systemd || not_verified "This host does not run systemd."
  have ss || not_verified "Not installed: ss."
  host_read_ports && host_read_mounts || exit
  if [ $# = 0 ]; then host_read_units; else units=$(running_units | grep -v '\.target$'); fi ||
    fail_unknown "systemd did not list its units."
  printf '%s\n' "$units" "$ports" | awk -v own="${unit-}" -v compares="${compare_own_ports-}" '
    BEGIN { sub(/\.service$/, "", own); seen[own ".socket"] = 1 } # the service may open its ports itself instead
    $2 == own ".service" && compares == "false" { next }
    $2 == "demand" { passing[$1]; next } NF && !($2 in passing) && !seen[$1]++ { print $1 }'
  each_line "$mounts" print_mount_point
)
print_mount_point() { printf '%s\n' "${1#* }"; }

# NAME… These services are started by a later step.
check_boot_services() (
  has_systemd || not_verified "This host does not run systemd."
  host_read_units || fail_unknown "systemd did not list its units."
  case $units in *' manual '*) ;; *) exit 0 ;; esac
  lost=$(echo "$units" | awk -v later=" $* " '
    { name = id = $1; sub(/\.service$/, "", name) }
    $2 == "manual" && !index(later, " " name " ") && !index(later, " " id " ") {
      sub(/^[^ ]+ [^ ]+ /, "")
      printf "%s (%s), ", id, $0 == "enabled" ? "systemd calls it enabled, but nothing at boot wants it" : $0
    }')
  [ -z "$lost" ] || die "Running, but would not start at boot: ${lost%, }."
)

# LINE of host_mounts. $booted is when the boot ended.
print_unless_mounted_at_boot() {
  at=${1#* }
  case ${1%% *} in zfs | autofs) return 0 ;; esac
  if options=$(findmnt -sn -o OPTIONS -M "$at"); then
    case ,$options, in *,noauto,*) ;; *) return 0 ;; esac
  fi
  service_read_properties UnitFileState,RequiredBy,WantedBy,ActiveEnterTimestampMonotonic "$at" || true
  read_value UnitFileState "$q_properties" && state=$q_value
  read_value RequiredBy "$q_properties"
  case $state:$q_value in enabled:* | static:?* | disabled:?*) return 0 ;; esac
  read_value WantedBy "$q_properties"
  case $state:$q_value in
    static:*.target*) return 0 ;; # such as /tmp on Debian 13
    disabled:*) ;;
    *) read_value ActiveEnterTimestampMonotonic "$q_properties" && [ "$q_value" -gt "$booted" ] || return 0 ;;
  esac
  printf '%s, ' "$at"
}

# What was mounted during the boot will be mounted again, unless fstab has changed since then.
check_boot_mounts() (
  has_systemd || not_verified "This host does not run systemd."
  host_read_mounts || exit
  stage=multi-user.target
  [ -z "$(find /etc/fstab -newer /run/systemd/inaccessible 2>/dev/null)" ] || stage=systemd-journald.socket
  service_lookup ActiveEnterTimestampMonotonic "$stage"
  booted=$q_property
  lost=$(each_line "$mounts" print_unless_mounted_at_boot)
  absent=$(findmnt -sln -o SOURCE,OPTIONS,FSTYPE,TARGET | while read -r source options type at; do
    case ,$options,$type,$at, in
      *,noauto,* | *,x-systemd.automount,* | *,swap,* | *,/,) continue ;;
      *,nofail,*) mountpoint -q "$at" || continue ;;
    esac
    case $source in
      /dev/*) [ -e "$source" ] ;;
      *UUID=* | *LABEL=*) findfs "$source" >/dev/null 2>&1 ;;
    esac || printf '%s for %s, ' "$source" "$at"
  done)
  [ -z "$lost" ] || echo "Mounted, but would not be mounted at boot: ${lost%, }."
  [ -z "$absent" ] || echo "/etc/fstab names a device that does not exist: ${absent%, }."
  [ -z "$lost$absent" ]
)

check_packages() (
  if [ "${installed_by-}" = deb ] || { [ "${installed_by-}" != rpm ] && [ -s /var/lib/dpkg/status ]; }; then
    read_observed dpkg-query --show --showformat '${Package} ${Status}\n' || exit
    broken=$(echo "$q_observed" | awk '$3 != "ok" || $4 ~ /^half|unpacked/ { print $1 " is " $4 }')
  elif [ "${installed_by-}" = rpm ] || have rpm; then
    all=$(observe rpm -qa --qf '%{NAME} %{ARCH}\n') || exit
    broken=$(echo "$all" | awk '!/kernel|kmod|-kmp|^gpg-pubkey/ && seen[$0]++ == 1 { print $1 " is installed twice" }')
  else
    not_applicable
  fi
  [ -n "$broken" ] || exit 0
  summary="The package $(echo "$broken" | paste -sd , | sed 's/,/, /g')."
  # shellcheck disable=SC2086
  if is_occasion install && ! echo "$broken" | cut -d ' ' -f 1 | grep -vxF "$(
    package_family ${packages-} | cut -d ' ' -f 1
    for file in "${package_dir:-/nonexistent}"/*.deb; do dpkg-deb --field "$file" Package 2>/dev/null || true; done
  )" >/dev/null; then
    not_verified "$summary The installation will replace it."
  fi
  (lock_seconds=0 package_wait) 2>/dev/null || die "$summary A package manager is running; wait until it has finished."
  die "$summary"
)

# Prints the folders in which the service has files open for writing.
# It belongs in a substitution.
service_folders() {
  processes_max=50
  [ -n "${unit-}" ] || return 0
  set --
  for id in $(service_processes "$unit" | sort -n); do
    [ $# -ge "$processes_max" ] || set -- "$@" "/proc/$id/fd"
  done
  [ $# -gt 0 ] || return 0
  find "$@" -type l -perm -200 -lname '/*' -printf '%l\n' 2>/dev/null |
    awk '!/^\/(dev|proc|sys)\/| \(deleted\)$/ { sub(/\/[^\/]*$/, ""); if (!seen[$0]++) print }'
}

# A small file system, such as /run or /boot, is full only if it is also nearly used up.
# The minimum leaves room for one of etcd's log files, which have 64 MB.
check_space() (
  free_bytes_min=100000000 used_percent_max=90 free_inodes_min=100 installed_ratio=3
  if is_occasion install && [ -f "${package-}" ] && [ -f "${program-}" ]; then
    need_space "$(dirname "$(readlink -f "$program")")" $((installed_ratio * $(wc -c <"$package")))
  fi
  folders=$(
    service_folders || true
    existing_path "$QUORATE_DIR"
    ! is_occasion patch-os || printf '%s\n' /usr /boot /var/cache
  )
  printf '%s\n' "$folders" | xargs -d '\n' stat -fc '%S %a %b %c %d %i %n' 2>/dev/null |
    awk -v bytes="$free_bytes_min" -v percent="$used_percent_max" -v inodes="$free_inodes_min" '
      seen[$3 " " $6]++ { next }
      { at = substr($0, index($0, "/")) }
      $1 * $2 < bytes && 100 * $2 < (100 - percent) * $3 {
        printf "%s has only %d MB of free space.\n", at, $1 * $2 / 1000000
        full = 1
      }
      $4 && $5 < inodes { print at " has only " $5 " free inodes."; full = 1 }
      END { exit NR ? full : 2 }' || { [ $? = 2 ] && fail_unknown "The free space could not be read."; } ||
    exit
  [ -z "${q_sized_updates-}" ] || updates_fit "$q_sized_updates"
)

# FOLDER… Later steps run programs in these. dpkg runs the scripts of packages in its own folder.
check_exec() (
  [ "${installed_by-}" = container ] || [ ! -f "${program-}" ] || set -- "$@" "$(readlink -f "$program")"
  if is_occasion patch-os || { is_occasion install && [ "${installed_by-}" = deb ]; }; then
    [ ! -s /var/lib/dpkg/status ] || apt-config dump DPkg::Pre-Invoke | grep remount >/dev/null ||
      set -- "$@" /var/lib/dpkg/info
  fi
  [ $# -gt 0 ] || not_applicable
  for folder; do need_exec "$folder"; done
)

# 'POSSIBLE…' CERTAIN…
check_tools() (
  possible=$1
  shift
  if [ "${installed_by-}" = container ]; then # that path is inside the container
    for name; do
      shift
      [ "$name" = "${program-}" ] || set -- "$@" "$name"
    done
    possible=$(printf '%s\n' "$possible" | tr ' ' '\n' | grep -vxFe "${program-}") || true
  fi
  [ $# -gt 0 ] || not_applicable
  need_tools "$@"
  # shellcheck disable=SC2086
  lacking=$(need_tools $possible 2>&1) || not_verified "$lacking A later step may need this."
  echo "Found: $*"
)

check_no_validator() { not_verified "The system definition has no check of the configuration."; }

check_files() (
  if [ $# = 0 ] || ! is_root; then not_applicable; fi
  for file; do [ -s "$file" ] || die "$file is missing or empty."; done
)
