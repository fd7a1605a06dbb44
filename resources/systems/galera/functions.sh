# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154,SC2030,SC2031 # settings and captured values are variables

# While systemd listens for the server, any connection starts it. Some of Debian's packages enable that.
starts_on_demand() { systemctl -q is-active -- "${unit%.service}.socket" 2>/dev/null; }

# The recovery of the position, which precedes each start, needs the port too.
stop_socket() { ! starts_on_demand || systemctl stop -- "${unit%.service}.socket"; }

check_socket() (
  socket=${unit%.service}.socket
  [ "$(systemctl is-enabled -- "$socket" 2>/dev/null)" != enabled ] ||
    die "$socket is enabled, so after a reboot the server would fail with \"Address already in use\"."
)

sql() {
  if starts_on_demand && ! service_pid >/dev/null; then echo "MariaDB is not running." >&2; return 1; fi
  timeout "${sql_seconds:-3}" mariadb -NBe "$1"
}
is_primary() { sql "show global status like 'wsrep_cluster_status'" 2>/dev/null | cut -f 2 | grep -qx Primary; }

# STATUS. A busy node also requests flow control, but keeps committing.
is_stalled() {
  stalled_seconds=2
  sleep "$stalled_seconds"
  committed=$(sql "show global status like 'wsrep_last_committed'") && printf '%s\n' "$1" | grep -qxF "$committed"
}

# Sets $arguments, the $defaults among them, and $options: NAME=VALUE for everything that the next start would get.
# shellcheck disable=SC2086 # one option a word
read_options() {
  [ "$kind" != arbiter ] || not_applicable
  arguments=$(unit_text=$(unit_lines) unit_command | grep '^--') || true
  defaults=$(printf '%s\n' "$arguments" | grep '^--defaults-') || true
  options=$({ my_print_defaults $defaults --mysqld; printf '%s\n' "$arguments"
    systemctl show-environment | grep '^_WSREP\|^MYSQLD_OPTS' | grep -o -e "--[^ ']*"; } |
    awk -F = 'sub(/^--(loose[-_])?/, "") { name = $1; gsub(/_/, "-", name); print name (NF > 1 ? substr($0, length(name) + 1) : "=on") }')
}
disk_option() { printf '%s\n' "$options" | value_of "$1"; }
is_on() { disk_option "$1" | grep -qix 'on\|true\|yes\|[1-9]'; }
data_folder() { disk_option datadir | grep . || echo /var/lib/mysql; }
provider_options() { disk_option wsrep-provider-options | tr -d ' ' | tr ';' '\n'; }

# A server without the Galera library is a plain MariaDB.
find_galera() (
  # shellcheck disable=SC2086
  facts=$(service_facts ${unit:-$service_units})
  unit=$(printf '%s\n' "$facts" | value_of unit)
  case $facts in '') exit 0 ;; *garb*) printf '%s\n' "$facts"; exit ;; esac
  read_options
  grep -qs libgalera "/proc/$(service_pid)/maps" || is_on wsrep-on || exit 0
  printf '%s\n' "$facts"
  { printf '%s\n' "$options"; provider_options; } | awk -F = -v data="$(data_folder)" '
    BEGIN { use["ssl-cert"] = "server"; use["ssl-ca"] = "CA"; use["socket.ssl_cert"] = "peer"; use["socket.ssl_ca"] = "peer CA" }
    $1 in use && $2 != "" { file[$1] = ($2 ~ /^\// ? "" : data "/") $2 }
    END { for (name in file) print "certificate=" use[name] "|" file[name] }' | sort
)

# The read waits for the cluster's earlier writes, so it fails on a node that is cut off.
probe_reads() {
  [ "$kind" != arbiter ] || not_verified "An arbiter cannot be asked."
  said=$(sql_seconds=0.9 sql 'set wsrep_sync_wait = 1; select count(*) from mysql.wsrep_cluster' 2>&1) && return
  case $said in *denied* | *'No such file'*) not_verified "$said" ;; *) die "$said" ;; esac
}

check_flags() {
  read_options
  for flag in wsrep-new-cluster wsrep-recover innodb-force-recovery; do
    ! is_on "$flag" || die "The option $flag is left over from a recovery, and would apply at the next start."
  done
  ! provider_options | grep -qi '^pc.bootstrap=[1ty]' || die "pc.bootstrap is left in wsrep_provider_options."
  is_on wsrep-on || die "wsrep_on is off in the configuration, so the server would start outside the cluster."
  disk_option wsrep-cluster-address | grep -q '://[^?]' || die "wsrep_cluster_address lists no members, so the server would form a cluster of its own."
}

# With --help, the server checks its options and exits. It gets an empty data folder, so the installed plugins have to be named.
validate_options() (
  set -f
  plugins=$(sql 'select group_concat(distinct dl separator ";") from mysql.plugin' 2>/dev/null | grep -vx NULL) || true
  messages=$([ -z "${trial:-}" ] || find "$trial/tree" -path '*/english/errmsg.sys' | sed 's|/english/.*||; q')
  code=0
  # shellcheck disable=SC2086 # one option a word
  said=$(isolated "$program" $arguments --datadir=/dev/shm --skip-log-error ${plugins:+"--plugin-load-add=$plugins"} \
    ${messages:+"--lc-messages-dir=$messages"} --help --verbose 2>&1 >/dev/null) || code=$?
  if error=$(printf '%s\n' "$said" | grep -vF '[Warning]' | grep -m 1 'unknown \(variable\|option\)\|while setting\|in config file\|defaults handling\|requires an arg'); then
    case $said in *"Can't open shared library"*) not_verified "A plugin could not be loaded for the test: ${error#*] }" ;; esac
    die "MariaDB would not start: ${error#*] }"
  fi
  [ "$code" = 0 ] || not_verified "$(printf '%s\n' "$said" | grep -v 'Warning\|Aborting' | tail -n 1)"
)

check_configuration() {
  read_options
  for file in "$(disk_option wsrep-provider)" "$(disk_option ssl-key)" "$(provider_options | value_of socket.ssl_key)"; do
    case $file in /*) as_unit test -r "$file" || die "The service $unit cannot read $file." ;; esac
  done
  if running=$(sql 'select @@wsrep_cluster_name' 2>/dev/null) && name=$(disk_option wsrep-cluster-name | grep .); then
    [ "$name" = "$running" ] || die "wsrep_cluster_name is $name in the configuration, but the cluster is named $running."
  fi
  with_next_program validate_options
}

# A node that was away for long needs a full copy.
check_state_transfer() {
  read_options
  case $(disk_option wsrep-sst-method) in '' | rsync*) need_tools rsync ;; maria*backup) need_tools mariabackup socat ;; *) not_applicable ;; esac
}

check_dump_space() {
  [ "$kind" != arbiter ] || not_applicable
  bytes=$(sql_seconds=50 sql 'select coalesce(sum(data_length), 0) from information_schema.tables') || not_verified "MariaDB did not report its size."
  need_space "$QUORATE_DIR" "$bytes"
}

check_series() {
  series=$(run_trusted "$program" --no-defaults --version | sed -n 's/.* Ver \([0-9]*\.[0-9]*\)\..*/\1/p' | grep .) || not_verified "$program did not report its version."
  case $target_version in '' | "$series".*) ;; *) die "MariaDB $series is installed, and $target_version is of another release series." ;; esac
}

no_primary() { ! is_primary || die "This node is in a primary component, so the cluster still exists."; }

# A server that waits for a primary component may ignore the request to stop. It has not opened its data for writing.
stop_node() {
  patience_seconds=10
  no_primary
  stop_socket
  if [ "$(service_property ActiveState)" = activating ]; then
    timeout "$patience_seconds" systemctl stop -- "$unit" || systemctl kill -s KILL -- "$unit"
  fi
  systemctl stop -- "$unit"
}

# Prints HISTORY:NUMBER, or "none" if Galera does not trust the data. After a crash, only InnoDB knows the number.
# shellcheck disable=SC2086 # one option a word
read_position() {
  stop_node
  read_options
  position=$(awk '$1 == "uuid:" { id = $2 } $1 == "seqno:" { print id ":" $2 }' "$(data_folder)/grastate.dat") || true
  case $position in
    '' | 00000000-*) position=none ;;
    *:-1) position=$(as_unit galera_recovery $defaults) ;;
  esac
  position=${position#*=}
  echo "${position%%,*}"
}

most_advanced() {
  [ "$(printf %s "$all_position" | wc -l)" = "$(echo "$nodes" | wc -w)" ] || die "The position of a node is missing, so the most advanced one is not known."
  known=$(printf %s "$all_position" | grep ':[0-9]*$' | sed 's/:\([0-9]*\)$/ \1/' | sort -k 3,3nr -k 1,1 | grep .) || die "No node has usable data. Restore a backup."
  [ "$(echo "$known" | cut -d ' ' -f 2 | sort -u | wc -l)" = 1 ] || die "The nodes have different histories, so you must choose one by hand: $(echo "$known" | xargs)"
  echo "${known%% *}"
}

# Every listed node is stopped by now, so whatever still listens was left out.
form_cluster() {
  connect_seconds=3
  first=$(most_advanced)
  echo "The most advanced node is $first."
  [ "$first" = "$node" ] && ! is_primary || return 0
  stop_node
  read_options
  for address in $(disk_option wsrep-cluster-address | sed 's|.*://||; s/?.*//; s/,/ /g'); do
    case ${address##*]} in *:*) ;; *) address=$address:4567 ;; esac
    # shellcheck disable=SC2016
    ! timeout "$connect_seconds" bash -c ': <"/dev/tcp/$0/$1"' "$(echo "${address%:*}" | tr -d '[]')" "${address##*:}" 2>/dev/null ||
      die "A member is still running at $address. Stop it, then start this recovery again."
  done
  as_unit sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' "$(data_folder)/grastate.dat"
  systemctl reset-failed -- "$unit" 2>/dev/null || true
  galera_new_cluster "$unit" || service_failure
}
