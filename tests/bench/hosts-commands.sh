# SPDX-License-Identifier: GPL-3.0-or-later
# The part of hosts.sh that measures what each everyday command costs the hosts of each system.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

readonly command_systems=${QUORATE_BENCH_SYSTEMS:-etcd keepalived galera patroni kubeadm}
readonly command_names=${QUORATE_BENCH_COMMANDS:-status updates preflight certificates plan restart patch}
readonly baseline=${QUORATE_BASELINE:+$(readlink -f "$QUORATE_BASELINE")}
declare -rA command_titles=([status]=status [updates]=updates [preflight]=preflight [certificates]='cert list' [plan]=plan
  [restart]='node restart' [patch]=patch)
small_version=1

# Each runs in $system, and fails unless the command has done its work.
command_status() { run_ctl status || (($? == best_status)); }
command_updates() { run_ctl updates; }
command_preflight() { run_ctl preflight; }
command_certificates() { run_ctl cert list || (($? == 3)); } # 3: the cluster has no TLS
command_plan() { run_ctl plan --procedure "$system-restart" -o - --param stabilisation=1s; }
command_restart() { run_ctl node restart "host-$follower" --yes --param stabilisation=1s; }
command_patch() { run_ctl patch --yes --param stabilisation=1s; }

as_baseline() { quoratectl=$baseline home=$folder/baseline "$@"; }

offer_small_package() {
  small_version=$((small_version + 1))
  lab repository "$(update_of small "$small_version")" >/dev/null
}

# A host numbers its own processes and threads.
last_process() { lab run "$1" cat /proc/sys/kernel/ns_last_pid; }
processes_since() { # host, an earlier last_process
  local highest
  highest=$(</proc/sys/kernel/pid_max)
  echo $((($(last_process "$1") - $2 + highest) % highest))
}

# Adds a command's wall time, the hosts' processor time and their new processes to the series NAME-wall, NAME-time,
# NAME-processes and NAME-busiest.
measure_on_hosts() { # name command…
  local host time=0 processes=0 busiest=0 started last=()
  for host in $hosts; do
    last[host]=$(last_process "$host")
    time=$((time - $(processor_microseconds "$host")))
  done
  measure "$1-wall" "${@:2}"
  for host in $hosts; do
    time=$((time + $(processor_microseconds "$host")))
    started=$(processes_since "$host" "${last[host]}")
    processes=$((processes + started)) busiest=$((started > busiest ? started : busiest))
  done
  record "$1-time" $((time / 1000))
  record "$1-processes" "$processes"
  record "$1-busiest" "$busiest"
}

measure_command() { # name of the series, name of the command
  [[ $2 != patch ]] || offer_small_package
  measure_on_hosts "$1" "command_$2"
  [[ $2 != patch ]] || on_each "$hosts" "dpkg-query -W small | grep -q '\s$small_version\$'"
}

# figure, series, unit, target of the ratio to the baseline
command_row() {
  local ours before ratio verdict=''
  ours=$(median "$2")
  if [[ -z $baseline ]]; then
    row "$1" "${ours%.*}$3 (n $(count "$2"))" "" "" "" ""
    return
  fi
  before=$(median "baseline-$2")
  ratio=$(awk -v a="$ours" -v b="$before" 'BEGIN { printf "%.2f", a / b }')
  [[ -z ${4:-} ]] || verdict=$(awk -v ratio="$ratio" -v target="$4" 'BEGIN { print ratio <= target ? "met" : "missed" }')
  row "$1" "${ours%.*}$3 (n $(count "$2"))" "${before%.*}$3" "$ratio" "${4:+≤ $4 ×}" "$verdict"
}

command_rows() { # name of the command
  local id=$system-$1 time_target='' processes_target='' many=1000
  case $id in patroni-preflight | patroni-restart) time_target=0.4 ;; esac
  [[ -z $baseline ]] || (($(median "baseline-$id-busiest" | cut -d . -f 1) <= many)) || processes_target=0.5
  command_row "$system: \`${command_titles[$1]}\`" "$id-wall" ' ms'
  command_row "The same: the hosts' processor time" "$id-time" ' ms' "$time_target"
  command_row "The same: the hosts' new processes" "$id-processes" '' "$processes_target"
  [[ $id != patroni-preflight ]] ||
    limit_row "The same: most processes" "$(largest "$id-processes")" processes 2600
}

ansible_updates() {
  # shellcheck disable=SC2086 # one name for each host
  run_ansible '-o ControlMaster=auto -o ControlPersist=2s' ansible all -i "$(printf 'host-%s,' $hosts)" --become \
    -m apt -a upgrade=dist --check
}

start_command_lab() {
  local host
  case $system in
    keepalived) new_lab 2 keepalived ;;
    patroni) new_lab 3 patroni 15 ;;
    *) new_lab 3 "$system" ;;
  esac
  printf '%s\n' 'Host *' '  KexAlgorithms curve25519-sha256' >>lab/ssh_config # the login is not what this compares
  [[ $system != galera ]] || on_each "$hosts" 'systemctl -q disable mariadb.socket' # it would block a reboot
  [[ $system != patroni ]] || for host in $hosts; do lab install "$host" python3-apt >/dev/null; done
  offer_small_package
  on_each "$hosts" 'dpkg -i /srv/repository/small_*.deb >/dev/null'
  follower=$(followers 2>/dev/null | tail -n 1)
  rm -rf baseline
  connect "$system" >/dev/null
  ctl updates --refresh >/dev/null
  [[ -z $baseline ]] || as_baseline connect "$system" >/dev/null
}

# The two builds take turns in going first.
measure_round() { # name of the command, round
  local id=$system-$1
  (($2 % 2 == 1)) || measure_command "$id" "$1"
  [[ -z $baseline ]] || as_baseline measure_command "baseline-$id" "$1"
  (($2 % 2 == 0)) || measure_command "$id" "$1"
  [[ $id != patroni-updates ]] || measure ansible-updates ansible_updates
}

bench_commands() {
  local system name round follower reason
  for system in $command_systems; do
    if [[ $system == kubeadm ]] && ! reason=$("$lab_script" build-kubeadm 2>&1); then
      row "kubeadm" "" "" "" "" "skipped: ${reason##*lab: }"
      continue
    fi
    export QUORATE_LAB_PROFILE=debian-12
    [[ $system != patroni ]] || QUORATE_LAB_PROFILE=newest
    start_command_lab
    for name in $command_names; do
      for ((round = 0; round < rounds; ++round)); do measure_round "$name" "$round"; done
      command_rows "$name"
      [[ $system-$name != patroni-updates ]] ||
        compare "The same: wall time, against Ansible's \`apt\` module in check mode" patroni-updates-wall ansible-updates ≤ 1
    done
  done
}
