# SPDX-License-Identifier: GPL-3.0-or-later
# What a kubelet's container runtime would meet at its next start. $unit is the runtime's service here.
# shellcheck shell=sh disable=SC2154,SC2030,SC2031 # the callers set variables

# PROGRAM OPTION, with which it prints its version
runtime_need_program() (
  path=$(command -v -- "$1") || die "$unit needs the program $1, which is missing or not executable."
  need_program "$path"
  said=$(run_trusted "$path" "$2" 2>&1 </dev/null) ||
    die "$unit needs $path, which does not run: $(printf '%s\n' "$said" | tail -n 1 | cut -c 1-200)"
  [ -n "$said" ] || fail_unknown "$path did not report its version."
)

# ARGUMENT… Runs the command line $words with a subcommand that prints the configuration.
runtime_configuration() (
  IFS='
'
  set -f
  # shellcheck disable=SC2086 # one word a line
  said=$(run_trusted $words "$@" 2>&1) ||
    die "$unit rejects its configuration: $(printf '%s\n' "$said" | tail -n 1 | cut -c 1-300)"
  printf '%s\n' "$said"
)

# PATTERN. Prints the values in $dump whose TABLE.KEY ends with it, without quotes and brackets.
containerd_values() {
  printf '%s\n' "$dump" | awk -F = -v pattern="[.]$1\$" '
    { gsub(/["\047 ]/, ""); is_table = /^\[/; gsub(/[][]/, "") }
    is_table { table = $0 }
    table "." $1 ~ pattern && $2 != "" { gsub(/,/, "\n", $2); print $2 }'
}

# PATTERN DEFAULT
containerd_value() {
  last=''
  each_line "$(containerd_values "$1")" containerd_note_value
  printf '%s\n' "${last:-$2}"
}
containerd_note_value() { last=$1; }

# containerd starts without its $file too, but then with the defaults. Each container keeps the options that it got.
containerd_check_lost_options() (
  state=$(containerd_values state | head -n 1)
  used=$(cat "$state"/io.containerd.runtime.v2.task/k8s.io/*/options.json 2>/dev/null) || true
  case $used:$(containerd_values SystemdCgroup) in
    *'"systemd_cgroup":true'*'}:'*true*) ;;
    *'"systemd_cgroup":true'*)
      [ "$(kubelet_option cgroup-driver)" != systemd ] ||
        die "The containers run with SystemdCgroup = true, which the kubelet needs, but $file no longer sets it."
      ;;
  esac
  case $used in
    *'"binary_name"'*) grep -qs '^[^#]*=' "$file" || die "containerd was started with $file, which is gone or empty." ;;
  esac
)

# The first file by name counts.
containerd_check_network() (
  folder=$(containerd_value cni.conf_dir /etc/cni/net.d)
  for file in "$folder"/*; do
    case $file in *.conf | *.conflist | *.json) ;; *) continue ;; esac
    fields=$(json_flatten <"$file") || die "containerd cannot parse the network configuration $file."
    places=$(containerd_values 'cni.bin_dirs?' | paste -sd :)
    names=$(printf '%s\n' "$fields" | sed -En 's/^(plugins\.[0-9]+\.)?(ipam\.)?type=//p')
    [ "$(containerd_values cni.use_internal_loopback)" = true ] || names="$names loopback"
    for name in $names; do
      path=$(PATH=$places && command -v -- "$name") ||
        die "Pods need the network plugin $name, but $places has no such program."
      need_program "$path"
    done
    exit 0
  done
  die "containerd has no network configuration in $folder."
)

containerd_can_start() (
  named=$(printf '%s\n' "$words" | kubernetes_flags | sed 's/^c=/config=/' | value_of config)
  file=${named:-/etc/containerd/config.toml} verb=dump
  [ -n "$named" ] || [ -e "$file" ] || verb=default
  dump=$(runtime_configuration config "$verb") || exit
  ! containerd_values disabled_plugins | grep -E '(^|\.)cri($|\.)' >/dev/null ||
    die "The configuration of containerd disables the plugin cri, which the kubelet needs."
  containerd_check_lost_options || exit
  default=runtimes.$(containerd_value default_runtime_name runc)
  if [ "$(containerd_value "$default.runtime_type" '')" = io.containerd.runc.v2 ]; then
    runtime_need_program "$(containerd_value "$default.runtime_path" containerd-shim-runc-v2)" -v || exit
    runtime_need_program "$(containerd_value "$default.options.BinaryName" runc)" --version || exit
  fi
  for file in $(containerd_values base_runtime_spec); do
    json_flatten 2>/dev/null <"$file" >/dev/null || die "containerd needs $file, which is missing or not JSON."
  done
  containerd_check_network
)

# After kubelet_read_disk.
kubelet_check_runtime() (
  socket=$(kubelet_option container-runtime-endpoint /run/containerd/containerd.sock)
  socket=${socket#unix://}
  case $socket in
    */containerd.sock) unit=containerd ;;
    */crio.sock) unit=crio ;;
    *) unit='' ;;
  esac
  # A reboot may be meant to bring a stopped runtime back.
  if [ -z "$unit" ] || service_is_active; then
    [ -S "$socket" ] || die "The kubelet would look for its container runtime at $socket, where none listens."
  fi
  [ -n "$unit" ] || not_verified "Quorate can check only containerd and CRI-O, and not the runtime at $socket."
  if [ -S "$socket" ] && ! service_is_active; then
    not_verified "The runtime at $socket does not belong to the service $unit."
  fi
  service_startable "$unit" || exit
  environment=$(unit_environment) || exit
  words=$(unit_command "$environment" | grep .) || die "The service $unit names no command."
  binary=$(printf '%s\n' "$words" | head -n 1)
  [ "${binary##*/}" = "$unit" ] || not_verified "The service $unit starts through $binary."
  PATH=$(printf '%s\n' "$environment" | value_of PATH | sed 's/.$/&:/')$PATH:${binary%/*}
  runtime_need_program "$binary" --version || exit
  if [ "$unit" = crio ]; then runtime_configuration config >/dev/null; else containerd_can_start; fi
)
