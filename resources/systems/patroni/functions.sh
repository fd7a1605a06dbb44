# SPDX-License-Identifier: GPL-3.0-or-later
# Settings are variables, which some functions change for the library.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

patroni_api() {
  [ "$insecure" != true ] || set -- -k "$@"
  curl -q -gsS -m 2 --noproxy '*' --proto =http,https ${ca_file:+--cacert "$ca_file"} \
    ${cert_file:+--cert "$cert_file" --key "${key_file:-$cert_file}"} "$@"
}

# PID FILE-OR-FOLDER. Prints Patroni's configuration as KEY=VALUE lines, including passwords. Its variables win.
patroni_configuration() {
  [ -e "$2" ] || sed -zn 's/^PATRONI_CONFIGURATION=//p' "/proc/$1/environ" | tr -d '\0' | yaml_flatten
  for part in "$2" "${2:-/dev/null}"/*.y*ml; do [ ! -f "$part" ] || yaml_flatten <"$part"; done
  tr '\n\0' ' \n' <"/proc/$1/environ" | patroni_variables_as_keys
}

# It replaces the calling shell, which saves each poll a process, so it belongs in a pipeline.
patroni_variables_as_keys() {
  exec awk -F = '
    sub(/^PATRONI_/, "") { name = tolower($1); sub(/_/, ".", name); print name substr($0, length(name) + 1) }'
}

# TEXT FUNCTION. Calls it with each line that is not empty. A pipe would need a subshell, and bash 4 writes a
# here-document to disk.
each_line() {
  line_flags=$- line_separators=$IFS IFS='
'
  set -f
  for line in $1; do "$2" "$line"; done
  IFS=$line_separators
  case $line_flags in *f*) ;; *) set +f ;; esac
}

# KEY… Sets $option to the first that has a value. These functions need $pid and its $configuration.
patroni_lookup() {
  for option_key; do
    option=''
    each_line "$configuration" patroni_note_option
    [ -z "$option" ] || return 0
  done
  return 1
}
patroni_note_option() { case $1 in "$option_key="*) option=${1#*=} ;; esac }

patroni_option() { patroni_lookup "$@" && printf '%s\n' "$option"; }
patroni_file() { ! patroni_lookup "$@" || process_path "$pid" "$option" || true; }
patroni_listener() {
  patroni_option "$1" | sed -E 's/,.*:/:/; s/^(0\.0\.0\.0|\*)?(:[0-9]+)?$/127.0.0.1\2/; s/^\[?::\]?:/[::1]:/'
}

# Prints the section of the configuration that names Patroni's store.
patroni_store_name() {
  printf '%s\n' "$configuration" | sed -En 's/^(etcd3?|consul|zookeeper|exhibitor|kubernetes|raft)\..*/\1/p' | sort |
    head -n 1
}

# Prints the URL and files with which the REST API answers, or else the likeliest ones.
patroni_connect() (
  served=$(patroni_file restapi.certfile) \
  insecure=${insecure:-$(patroni_option ctl.insecure | sed -En 's/^(true|yes|on)$/true/Ip')}
  [ -n "$cert_file" ] || [ "$(patroni_option restapi.verify_client)" != required ] ||
    cert_file=$(patroni_file ctl.certfile restapi.certfile) \
    key_file=${key_file:-$(patroni_file ctl.keyfile restapi.keyfile)}
  authority=${ca_file:-$(patroni_file ctl.cacert restapi.cafile)} scheme=http${served:+s}
  set -- "${endpoint:-$scheme://$(patroni_listener restapi.listen)}" \
    "${endpoint:-$scheme://$(patroni_option restapi.connect_address)}"
  printf '%s\n' "insecure=$insecure" "cert-file=$cert_file" "key-file=$key_file" "endpoint=$1" "ca-file=$authority"
  # With an expired certificate, neither URL answers.
  [ -z "$served" ] || [ "$insecure" = true ] ||
    ! openssl x509 -noout -checkip 127.0.0.1 -in "$served" 2>/dev/null | grep -q NOT ||
    case $1 in *//127.0.0.1:*) printf '%s\n' "endpoint=$2" ;; esac
  for ca_file in "$authority" ${served:+"" "$served"}; do
    for endpoint; do
      patroni_api -o /dev/null --url "$endpoint/liveness" 2>/dev/null
      case $? in
        0)
          printf '%s\n' "endpoint=$endpoint" "ca-file=$ca_file"
          exit
          ;;
        28) exit ;;
      esac
    done
  done
)

# KEY… Like patroni_file, for a path that may be relative to the $data folder.
postgres_file() (
  file=$(patroni_option "$@") || exit 0
  case $file in /*) process_path "$pid" "$file" ;; *) printf '%s\n' "$data/$file" ;; esac
)

# Prints them as etcd_certificates does. Without a certificate under ctl, the members present the REST
# API's to each other.
patroni_certificates() (
  url=https://$(patroni_listener restapi.listen) client=$(patroni_file ctl.certfile)
  server="key=$(patroni_file restapi.keyfile restapi.certfile)|served=$url"
  server="$server|names=$url,https://$(patroni_option restapi.connect_address restapi.listen)"
  case $client:$(patroni_option restapi.verify_client) in
    :required | :optional) server="$server|usages=server,client" ;;
  esac
  printf 'certificate=%s\n' "server|$(patroni_file restapi.certfile)|$server|trusted-by=CA" \
    "CA|$(patroni_file restapi.cafile)" "CA|$(patroni_file ctl.cacert)" \
    "client|$client|key=$(patroni_file ctl.keyfile ctl.certfile)|usages=client|trusted-by=CA" \
    "client|$cert_file|key=${key_file:-$cert_file}|usages=client|trusted-by=CA" \
    "${dcs%3} CA|$etcd_ca_file" \
    "${dcs%3} client|$etcd_cert_file|key=${etcd_key_file:-$etcd_cert_file}|usages=client|trusted-by=${dcs%3} CA"
)

# Prints PostgreSQL's programs, package and certificates, and whether this replica is configured to stay behind.
patroni_database() (
  data=$(patroni_file postgresql.data_dir) folder=$(patroni_file postgresql.config_dir postgresql.data_dir)
  server=$(sed 's/ .*//; q' "$data/postmaster.opts")
  printf '%s\n' "bin-dir=${server%/*}"
  package_owner "$server" | sed 's/.* /postgresql-package=/'
  printf '%s\n' "cannot-major=$(major_unsupported)"
  {
    printf '%s\n' "$configuration" | sed -n 's/^postgresql\.[a-z_]*\.//p'
    cat "$data/postgresql.auto.conf"
  } |
    sed -n "s/^recovery_min_apply_delay *= *'\{0,1\}0*[1-9].*/delayed=yes/p"
  configuration=$configuration$(
    printf '\nssl_cert_file=server.crt\nssl_key_file=server.key\n'
    sed -En "s/^\s*(ssl[a-z_]*)[ =]+'?([^'#]*[^'#[:space:]])?.*/\1=\2/p" "$folder/postgresql.base.conf" \
      "$(patroni_file postgresql.custom_conf)" "$folder/postgresql.conf" "$data/postgresql.auto.conf"
  )
  patroni_option ssl | grep -qixE 'on|true|yes|1' || exit 0
  url=postgresql://$(patroni_listener postgresql.listen | sed '/:[0-9]*$/!s/$/:5432/') \
  replica=postgresql.authentication.replication
  server_fields="served=$url|trusted-by=PostgreSQL replication CA"
  printf 'certificate=PostgreSQL %s\n' "server|$url" "CA|$(postgres_file ssl_ca_file)" \
    "server|$(postgres_file ssl_cert_file)|key=$(postgres_file ssl_key_file)|$server_fields"
  file=$(postgres_file "$replica.sslrootcert" replication.sslrootcert)
  [ ! -f "$file" ] || printf '%s\n' "certificate=PostgreSQL replication CA|$file"
  file=$(postgres_file "$replica.sslcert" replication.sslcert)
  client_fields='usages=client|trusted-by=PostgreSQL CA'
  [ ! -f "$file" ] || printf '%s\n' \
    "certificate=PostgreSQL replication|$file|key=$(postgres_file "$replica.sslkey" replication.sslkey)|$client_fields"
)

# Prints the service of the etcd member that runs beside Patroni, if there is one.
patroni_store_unit() { case $kind in member | delayed) patroni_stopped_unit etcd ;; esac }

# NAME. Prints the service that is set up to run this program.
# The package alone, without a configuration, does not count.
patroni_stopped_unit() (
  {
    systemctl show --all -p Id --value "*$1*.service"
    grep -lsE "^ExecStart=.*[/ ]$1( |\$)" /etc/systemd/system/*[!@].service /lib/systemd/system/*[!@].service
  } | grep -o '[^/]*$' | sort -u |
    while read -r name; do
      file=$(service_property ExecStart "$name" | sed -n "s|.*argv.*[/ ]$1 \([^ ]*\).*|\1|p")
      case $1:$file in
        *:) false ;;
        patroni:/*) [ -e "$file" ] ;;
        *) [ -n "$(service_property WantedBy "$name")" ] ;;
      esac && echo "${name%.service}"
    done | head -n 1
)

patroni_find() (
  if pid=$(process_find patroni patroni.py); then
    process_examine "$pid" patroni_facts || true
  else
    patroni_facts ''
  fi
)

# PID, which is empty if Patroni is stopped. Prints NAME=VALUE lines for discovery.
# Those about this host's etcd member start with "etcd-".
patroni_facts() (
  pid=$1
  have curl || echo 'problem=curl is not installed.'
  for pair in "config-file=$config_file" "program=$program" "ca-file=$ca_file" "cert-file=$cert_file" \
    "key-file=$key_file"; do
    [ -e "/${pair#*=}" ] || printf '%s\n' "missing=$pair"
  done
  dcs=etcd urls=
  if [ -n "$pid" ]; then
    process_facts "$pid"
    path=${program:-$(process_program "$pid")} \
    file=$(process_path "$pid" "$(process_arguments "$pid" | grep -m 1 '^[^-]')")
    case ${path##*/} in
      *python*)
        path=$(program_beside "$(head -zn 1 "/proc/$pid/cmdline" | tr -d '\0')" patroni)
        printf '%s\n' "program=$path" "installed-by=$(program_origin "$path" | sed 's/ /\npackages=/')"
        ;;
    esac
    configuration=$(patroni_configuration "$pid" "$file")
    dcs=$(patroni_store_name)
    urls=$(printf '%s\n' "$configuration" | sed -En 's/^etcd3?\.(hosts?|hosts\.[0-9]+|url|proxy)=//p' |
      tr -s "\"', " '\n' |
      sed -E "/^[][]?\$/d; s|[^/]*@||; s|/\$||; /:[0-9]+\$/!s/\$/:2379/
        /^https?:/!s|^|$(patroni_option "$dcs.protocol" | grep -x https || echo http)://|")
    : "${etcd_ca_file:=$(patroni_file "$dcs.cacert")}" "${etcd_cert_file:=$(patroni_file "$dcs.cert")}" \
      "${etcd_key_file:=$(patroni_file "$dcs.key")}"
    printf '%s\n' "config-file=$file" "member-name=$(patroni_option name)" "dcs=${dcs%3}" \
      "patronictl=$(program_beside "$path" patronictl)" "etcd-endpoint=$(printf %s "$urls" | tr '\n' ' ')" \
      "etcd-ca-file=$etcd_ca_file" "etcd-cert-file=$etcd_cert_file" "etcd-key-file=$etcd_key_file"
    patroni_certificates
    [ -z "$config_file" ] ||
      [ "$(patroni_configuration "$pid" "$config_file" | value_of scope)" = "$(patroni_option scope)" ] ||
      echo foreign=yes
    patroni_connect
    patroni_database 2>/dev/null
    printf '%s\n' "pooler=$(patroni_pooler)"
  else
    printf '%s\n' "stopped=$(patroni_stopped_unit patroni)" \
      "elsewhere=$([ -z "$unit" ] || (unit='' process_find patroni))"
  fi
  [ "${dcs%3}" = etcd ] || exit 0
  found=$(patroni_etcd "$etcd_endpoint" etcd_find)
  [ -n "$found" ] || {
    echo "etcd-stopped=$(patroni_stopped_unit etcd)"
    exit
  }
  # The etcd on this host may serve something else.
  ours=$(patroni_voters "$urls" 2>/dev/null | value_of header.cluster_id)
  configuration=$found
  etcd_ca_file=$(patroni_option ca-file) etcd_cert_file=$(patroni_option cert-file) \
  etcd_key_file=$(patroni_option key-file)
  own=$(patroni_voters "$(patroni_option endpoint)" 2>/dev/null | value_of header.cluster_id)
  [ "${ours:-$own}" = "${own:-$ours}" ] || {
    echo etcd-unrelated=yes
    exit
  }
  printf '%s\n' "$found" | sed 's/|trusted-by=/&etcd /; s/^certificate=/&etcd /; t; s/^/etcd-/'
)

# URL COMMAND… Calls one of the library's functions for etcd.
patroni_etcd() (
  patroni_use_etcd "$1"
  shift
  "$@"
)

# URL. Gives the library's variables their values for etcd, so it belongs in a subshell.
patroni_use_etcd() {
  endpoint=$1 ca_file=$etcd_ca_file cert_file=$etcd_cert_file key_file=$etcd_key_file unit='' installed_by=
}

# URLS. Prints etcd's member list from the first that has it. The status is 22 if etcd responds but refuses.
# It ends the calling shell.
patroni_voters() {
  set -f
  status=1 patience_seconds=3
  IFS=. read -r began _ </proc/uptime
  for url in $1; do
    patroni_use_etcd "$url"
    reply=$(etcd_members) ||
      case $? in 1) reply=$(etcd_http /v2/members -f) ;; *) false ;; esac &&
      {
        printf '%s\n' "$reply" | json_flatten
        exit
      }
    [ $? != 22 ] || status=22
    IFS=. read -r now _ </proc/uptime
    [ $((now - began)) -lt "$patience_seconds" ] || break
  done
  exit "$status"
}

# Prints the poll's answers etcd and voters. The other members are asked directly, because their hosts need not be
# connected.
patroni_poll_store() {
  patroni_use_etcd "$etcd_endpoint"
  code=0
  case $kind in *database) ;; *) etcd_health || code=$? ;; esac
  [ "$code" = 0 ] || etcd_pid >/dev/null || echo stopped
  next_answer "$code" voters
  [ "$dcs" = etcd ] && list=$(patroni_voters "$etcd_endpoint") || return
  printf '%s\n' "$list"
  own='' asked=' ' urls='' insecure=false
  each_line "$list" patroni_note_voter
  set -f
  # shellcheck disable=SC2086 # URLs have no spaces
  patroni_ask_each 'health=%{http_code} %{url_effective}' $urls
}

# LINE of the member list. Adds one URL of each other member to $urls.
patroni_note_voter() {
  member=${1#members.}
  member=${member%%.*}
  case $1 in
    header.member_id=*) case $kind in *database) ;; *) own=${1#*=} ;; esac ;;
    members.*.ID="$own") asked="$asked$member " ;;
    *//127.* | *//0.* | *//localhost* | *'//[::]'* | *'//[::1]'*) ;;
    members.*.clientURLs.*=http:* | members.*.clientURLs.*=https:*)
      case $asked in *" $member "*) ;; *) asked="$asked$member " urls="$urls ${1#*=}/health" ;; esac
      ;;
  esac
}

# Takes over the variables of the Patroni with $pid.
patroni_export() {
  eval "$(LC_ALL=C sed -zn "s/'/'\\\\''/g; s/^\(PATRONI_[A-Z0-9_]*\)=\(.*\)/export \1='\2'/p" "/proc/$pid/environ" |
    tr '\0' '\n')"
}

patroni_ctl() (
  pid=$(process_find patroni patroni.py) || die "Patroni is not running."
  patroni_ctl_with_store "$@"
)

# The same after patroni_read, for a command that needs no Patroni on this host.
patroni_ctl_with_store() (
  patroni_export
  # In a Citus cluster, patronictl must be told which group is meant.
  group=$(patroni_configuration "$pid" "$config_file" | value_of citus.group)
  action=$1
  shift
  set -- "$action" ${group:+--group "$group"} "$@"
  [ ! -e "$config_file" ] || set -- -c "$config_file" "$@"
  run_trusted "$(program_beside "$program" patronictl)" "$@"
)

# KEY=YAML. The REST API shows a change only after Patroni's next cycle.
patroni_configure() (
  config_wait_seconds=20
  before=$(patroni_api -f --url "$endpoint/config")
  patroni_ctl edit-config --force --quiet "--set=$1" || exit
  deadline=$(($(date +%s) + config_wait_seconds))
  while [ "$(patroni_api -f --url "$endpoint/config")" = "$before" ] && [ "$(date +%s)" -lt "$deadline" ]; do
    sleep 1
  done
)

# Prints "RANK PRIORITY URL HOST:PORT NAME" for the leader (rank 0), synchronous standbys (1), other candidates (2)
# and the rest (3).
patroni_members() { patroni_api -f --url "$endpoint/cluster" | patroni_listed | sort -k 1,1n -k 2,2nr; }

# The same for the list on standard input, unsorted. A missing URL becomes "-".
patroni_listed() {
  json_flatten | awk -F = '{ key = $1; sub(/^[^=]*=/, ""); v[key] = $0 }
    END { for (i = 0; (m = "members." i ".") "name" in v; i++) {
      priority = v[m "tags.failover_priority"] == "" ? 1 : v[m "tags.failover_priority"] + 0
      barred = priority <= 0 || v[m "tags.nofailover"] !~ /^(false)?$/ ||
        v[m "role"] !~ /_standby$/ && v[m "tags.noloadbalance"] !~ /^(false)?$/
      sub(/\/patroni$/, "", v[m "api_url"])
      print (v[m "role"] ~ /leader/ ? 0 : barred ? 3 : v[m "role"] ~ /_standby$/ ? 1 : 2), priority,
        (v[m "api_url"] == "" ? "-" : v[m "api_url"]),
        v[m "host"] ":" v[m "port"], v[m "name"] } }'
}

# URL. Prints the names of those that stream from this member.
patroni_followers() {
  patroni_api -f --url "$1/patroni" | json_flatten | awk -F = '{ key = $1; sub(/^[^=]*=/, ""); v[key] = $0 }
    END {
      for (i = 0; (r = "replication." i ".") "state" in v; i++)
        if (v[r "state"] == "streaming") print v[r "application_name"]
    }'
}

# Prints the names of all members that stream from another.
patroni_streaming() { patroni_members | while read -r _ _ url _; do patroni_followers "$url"; done; }

patroni_check_streaming() { patroni_streaming | grep -qxFe "$member_name" || die "The replica is not streaming."; }

patroni_check() {
  if [ "$kind" = witness ]; then
    service_check
  else
    patroni_api -f -o /dev/null --url "$endpoint/health" || service_failure
  fi
}

# Sets $pid, $configuration, and PostgreSQL's $data, $folder (of its configuration), $bin and $owner.
# Patroni may be stopped.
patroni_read() {
  pid=$(service_pid) || pid=$$
  configuration=$(patroni_configuration "$pid" "$config_file")
  patroni_lookup postgresql.data_dir || true
  data=$option
  case $data in [!/]*) data=$(process_path "$pid" "$data") ;; esac
  patroni_lookup postgresql.config_dir || option=$data
  folder=$option
  patroni_lookup postgresql.bin_dir ||
    option=${bin_dir:-$(sed -n '1s|/[^/ ]* .*||p' "$data/postmaster.opts" 2>/dev/null)} || true
  bin=$option
  [ -f "$data/PG_VERSION" ] && owner=$(stat -Lc %u "$data")
}

# A major upgrade changes the paths in Patroni's file. It may have been a colleague's, so the host is asked.
patroni_check_restored_paths() {
  saved=$(secured_folder "$target_version")/configuration$(readlink -m -- "$config_file")
  [ -n "$config_file" ] && [ -e "$saved" ] && patroni_read || not_applicable
  major=$(cat "$data/PG_VERSION") config_file=$saved
  patroni_read || [ -n "$data" ] || not_verified "The saved configuration names no data folder."
  [ "$(cat "$data/PG_VERSION" 2>/dev/null)" = "$major" ] ||
    die "The rollback would restore the data folder \"$data\", which has no data of PostgreSQL $major."
  [ -z "$bin" ] || [ "$owner" = 0 ] || postgres_run postgres -V 2>/dev/null | grep -q ") ${major}[^0-9]" ||
    die "The rollback would restore the programs in $bin, which are not those of PostgreSQL $major."
}

# Like patroni_read, for a replica whose data folder may be empty.
patroni_read_data_folder() { patroni_read || [ -n "$data" ] || fail_unknown "$config_file names no data folder."; }

patroni_needs_database() {
  [ "$kind" != witness ] || not_applicable
  [ "$installed_by" != container ] || not_verified "PostgreSQL runs in a container."
  patroni_read && return
  [ -n "$data" ] || [ ! -e "$config_file" ] || fail_unknown "$config_file names no data folder."
  ! postgres_is_up || fail_unknown "PostgreSQL is running, but its data folder was not found."
  not_verified "$config_file names no data folder that contains a database."
}

postgres_is_up() { [ "$(patroni_status state)" = running ]; }

# CHECK. For what a restart would interrupt. A server that is down has none of that, so its repair needs no consent.
postgres_check_if_up() (
  status=0
  (patroni_needs_database && "$1") || status=$?
  [ "$status" != 213 ] || postgres_is_up || not_applicable
  exit "$status"
)

# REASON. Ends a check to which PostgreSQL gave no answer. Only a server that is down has an excuse.
postgres_unanswered() {
  postgres_is_up || not_verified "PostgreSQL is not running."
  fail_unknown "$@"
}

# NAME ARGUMENT… Runs one of PostgreSQL's programs as its user. This and the other postgres functions need patroni_read.
postgres_run() (
  tool=$bin/$1
  shift
  cd / && [ "$owner" != 0 ] && run_as "$owner" "$tool" "$@"
)

# LINE of Patroni's configuration
postgres_export_login() {
  case ${1#postgresql.authentication.} in
    superuser.user=* | superuser.username=*) export PGUSER="${1#*=}" ;;
    superuser.password=*) export PGPASSWORD="${1#*=}" ;;
    superuser.sslmode=*) export PGSSLMODE="${1#*=}" ;;
    superuser.sslcert=*) export PGSSLCERT="${1#*=}" ;;
    superuser.sslkey=*) export PGSSLKEY="${1#*=}" ;;
    superuser.sslrootcert=*) export PGSSLROOTCERT="${1#*=}" ;;
  esac
}

# Sets the server's $host, $number and $socket, and exports the login with which Patroni signs in there.
postgres_sign_in() {
  [ -e "$data/postmaster.pid" ] || [ ! -x "$data" ] || die "PostgreSQL is not running."
  {
    read -r _
    read -r _
    read -r _
    read -r number
    read -r socket
    read -r host
  } <"$data/postmaster.pid" || exit
  case $host in '*' | 0.0.0.0 | ::) host=localhost ;; esac
  ! patroni_lookup postgresql.listen || case $option in *,127.0.0.1* | *,localhost*) host=localhost ;; esac
  ! patroni_lookup postgresql.use_unix_socket || case $option in [tTyY]* | on) host=${socket:-$host} ;; esac
  each_line "$configuration" postgres_export_login
}

# STATEMENT [SECONDS [DATABASE]]. Signs in as Patroni does.
postgres_query() (
  connect_seconds=4 query_seconds=${2:-2}
  postgres_sign_in
  export PGCONNECT_TIMEOUT="$connect_seconds" PGAPPNAME=quorate \
    PGOPTIONS="-c statement_timeout=${query_seconds}s -c search_path=pg_catalog" LC_ALL=C
  patroni_lookup postgresql.database || option=postgres
  export PGDATABASE="${3:-$option}"
  postgres_run psql -XwAtq -h "$host" -p "$number" -c "$1"
)

# QUERY. Prints its rows, which have one column. No answer is never taken for no rows.
postgres_rows() (
  rows=$(postgres_query "select 'asked' union all ($1)" "${q_request_seconds:-2}") || rows=''
  [ -n "$rows" ] || postgres_unanswered "PostgreSQL runs, but cannot be asked."
  printf '%s\n' "$rows" | sed '0,/^asked$/{//d}'
)

# HOST:PORT SECONDS. It needs no password, and also works with a pooler.
postgres_accepts() (
  said=$(postgres_run pg_isready -h "$(echo "${1%:*}" | tr -d '[]')" -p "${1##*:}" -t "$2") || refused=yes
  printf '%s\n' "$said" | grep . && [ -z "${refused-}" ]
)

# NAME. Prints its value in the files on disk. PostgreSQL fails if it rejects any of them.
postgres_setting() { postgres_run postgres -C "$1" -D "$data" --config-file="$folder/postgresql.conf"; }

# Sets $postmaster. It asks nothing, because the server may hang.
postgres_runs_as_primary() {
  [ ! -e "$data/standby.signal" ] && [ ! -e "$data/recovery.signal" ] && [ ! -e "$data/recovery.conf" ] &&
    { read -r postmaster <"$data/postmaster.pid" && read -r title <"/proc/$postmaster/comm"; } 2>/dev/null &&
    case $title in postgres | postmaster) ;; *) false ;; esac
}

# Prints "ROLE<tab>STATE<tab>HOST[:PORT]<tab>NAME" for each member in Patroni's store.
patroni_stored_members() (
  table=$(patroni_ctl_with_store list -f tsv) || exit
  printf '%s\n' "$table" | awk -F '\t' -v OFS='\t' '
    NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; next }
    { print $at["Role"], $at["State"], $at["Host"], $at["Member"] }'
)

# The store itself must name another leader.
# The processes are killed, because a suspended one that was resumed could commit again.
patroni_stop_former_primary() (
  [ "$kind" != witness ] || exit 0
  [ "$installed_by" != container ] || die "PostgreSQL runs in a container. Stop that container."
  patroni_read || die "$config_file names no data folder that contains a database."
  postgres_runs_as_primary || {
    echo "No primary runs on this node."
    exit 0
  }
  leader=$(patroni_stored_members | awk -F '\t' '$1 == "Leader" && $2 == "running" { print $4 }')
  [ -n "$leader" ] && [ -n "$member_name" ] ||
    die "Patroni's store does not confirm another running primary, so this one was left alone." \
      "If you are sure, run \"systemctl kill --signal KILL $unit\" here."
  [ "$leader" != "$member_name" ] || {
    echo "This node holds the leader lock, and was left alone."
    exit 0
  }
  # shellcheck disable=SC2046 # numbers
  kill -s KILL $(process_tree "$postmaster") $(service_pid) 2>/dev/null || true
  systemctl stop -- "$unit"
  echo "PostgreSQL was stopped, because $leader holds the leader lock. Its data is in $data."
)

# Prints NAME=VALUE lines about what a client would meet.
# A commit counts as stuck if it is still waiting at a second look.
patroni_service() {
  stuck_seconds=2 fresh_seconds=10
  { patroni_read && [ -x "$bin/psql" ]; } || die "psql or the data folder was not found."
  if postgres_runs_as_primary; then echo Primary=yes; fi
  [ "$(stat -f -c %a "$data")" != 0 ] || echo Full=yes
  case $pooler in
    '' | none) ;;
    *)
      postgres_accepts "$(echo "$pooler" | sed -E 's/^(\*|0\.0\.0\.0|\[::\]):/localhost:/')" 2 >/dev/null ||
        echo Pooler=down
      ;;
  esac
  waiting="from pg_stat_activity where wait_event = 'SyncRep' and query_start < now() - interval '$stuck_seconds s'"
  clients="(select count(*) from pg_stat_activity
    where backend_type = 'client backend' and application_name <> 'quorate')"
  # PostgreSQL 17 and the extension pg_failover_slots advance a replica's slots by themselves.
  idle_slots="(select string_agg(slot_type || ':' || slot_name, ' ' order by slot_name) from pg_replication_slots s
    where pg_is_in_recovery() and not active and not temporary and restart_lsn is not null
      and to_jsonb(s) ->> 'synced' is distinct from 'true'
      and not exists (select from pg_stat_activity where backend_type like 'pg_failover_slots%'))"
  facts=$(postgres_query "select unnest(array['Standbys=' || current_setting('synchronous_standby_names'),
    'Commit=' || current_setting('synchronous_commit'), 'ReadOnly=' || current_setting('default_transaction_read_only'),
    'Synchronous=' || (select count(*) from pg_stat_replication where sync_state in ('sync', 'quorum')),
    'Free=' || current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
      - $clients,
    'Standby=' || pg_is_in_recovery(), 'Clients=' || $clients, 'Limit=' || current_setting('max_connections'),
    'Fresh=' || (pg_last_xact_replay_timestamp() > now() - interval '$fresh_seconds s'),
    'Idle=' || $idle_slots,
    'Waiting=' || (select min(pid) $waiting)])") ||
    {
      [ -e "$data/postmaster.pid" ] || printf '%s\n' "Error=$(postgres_error)"
      exit 1
    }
  printf '%s\n' "$facts"
  each_line "$facts" patroni_note_left_slots
  case $facts in
    *Waiting=[0-9]*)
      sleep "$stuck_seconds"
      postgres_query "select 'Stuck=yes' $waiting and pid = ${facts##*Waiting=}"
      ;;
  esac
}

# Prints the last error of the past minute that is not about a client, from the journal or else from
# PostgreSQL's own log.
postgres_error() (
  logs=$(postgres_setting log_directory 2>/dev/null) || true
  case $logs in /*) ;; *) logs=$data/${logs:-log} ;; esac
  {
    find "$logs/" -maxdepth 1 -type f -user "$owner" -mmin -1 -exec tail -qn 50 {} + 2>/dev/null || true
    journalctl -q -o cat -n 500 --since -1min -u "$unit"
  } |
    grep -vE \
      'the database system is|terminating |connection to|could not (connect|receive|send)|authentication|no pg_hba' |
    awk '/LOG: +(invalid|unrecognized|syntax error|could not bind)/ { detail = $0; sub(/.*LOG: +/, ": ", detail) }
      /LOG: .* was terminated by signal / { error = $0; sub(/.*LOG: +/, "", error) }
      sub(/.*(FATAL|PANIC|CRITICAL)(: +|,[0-9A-Z]*,)/, "") { error = $0 detail; detail = "" }
      END { print substr(error, 1, 400) }'
)

# Patroni keeps running when PostgreSQL does not start.
# It may repair that in its next cycle, so only a lasting failure counts.
# A start that is merely slow is left to the steps that follow.
patroni_await_start() (
  [ "$kind" != witness ] || exit 0
  watch_seconds=60 failing_seconds=12 failed='' started=$(date +%s)
  while now=$(date +%s) && [ "$now" -lt $((started + watch_seconds)) ]; do
    [ -n "$(service_property Job)" ] || service_check || exit
    case $(patroni_api --url "$endpoint/patroni" 2>/dev/null | json_flatten | value_of state) in
      running) exit 0 ;;
      *failed* | crashed | stopped)
        if [ "$now" -ge $((${failed:=$now} + failing_seconds)) ] && patroni_read &&
          error=$(postgres_error | grep .); then
          die "PostgreSQL did not start. It reported: $error"
        fi
        ;;
    esac
    sleep 0.5
  done
)

# Prints the address of the connection pooler on this host, also if it should run but does not.
patroni_pooler() (
  if pid=$(unit='' process_find pgbouncer odyssey); then
    ss -Hltnp | awk -v pid="pid=$pid," 'index($0, pid) { print $4 }' | LC_ALL=C sort | head -n 1
  elif systemctl -q is-enabled pgbouncer 2>/dev/null; then
    awk -F '[ \t=,]+' '$1 == "listen_addr" { host = $2 } $1 == "listen_port" { port = $2 }
      END { if (host != "") print host ":" (port ? port : 6432) }' /etc/pgbouncer/pgbouncer.ini
  fi
)

# FORMAT URL… Requests them with one curl, and prints the format for each. Before version 7.68, curl takes them in turn.
patroni_ask_each() {
  format=$1 in_turn_seconds=1
  shift
  [ $# -gt 0 ] || return 0
  for url; do
    shift
    set -- "$@" -o /dev/null --url "$url"
  done
  patroni_api --parallel --parallel-immediate -w "$format\n" "$@" 2>/dev/null ||
    [ $? != 2 ] || patroni_api -m "$in_turn_seconds" -w "$format\n" "$@" 2>/dev/null || true
}

# Prints Patroni's list of members on one line, its synchronous_mode, and "SECONDS URL" for a connection to each other
# member's REST API (0 if it failed). The rest of the configuration may contain passwords.
patroni_cluster() {
  both=$(patroni_api -f --fail-early -w '\n' --url "$endpoint/cluster" --url "$endpoint/config") ||
    [ -n "$both" ] || exit
  list=${both%%[[:cntrl:]]*}
  printf '%s\n' "$list"
  case $both in
    "$list"*'"synchronous_mode": '*)
      mode=${both##*'"synchronous_mode": '}
      mode=${mode#'"'}
      echo "synchronous_mode=${mode%%[![:alnum:]]*}"
      ;;
  esac
  urls=''
  each_line "$(printf '%s\n' "$list" | patroni_listed)" patroni_note_peer
  set -f
  # shellcheck disable=SC2086 # URLs have no spaces
  patroni_ask_each '%{time_connect} %{url_effective}' $urls
}

# LINE of patroni_listed. Adds the REST API of another member to $urls.
patroni_note_peer() {
  url=${1#* * }
  [ "${url#* * }" = "$member_name" ] || [ "${url%% *}" = - ] || urls="$urls ${url%% *}/liveness"
}

# Prints the poll's answers host, patroni and cluster.
# Patroni 3.0.2 does not say whether a replica streams, so the WAL receiver is looked for.
patroni_poll_member() {
  printf '%s\n' "Now=$(date +%s)" "Nodes=$nodes"
  major_poll
  if grep -qsa '^postgres: \(.*: \)\{0,1\}wal \{0,1\}receiver' /proc/[0-9]*/cmdline; then echo Receiver=yes; fi
  next_answer 0 patroni
  [ "$kind" != witness ] || return 0
  patroni_api --fail-early -w '\n%{http_code}\n' --url "$endpoint/leader" --url "$endpoint/replica?lag=$max_lag"
  next_answer $? cluster
  patroni_cluster
}

# PATH. Prints the reply as KEY=VALUE lines. A Patroni that is down gives a plain failure; any other lack of a
# reply is unknown.
patroni_ask() (
  code=0
  reply=$(patroni_api --url "$endpoint/$1" 2>&1) || code=$?
  case $code in 7 | 52 | 56) exit 1 ;; esac
  printf '%s\n' "$reply" | json_flatten | grep . || fail_unknown "Patroni gave no valid reply at $endpoint/$1. $reply"
)

patroni_leads() {
  [ "$kind" != witness ] && patroni_status role >/dev/null &&
    patroni_api -f -o /dev/null --url "$endpoint/leader" 2>/dev/null
}
patroni_status() { patroni_ask patroni | value_of "$1"; }

# Prints the settings that wait for a restart with a lower value. A replica cannot use that before the primary does.
postgres_lowered() {
  postgres_query "select string_agg(name, ', ') from pg_settings s
    join (select distinct on (name) * from pg_file_settings order by name, seqno desc) f using (name)
    where case when f.setting ~ '^[0-9]+$' and name in ('max_connections', 'max_prepared_transactions',
      'max_locks_per_transaction', 'max_worker_processes', 'max_wal_senders') then f.setting::int < s.setting::int end"
}

# Prints the settings that need a restart and whose value from Patroni is hidden by ALTER SYSTEM.
postgres_hidden() {
  postgres_query "select string_agg(distinct name, ', ') from pg_settings s
    join pg_file_settings ours using (name) join pg_file_settings altered using (name)
    where context = 'postmaster' and source <> 'command line' and ours.sourcefile = current_setting('config_file')
    and altered.sourcefile like '%/postgresql.auto.conf' and ours.setting <> altered.setting"
}

patroni_applied() (
  [ "$kind" != witness ] || exit 0
  status=$(patroni_ask patroni) || die "Patroni does not respond."
  names=$(printf '%s\n' "$status" | sed -n 's/^pending_restart_reason\.\(.*\)\.old_value=/\1 is still /p' | paste -sd ,)
  [ "$(printf '%s\n' "$status" | value_of pending_restart)" != true ] ||
    die "PostgreSQL still has a pending restart${names:+: $names}."
)

# Patroni reloads in its next cycle. It would reload PostgreSQL too, but it may be stopped.
patroni_reload() (
  [ "$kind" != witness ] || exit 0
  if patroni_read && [ "$installed_by" != container ]; then
    postgres_run pg_ctl -s -D "$data" reload 2>/dev/null || true
  fi
  # While the unit is stopped, the only Patroni to be found would be somebody else's, in a container.
  [ -z "$unit" ] || [ "$installed_by" = container ] || systemctl -q is-active -- "$unit" || exit 0
  ! pid=$(process_find patroni patroni.py) || kill -HUP "$pid"
)

patroni_responds() { patroni_api -o /dev/null --url "$endpoint/liveness"; }
postgres_responds() (patroni_read && postgres_query 'select 1')
patroni_store_responds() (patroni_voters "$etcd_endpoint")
patroni_store_has_peers() {
  patroni_etcd "$etcd_endpoint" etcd_check_own_peer && patroni_etcd "$etcd_endpoint" etcd_check_peers
}

# COMMAND. Applies it to this member. patronictl exits with 0 when it is refused.
patroni_ctl_member() (
  name=$(patroni_status patroni.name)
  result=$(patroni_ctl "$1" --force -- "$(patroni_status patroni.scope)" "${name:-$member_name}" 2>&1) || true
  printf '%s\n' "$result"
  echo "$result" | grep -q '^Success'
)

# After a failure, the wait finds PostgreSQL's own error.
patroni_restart_postgresql() {
  patroni_ctl_member restart && return
  patroni_await_start
  return 1
}

# Prints the folders that a new copy replaces: the data folder, and those outside it with its log and its tablespaces.
postgres_folders() (
  top=$(realpath -m "$data")
  echo "$top"
  for link in "$data/pg_wal" "$data"/pg_tblspc/*; do
    [ -L "$link" ] && [ -d "$link" ] || continue
    case $(realpath "$link") in "$top"/*) ;; *) realpath "$link" ;; esac
  done
)

# Such a method, as pgBackRest's delta restore, needs the present data in place.
patroni_keeps_data() { printf '%s\n' "$configuration" | grep -qiE '^postgresql\.[^.=]*\.keep_data=(true|on|yes)'; }

# ROLE. Exports Patroni's login for "replication" or "superuser".
postgres_sign_in_as() {
  login_keys='user|password|sslmode|sslcert|sslkey|sslrootcert'
  eval "$(printf '%s\n' "$configuration" | sed -En "s/'/'\\\\''/g; s/$1\.username=/$1.user=/
    s/^(postgresql\.authentication\.)?$1\.($login_keys)=(.*)/export PG\U\2\E='\3'/p")"
}

# HOST:PORT ROLE REPLICATION STATEMENT. Signs in to another member with Patroni's account for that role.
postgres_ask_member() (
  connect_seconds=5
  postgres_sign_in_as "$2"
  PGDATABASE=$(patroni_option postgresql.database) || PGDATABASE=postgres
  export PGCONNECT_TIMEOUT="$connect_seconds" PGAPPNAME=quorate PGDATABASE LC_ALL=C
  [ -n "${owner-}" ] || owner=$(id -u "$(service_property User)")
  postgres_run psql -XwAtq -h "$(echo "${1%:*}" | tr -d '[]')" -p "${1##*:}" -d "replication=$3" -c "$4"
)

patroni_need_running() {
  [ "$kind" != witness ] || die "This host has no database."
  ! major_is_fenced || die "A major upgrade keeps this node stopped. Resume it, finish it or roll it back."
  service_pid >/dev/null ||
    die "Patroni is not running. Start it; if it reports a system ID mismatch, move its data folder aside first."
}

# Shows as much of pg_basebackup's work as is possible without a copy: its connection, and the places of
# the tablespaces.
patroni_check_copy() (
  [ "$kind" = witness ] || [ "$installed_by" != container ] || not_verified "PostgreSQL runs in a container."
  patroni_need_running
  [ "$(patroni_status pause)" != true ] || die "Patroni is in maintenance mode, in which it creates no replica."
  patroni_read_data_folder
  methods=$({
    printf '%s\n' "$configuration"
    patroni_ask config
  } |
    sed -n 's/^postgresql\.create_replica_methods*\.[0-9]*=//p')
  [ "${methods:-basebackup}" = basebackup ] ||
    not_verified "Patroni copies with $(echo "$methods" | xargs), which cannot be tried."
  need_tools "$bin/pg_basebackup" "$bin/psql"
  primary=$(patroni_ask cluster >/dev/null && patroni_members | awk '$1 == 0 { print $4 }')
  [ -n "$primary" ] || die "The cluster has no primary."
  said=$(postgres_ask_member "$primary" replication true IDENTIFY_SYSTEM 2>&1) && [ -n "$said" ] ||
    die "The primary at $primary cannot be copied: $(printf '%s\n' "$said" | head -n 1)"
  places="select pg_tablespace_location(oid) from pg_tablespace"
  # The primary may admit nothing but replication. A replica with data has the same tablespaces.
  tablespaces=$(postgres_ask_member "$primary" replication false "$places" 2>/dev/null) ||
    tablespaces=$(postgres_ask_member "$primary" superuser false "$places" 2>/dev/null) ||
    tablespaces=$(find "$data/pg_tblspc" -mindepth 1 -maxdepth 1 -printf '%l\n' 2>/dev/null) ||
    not_verified "The primary admits only replication, so its tablespaces were not checked."
  printf '%s\n' "$tablespaces" | grep ^/ | while read -r place; do
    case $(realpath -m "$place")/ in
      "$(realpath -m "$data")"/*)
        die "pg_basebackup cannot copy the primary, because its tablespace $place is inside the data folder."
        ;;
    esac
    run_as "${owner:-$(service_property User)}" test -w "$(existing_path "$place")" ||
      die "PostgreSQL cannot create the tablespace $place."
  done
)

# Fails with the reason if the present data would not be kept.
patroni_check_keep() (
  [ "$installed_by" != container ] || die "The present data is deleted, because it is inside a container."
  patroni_read_data_folder
  [ -d "$data" ] || exit 0
  ! patroni_keeps_data || die "The present data is updated in place by Patroni's copy method, so no copy of it is kept."
  IFS='
'
  # shellcheck disable=SC2046 # one folder a line
  reason=$(need_room_to_keep $(postgres_folders) 2>&1) ||
    die "The present data is deleted, because there is no room to keep it. $reason"
)

patroni_check_log_link() (
  [ "$installed_by" != container ] || not_applicable
  patroni_read_data_folder
  [ -L "$data/pg_wal" ] || not_applicable
  printf '%s\n' "$configuration" | grep -qE '^postgresql\.basebackup\..*(wal|xlog)dir=' ||
    die "pg_wal is a link to $(readlink "$data/pg_wal"), but the new copy will have its log inside $data."
)

# Sets $kept to the suffix of the folders. Patroni is stopped first, so that the data is consistent and this node
# cannot become the primary any more. Only then is it certain that another member has the data that counts.
patroni_move_data_aside() {
  others=$(patroni_members | own=$member_name awk '$5 != ENVIRON["own"] { print $3 }')
  systemctl stop -- "$unit"
  if [ -e "$data/postmaster.pid" ] && kill -0 "$(head -n 1 "$data/postmaster.pid")" 2>/dev/null; then
    service_enqueue start
    die "PostgreSQL did not stop with Patroni. Its data was left alone."
  fi
  if ! patroni_ask_leader "$others"; then
    service_enqueue start
    die "No other member confirms that it is the primary. The data was left alone."
  fi
  kept=before-$(date -u +%Y%m%dT%H%M%SZ)
  postgres_folders | tac | while read -r place; do
    keep_by_moving "$place" "$place.$kept" || exit
  done
  service_enqueue start
}

# URLS
patroni_ask_leader() {
  for url in $1; do
    ! patroni_api -f -o /dev/null --url "$url/leader" 2>/dev/null || return 0
  done
  return 1
}

# Patroni repeats a failed copy for ever, so the first failure ends the step.
patroni_await_copy() (
  idle=0 idle_seconds=120 has_begun=''
  while sleep 1; do
    state=$(patroni_status state 2>/dev/null)
    error=$(journalctl -q -o cat --since "@$began" -u "$unit" |
      grep -E '^pg_basebackup: error|failed to bootstrap from' | tail -n 1)
    case $state in
      running) [ "$(patroni_status postmaster_start_time)" = "$before" ] || exit 0 ;;
      'creating replica') has_begun=yes ;;
      stopped) [ -z "$has_begun" ] || [ -e "$data/PG_VERSION" ] || error=${error:-Its log says why.} ;;
    esac
    case $error in
      pg_basebackup*) [ -n "$(patroni_option postgresql.create_replica_methods.1)" ] || die "The copy failed: $error" ;;
      ?*) die "The copy failed: $error" ;;
    esac
    case $state in 'creating replica' | starting) continue ;; esac
    [ $((idle += 1)) -lt "$idle_seconds" ] || service_failure || exit
  done
)

# The kept data is never started again automatically: the cluster may have moved on, and only the operator knows what
# it is worth.
patroni_reinitialise() (
  patroni_need_running
  patroni_read || true
  before=$(patroni_status postmaster_start_time)
  began=$(date +%s)
  kept=''
  # Only a known reason lets Patroni delete the data.
  set +e
  unless_unknown patroni_check_keep
  can_keep=$?
  set -e
  [ "$can_keep" -le 1 ] || exit "$can_keep"
  if [ "$can_keep" = 0 ] && [ -d "$data" ]; then
    patroni_move_data_aside
  else
    patroni_ctl_member reinit || exit
  fi
  said=$(patroni_await_copy 2>&1) && exit
  [ -n "$kept" ] || die "$said"
  printf '%s\n' "$said"
  die "Patroni keeps trying to copy. To put the former data back, stop $unit on $node," \
    "replace $data and any other folder with the one that ends in .$kept, and start $unit."
)

# Prints the packages that an update of the operating system holds back: Patroni's and etcd's.
patroni_packages() (
  echo "$packages"
  if pid=$(patroni_etcd '' etcd_pid); then program_origin "$(process_program "$pid")" | cut -d ' ' -f 2; fi
)

# Prints the running version, such as 15.4.
postgres_version() { patroni_status server_version | sed -En 's/^([0-9]{2})0*([0-9]+)$/\1.\2/p'; }

patroni_product() (
  if [ "$kind" != witness ] && running=$(postgres_version | grep .); then
    echo "product=Patroni $(patroni_status patroni.version), PostgreSQL $running"
  fi
)

# Fails unless the server runs the program that is installed.
postgres_is_current() (
  installed=$(postgres_run postgres -V | awk '{ print $3 }') running=$(postgres_version)
  [ "${running:-none}" = "$installed" ] || die "PostgreSQL $installed is installed, but ${running:-none} is running."
  case $(readlink "/proc/$(head -n 1 "$data/postmaster.pid")/exe") in
    *' (deleted)') die "PostgreSQL has not restarted since its update." ;;
  esac
  echo "PostgreSQL $running is running."
)

postgres_package() (
  { [ "$installed_by" != container ] && patroni_read && package_of "$bin/postgres"; } ||
    die "PostgreSQL was not installed from a deb or rpm package on this host."
)

# With -C, the server reads its configuration and exits.
postgres_try_next() (
  patroni_read || die "$config_file names no data folder that contains a database."
  settings_folder=$folder
  try_downloaded "$bin/postgres" postgres_reads_settings
)

postgres_reads_settings() (cd / && run_as "$owner" "$program" -D "$settings_folder" -C port)

postgres_updates() (
  server=$(postgres_package) && patroni_read || exit
  postgres_is_current >/dev/null 2>&1 || echo restart=yes
  [ -z "${version-}" ] || {
    list_changes_to "$version" "$server"
    exit
  }
  facts=$(list_updates_of "$server") || {
    printf '%s\n' "$facts" | grep '^stale='
    exit 1
  }
  printf '%s\n' "$facts"
  # On Red Hat's systems, the package has the same name in every major version.
  next=$(printf '%s\n' "$facts" | awk -v name="ready=$server" '$1 == name { sub(/.*:/, "", $3); print $3 }')
  case $next in
    '' | "$(cat "$data/PG_VERSION")".*) ;;
    *) die "The repository offers PostgreSQL $next, which is another major version." ;;
  esac
)

# A shutdown has to write whatever has changed since the last checkpoint, and clients wait meanwhile.
postgres_checkpoint() (
  checkpoint_seconds=300
  if patroni_read && postgres_query checkpoint "$checkpoint_seconds"; then
    echo "The checkpoint is complete."
  else
    echo "No checkpoint could be made, so the shutdown may take longer."
  fi
)

# SECONDS. Fails, and names the oldest, if clients have had transactions open for longer.
# Their statements may contain secrets.
postgres_no_transactions() (
  found=$(postgres_rows "select format(
    'Open transactions that a restart or switchover would abort: %s. '
    'The oldest began %s s ago (user %s, database %s, process %s).',
    count(*) over (), extract(epoch from now() - xact_start)::int, usename, datname, pid) from pg_stat_activity
    where backend_type = 'client backend' and application_name <> 'quorate' and xact_start < now() - interval '$1 s'
    order by xact_start limit 1") || exit
  [ -z "$found" ] || die "$found"
)

postgres_no_long_transactions() (
  long_seconds=15
  postgres_no_transactions "$long_seconds"
)

# UPDATE (true or false). Lists or updates the outdated extensions of every database.
postgres_extensions() (
  update_seconds=300 outdated='from pg_available_extensions where installed_version <> default_version'
  databases=$(postgres_query 'select datname from pg_database where datallowconn and not pg_is_in_recovery()') || exit
  [ -z "$databases" ] || printf '%s\n' "$databases" | while IFS= read -r database; do
    found=$(postgres_query "select string_agg(format('%s %s to %s', name, installed_version, default_version), ', ')
      $outdated" "$update_seconds" "$database") ||
      {
        [ "$1" != true ] || exit 1
        printf '%s\n' "The extensions in $database were not checked."
      }
    [ -n "$found" ] || continue
    [ "$1" = true ] || {
      printf '%s\n' "Extensions that can be updated in $database: $found"
      continue
    }
    postgres_query "do 'declare n name; begin for n in select name $outdated loop
      execute format(''alter extension %I update'', n); end loop; end'" "$update_seconds" "$database" || exit
    printf '%s\n' "Updated in $database: $found"
  done
)
