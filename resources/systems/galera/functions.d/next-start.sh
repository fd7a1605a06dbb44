# SPDX-License-Identifier: GPL-3.0-or-later
# Whether the server would start with what is on disk, and rejoin the cluster.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015 # settings are variables, and the library reads others

check_flags() {
  read_options
  for flag in wsrep-new-cluster wsrep-recover innodb-force-recovery; do
    ! is_on "$flag" || die "The option $flag is left over from a recovery, and would apply at the next start."
  done
  ! provider_options | grep -qi '^pc.bootstrap=[1ty]' || die "pc.bootstrap is left in wsrep_provider_options."
  is_on wsrep-on || die "wsrep_on is off in the configuration, so the server would start outside the cluster."
  disk_option wsrep-cluster-address | grep -q '://[^?]' ||
    die "wsrep_cluster_address lists no members, so the server would form a cluster of its own."
}

# With --help, the server checks its options and exits.
# It gets an empty data folder, so the installed plugins have to be named.
validate_options() (
  set -f
  # Outside a primary component, only a session that does not replicate may read a table.
  plugins=$(ask_server 'set session wsrep_on = 0; select group_concat(distinct dl separator ";") from mysql.plugin' |
    grep -vx NULL) || true
  messages=$([ -z "${trial:-}" ] || find "$trial/tree" -path '*/english/errmsg.sys' | sed 's|/english/.*||; q')
  # shellcheck disable=SC2086 # one option a word
  said=$(
    exec 3>&1
    {
      isolated "$program" $arguments --datadir=/dev/shm --skip-log-error ${plugins:+"--plugin-load-add=$plugins"} \
        ${messages:+"--lc-messages-dir=$messages"} --help --verbose || echo "status $?" >&2
    } 2>&3 | sed -n 's/^datadir .*/options listed/p'
  )
  if error=$(printf '%s\n' "$said" | grep -vF '[Warning]' |
    grep -m 1 'unknown \(variable\|option\)\|while setting\|in config file\|defaults handling\|requires an arg'); then
    case ${trial:+next}:$said in
      next:*"Can't open shared library"*) not_verified "A plugin could not be loaded for the test: ${error#*] }" ;;
    esac
    case $error in *'in config file'*) die "MariaDB would skip the rest of an option file: ${error#error: }" ;; esac
    die "MariaDB would not start: ${error#*] }"
  fi
  last=$(printf '%s\n' "$said" | grep -v 'Warning\|Aborting\|^status \|^options listed' | tail -n 1)
  case $said in
    *'status 213'*) not_verified "$last" ;;
    *'status '[0-9]*) fail_unknown "$program failed to test its options. $last" ;;
    *'options listed'*) ;;
    *) fail_unknown "$program did not list its options." ;;
  esac
)

# NAME. Prints its value in the server that runs.
running_option() { read_value "$1" "$running_options" && printf '%s\n' "$q_value"; }

# PATH. The server takes a relative one from its data folder.
server_path() { case $1 in '' | /*) printf '%s\n' "$1" ;; *) printf '%s\n' "$(data_folder)/$1" ;; esac }
disk_file() { server_path "$(disk_option "$1")"; }
provider_file() { server_path "$(provider_options | value_of "$1")"; }

# With --help, the server opens none of these.
check_named_files() {
  need_key_pair "$(disk_file ssl-cert)" "$(disk_file ssl-key)"
  need_certificate "$(disk_file ssl-ca)"
  if ! provider_options | grep -qiE '^socket.ssl=([0nf]|off)'; then
    need_key_pair "$(provider_file socket.ssl_cert)" "$(provider_file socket.ssl_key)"
    need_certificate "$(provider_file socket.ssl_ca)"
  fi
  keys=$(disk_file file-key-management-filename)
  need_readable "$keys" "$(disk_file ssl-crl)" "$(disk_file init-file)" \
    "$(server_path "$(disk_option file-key-management-filekey | sed -n 's/^FILE://p')")"
  [ ! -f "$keys" ] || [ "$(head -c 8 "$keys")" = Salted__ ] ||
    awk '/^[ \t]*[0-9]+;[0-9a-fA-F]/ { found = 1; next } !/^[ \t\r]*(#|$)/ { bad = 1 } END { exit bad || !found }' \
      "$keys" || die "$keys is not a list of encryption keys."
}

# The unit's shell calls galera_recovery if that exists, so the standard check does not see it.
check_libraries_and_scripts() {
  if pid=$(service_pid); then
    library_path=$(process_library_path "$pid")
  else
    library_path=$(unit_environment | value_of LD_LIBRARY_PATH)
  fi
  provider=$(disk_option wsrep-provider)
  case $provider in
    '' | none) die "wsrep_provider names no library, so the server would start outside the cluster." ;;
    /*) need_library "$provider" ;;
  esac
  recovery=$(printf '%s\n' "$unit_text" | grep -o '/[-/.[:alnum:]_]*/galera_recovery' | tail -n 1)
  [ ! -e "$recovery" ] || need_program "$recovery"
  plugin_folder=$(disk_option plugin-dir | grep . || running_option plugin_dir)
  for name in $(printf '%s\n' "$options" | sed -En 's/^plugin-load(-add)?=//p' | tr ';' '\n' | sed 's/.*=//'); do
    # The server tolerates a plugin that is missing, so only those count that it uses now.
    file=${plugin_folder%/}/${name%.so}.so
    ! grep -qsF "/${file##*/}" "/proc/$pid/maps" || need_library "$file"
  done
}

# An option file that is lost leaves a valid configuration.
check_kept_options() {
  name=$(disk_option wsrep-cluster-name)
  running=$(running_option wsrep_cluster_name)
  [ "${name:=my_wsrep_cluster}" = "$running" ] ||
    die "wsrep_cluster_name is $name in the configuration, but the cluster is named $running."
  for name in ssl_cert file_key_management_filename; do
    [ -z "$(running_option "$name")" ] || printf '%s\n' "$options" | grep -q "^$(echo "$name" | tr _ -)=" ||
      die "The server runs with $name, but no option file that it can read sets that any more."
  done
  case $(running_option wsrep_ssl_mode):$(running_option wsrep_provider_options) in
    SERVER* | *'socket.dynamic = '[1tTyY]*) ;;
    *'socket.ssl = '[1tTyY]*)
      provider_options | grep -q '^socket.ssl_' ||
        die "The members use TLS, but no option file that the server can read has socket.ssl_cert any more."
      ;;
  esac
}

check_configuration() {
  read_options
  running_options=$(ask_server "show global variables where variable_name rlike
    '^(wsrep_(cluster_name|provider_options|ssl_mode)|ssl_cert|file_key_management_filename|(plugin_|data)dir)\$'" |
    tr '\t' =)
  check_named_files
  is_repair || check_libraries_and_scripts
  if service_is_active; then
    check_kept_options
    running=$(realpath -m "$(running_option datadir)")
    next=$(data_folder)
    [ "$next" = "$running" ] || die "MariaDB has its data in $running, but would restart with $next."
  fi
  # Galera reads its own options only at a real start.
  ! is_trying_edits || for option in $(provider_options | cut -d = -f 1); do
    grep -qrFe "$option" "$(secured_folder "$target_version")/configuration" || die "$option cannot be tried."
  done
  with_next_program validate_options
}

# A node that was away for long needs a full copy. The script runs at every join, in case it does.
check_state_transfer() {
  read_options
  method=$(disk_option wsrep-sst-method)
  case ${method:=rsync} in
    rsync*) set -- rsync ;;
    maria*backup) set -- mariabackup socat ;;
    *) not_applicable ;;
  esac
  need_tools "$@"
  ! is_repair || return 0
  for tool; do need_program "$(command -v "$tool")"; done
  script=$(program_beside "$server" "wsrep_sst_$method") || die "wsrep_sst_$method is missing or cannot be run."
  need_program "$script"
  need_shell_syntax "$(program_interpreter "$script")" "${script%/*}/wsrep_sst_common"
}
