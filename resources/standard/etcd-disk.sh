# SPDX-License-Identifier: GPL-3.0-or-later
# What the etcd member of the service $unit would meet at its next start.
# Settings are variables, which some functions change for themselves.
# shellcheck shell=sh disable=SC2154,SC2030,SC2031,SC2034

etcd_is_on() {
  etcd_lookup "$1"
  case $value in [tTyY1]* | [oO][nN]) ;; *) false ;; esac
}

etcd_locate_data() {
  etcd_lookup name default
  etcd_lookup_file data-dir "$value.etcd"
  data_dir=$value
  etcd_lookup_file wal-dir
  wal_dir=$value
  data_dir=${data_dir%/} wal_dir=${wal_dir%/}
  wal_dir=${wal_dir:-$data_dir/member/wal}
}

# Sets $options, $data_dir and $wal_dir to those of the running member.
etcd_read_process() {
  pid=''
  etcd_read_pid || return
  pid=$q_etcd
  read_once 'options container data_dir wal_dir' etcd_examine_process "$pid"
}

etcd_examine_process() {
  process_read_container "$pid"
  container=$q_container
  etcd_read_options "$pid"
  etcd_locate_data
}

# Sets the same from the files, and $binary, $arguments, $environment and $config_file. If they do not tell how etcd
# starts, $unsure says why, and the running member fills the gaps. $etcd_defaults may have further variables.
etcd_read_disk() {
  unsure='' pid='' container='' config_file='' binary='' arguments='' unit_text=''
  if [ -z "${unit:-}" ] || [ "${installed_by:-}" = container ]; then
    unsure="etcd is not started directly by a systemd service."
    etcd_read_process || not_verified "$unsure"
    return
  fi
  unit_identify
  case $unit_load in
    not-found) die "This host has no service $unit." ;;
    masked) die "The service $unit is masked." ;;
  esac
  unit_read_text
  read_once 'unsure config_file binary arguments environment unit_start work_dir options data_dir wal_dir' \
    etcd_examine_unit "$unit" "${unit_loaded:-}" "${program:-}" "${etcd_defaults:-}" "${etcd_process:-}"
}

etcd_print_variable() { case $1 in ETCD_*=?*) printf '%s\n' "$1" ;; esac }
etcd_is_computed() { case $1 in *%[a-zA-Z]* | *[\$\`\;\|\>]*) ;; *) false ;; esac }

etcd_examine_unit() {
  unit_derive unit_print_environment && environment=$q_output || exit 1
  unit_derive unit_print_prefix && unit_start=$q_output || exit 1
  words=$(unit_command "$environment")
  [ -n "$words" ] || fail_unknown "The service $unit names no command."
  nl='
'
  work_dir=${unit_start##*"$nl"}
  # Red Hat's unit runs: bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd …"
  case $words in
    *"sh$nl-c$nl"*)
      words=$(printf '%s\n' "$words" | sed -n 3p | unit_words "$environment" |
        awk 'found || !/^(exec$|GO[A-Z]*=)/ { found = 1; print }')
      ;;
  esac
  binary=${words%%"$nl"*}
  [ "$binary" = "$words" ] || arguments=${words#*"$nl"}
  environment=$(each_line "${etcd_defaults:-}$nl$environment" etcd_print_variable)
  if ! { [ "${binary##*/}" = etcd ] || [ "$binary" = "${program:-}" ]; } ||
    { program_read_path "$binary" && program_read_interpreter "$q_program_path" && [ -n "$q_interpreter" ]; } ||
    etcd_is_computed "$arguments$nl$environment"; then
    unsure="The options of etcd are computed when the service $unit starts (through $binary)."
    if running=$(etcd_pid); then
      arguments=$(process_arguments "$running") environment=$(
        printf '%s\n' "$environment"
        process_environment "$running"
      )
    fi
  fi
  options=$(etcd_given "$environment" "$arguments")
  etcd_lookup_file config-file
  config_file=$value
  if [ -n "$config_file" ]; then
    has_access as_unit -r "$config_file" || die "The service $unit cannot read its configuration file $config_file."
    options=$(etcd_file_options "$config_file")
  fi
  etcd_locate_data
}

etcd_disk_options() (etcd_read_disk && printf '%s\n' "$options")

# CHECK. Until systemd is reloaded, a restart uses the unit as it was, and a reboot uses it as it is.
etcd_for_each_start() (
  etcd_read_disk || exit
  ("$@") || exit
  [ -z "$unsure" ] || not_verified "$unsure"
  [ "$unit_changed" = yes ] || exit 0
  said=$(
    exec 2>&1
    unit_loaded=yes
    etcd_read_disk
    need_check "$@"
  ) ||
    die "systemd still has an earlier version of the unit; run systemctl daemon-reload. $said"
)

etcd_check_flags() (
  etcd_is_on force-new-cluster || [ -n "$unsure" ] || exit 0
  places=$({
    printf '%s\n' "$config_file" "$binary"
    [ -z "$unit_text" ] || {
      unit_files
      unit_values EnvironmentFile | sed 's/^-//'
    }
  } |
    xargs -rd '\n' grep -Iils '^[^#;]*force.new.cluster\($\|[ "]\|[=:][ "]*[t1]\)' | xargs)
  etcd_is_on force-new-cluster || [ -n "$places" ] || exit 0
  die "force-new-cluster (ETCD_FORCE_NEW_CLUSTER) is set${places:+ in $places}." \
    "At its next start, this member would remove all the others."
)

etcd_has_data() {
  [ -f "$data_dir/member/snap/db" ] && { [ -n "$(find "$wal_dir/" -maxdepth 1 -name '*.wal')" ]; } 2>/dev/null
}

etcd_check_data() (
  wal_bytes=128000000 # etcd allocates two log files
  [ -z "$container" ] || exit 0
  if etcd_read_pid; then
    member=$(realpath -m "$data_dir/member")
    used=$(find "/proc/$q_etcd/fd" \( -lname '*/member/snap/db' -o -lname '*.wal' \) -printf '%l\n' 2>/dev/null |
      sed 's|/member/snap/db$||; s|/[^/]*\.wal$||' |
      grep -vxF -m 1 -e "$(realpath -m "$data_dir" "$wal_dir")" -e "${member%/member}") &&
      die "etcd has its data in $used, but would restart with $data_dir and $wal_dir. Check data-dir, wal-dir and name."
  elif [ -n "$unsure" ]; then
    exit 0
  fi
  etcd_has_data || die "The database or the log of this member is missing from $data_dir."
  if [ -z "$unsure" ]; then
    closed=$(
      as_unit find "$data_dir/" "$data_dir/member/snap" "$data_dir/member/snap/db" "$wal_dir/" \
        -maxdepth 0 ! -writable 2>&1
      as_unit find "$wal_dir/" -name '*.wal' ! -writable 2>&1
    ) || true
    [ -z "$closed" ] || die "The service $unit cannot write to its data: $(printf '%s\n' "$closed" | head -n 1)"
  fi
  need_space "$wal_dir" "$wal_bytes"
)

etcd_check_certificates() (
  etcd_read_disk
  [ -z "$unsure" ] || unit_start=''
  set --
  for side in '' client- peer- peer-client-; do
    case $side in peer*) listener=peer ;; *) listener=client ;; esac
    etcd_lookup "listen-$listener-urls"
    case $value in *https:*) ;; *) continue ;; esac
    cert=$(etcd_file "${side}cert-file") key=$(etcd_file "${side}key-file") ca=$(etcd_file "${side}trusted-ca-file")
    need_certificate "$ca"
    [ -n "$cert" ] || continue
    need_key_pair "$cert" "$key"
    set -- "$@" "$cert"
    # A bundle may keep a CA that has been replaced.
    [ -z "$ca" ] || [ "$(grep -c 'BEGIN CERTIFICATE' "$ca")" != 1 ] || set -- "$@" "$ca"
  done
  [ $# != 0 ] || not_applicable
  certificates_valid "$@"
)

# Prints the words that start a program as the service would start etcd.
etcd_launcher() {
  for words in "$unit_start" -i "$environment" "$1" "$arguments"; do print_line "$words"; done
}

# Picks the cause from the output of a failed start.
etcd_complaint() {
  awk '/^Usage/ { exit }
    /^[^ \t]/ && !/"level":"info"/ && !fatal { last = $0; fatal = /"level":"(fatal|panic)"| C \| |^panic/ }
    END { print last }' |
    sed 's/,"stacktrace".*//; s/^{.*"msg":"//; s/","error":"/: /; s/"}\{0,1\}$//; s/\\"/"/g; s/^[-0-9 :.]* [A-Z] | //' |
    cut -c 1-400
}

# etcd has no validator. This starts $program with the real options, but on a private network and with an empty,
# read-only data folder. It gets as far as that folder only if it accepts its options, certificates and addresses.
etcd_trial_start() (
  trial_seconds=15
  have ip || not_verified "The program ip is not installed."
  launch=$(etcd_launcher /proc/self/fd/9)
  read_host_addresses || true
  addresses=$q_outer_addresses
  logs=''
  ! has_line_starting log-outputs "$options" || logs=$(printf '%s\n' "$options" | awk -F , '
    sub(/^log-outputs[.0-9]*=/, "") { for (n = 1; n <= NF; n++) if ($n ~ /^\// && $n !~ /^\/dev\//) print $n }')
  exec 9<"$program"
  # The launcher changes to the service's user once the mounts are made.
  # shellcheck disable=SC2016
  code=0 said=$(program='' isolated sh -ec '
    echo "$7" >/proc/sys/net/ipv4/ip_nonlocal_bind || true
    for address in $2; do ip address add "$address" dev lo 2>/dev/null || true; done
    for log in $3; do [ ! -f "$log" ] || mount -n --bind /dev/null "$log"; done
    [ ! -d "$4/member" ] || { mount -n -t tmpfs none "$4/member"; mkdir "$4/member/wal"; }
    [ ! -d "$5" ] || { mount -n -t tmpfs none "$5"; : >"$5/0.wal"; }
    echo "trial begins"
    printf "%s\n" "$1" | xargs -d "\n" timeout -s KILL "$6"' \
    sh "$launch" "$addresses" "$logs" "$data_dir" "$wal_dir" "$trial_seconds" \
    "$(observe cat /proc/sys/net/ipv4/ip_nonlocal_bind)" 2>&1) || code=$?
  case $said in *'cannot access data directory'*) exit 0 ;; esac
  complaint=$(printf '%s\n' "$said" | etcd_complaint)
  case $said in
    *'trial begins')
      printf '%s\n' "$options" | grep -q '^log-output' || fail_unknown "$program printed nothing in a trial start."
      not_verified "etcd logs elsewhere, so the result of a trial start is not known."
      ;;
    *'read-only file system'* | *'terminated by signal 9'* | *"can't find journal"*)
      not_verified "A trial start ended early: $complaint"
      ;;
    *'trial begins'*) die "etcd would not start: $complaint" ;;
    *)
      [ "$code" = 213 ] || fail_unknown "A trial start could not be prepared: $complaint"
      not_verified "$complaint"
      ;;
  esac
)

etcd_check_start() (
  case $binary in
    /*) [ -x "$binary" ] || die "The service $unit starts $binary, which is missing or not executable." ;;
  esac
  [ -z "$unsure" ] || exit 0
  # The others keep calling the URL that is registered with them.
  url=$(etcd_read_process && etcd_read_members && echo "$own_url") ||
    ! etcd_is_up || fail_unknown "etcd did not list its members."
  if [ -n "$url" ] && have ip && etcd_is_local "$url"; then
    etcd_listens_at "$url" || die "The other members call $url, but listen-peer-urls does not include it."
  fi
  [ -n "${package:-}" ] && [ -n "${program:-}" ] || program=$(command -v -- "$binary")
  with_next_program etcd_trial_start
)

# All of these checks, for a system that has an etcd member beside it.
etcd_can_restart() (
  doubt=''
  for check in 'etcd_for_each_start etcd_check_flags' 'etcd_for_each_start etcd_check_data' etcd_check_certificates \
    etcd_check_peers 'etcd_for_each_start etcd_check_start' service_startable; do
    code=0 said=$(package='' target_version='' $check 2>&1) || code=$?
    case $code in 0 | 214) ;; 213) doubt=$said ;; 216) fail_unknown "$said" ;; *) die "$said" ;; esac
  done
  [ -z "$doubt" ] || not_verified "$doubt"
)

# After etcd_read_disk. The data folder itself may be a mount point, so it stays.
etcd_move_data_aside() (
  suffix=before-$(date -u +%Y%m%dT%H%M%SZ)
  for folder in "$data_dir/member" "$wal_dir"; do
    [ -e "$folder" ] || continue
    mv -T "$folder" "$folder.$suffix" || exit
    keep_record "$folder.$suffix"
    echo "Moved $folder to $folder.$suffix."
  done
)
