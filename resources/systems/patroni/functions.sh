# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031 # settings are variables, which some functions change for the library

patroni_api() {
  [ "$insecure" != true ] || set -- -k "$@"
  curl -q -gsS -m 2 --noproxy '*' --proto =http,https ${ca_file:+--cacert "$ca_file"} ${cert_file:+--cert "$cert_file" --key "${key_file:-$cert_file}"} "$@"
}

# PID FILE-OR-FOLDER. Prints Patroni's configuration as KEY=VALUE lines, including passwords. Its variables win.
patroni_configuration() (
  [ -e "$2" ] || sed -zn 's/^PATRONI_CONFIGURATION=//p' "/proc/$1/environ" | tr -d '\0' | yaml_flatten
  for file in "$2" "${2:-/dev/null}"/*.y*ml; do [ ! -f "$file" ] || yaml_flatten <"$file"; done
  process_environment "$1" | awk -F = 'sub(/^PATRONI_/, "") { name = tolower($1); sub(/_/, ".", name); print name substr($0, length(name) + 1) }'
)

# KEY… Prints the first that has a value. These three need $pid and its $configuration.
patroni_option() { for key; do printf '%s\n' "$configuration" | value_of "$key" | grep . && break; done; }
patroni_file() { process_path "$pid" "$(patroni_option "$@")"; }
patroni_listener() { patroni_option "$1" | sed -E 's/,.*:/:/; s/^(0\.0\.0\.0|\*)?(:[0-9]+)?$/127.0.0.1\2/; s/^\[?::\]?:/[::1]:/'; }

# Prints the URL and files with which the REST API answers, or else the likeliest ones.
patroni_connect() (
  served=$(patroni_file restapi.certfile) insecure=${insecure:-$(patroni_option ctl.insecure | sed -En 's/^(true|yes|on)$/true/Ip')}
  [ -n "$cert_file" ] || [ "$(patroni_option restapi.verify_client)" != required ] ||
    cert_file=$(patroni_file ctl.certfile restapi.certfile) key_file=${key_file:-$(patroni_file ctl.keyfile restapi.keyfile)}
  authority=${ca_file:-$(patroni_file ctl.cacert restapi.cafile)} scheme=http${served:+s}
  set -- "${endpoint:-$scheme://$(patroni_listener restapi.listen)}" "${endpoint:-$scheme://$(patroni_option restapi.connect_address)}"
  printf '%s\n' "insecure=$insecure" "cert-file=$cert_file" "key-file=$key_file" "endpoint=$1" "ca-file=$authority"
  for ca_file in "$authority" ${served:+"" "$served"}; do
    for endpoint; do
      patroni_api -o /dev/null --url "$endpoint/liveness" 2>/dev/null
      case $? in 0) printf '%s\n' "endpoint=$endpoint" "ca-file=$ca_file"; exit ;; 28) exit ;; esac
    done
  done
)

# Prints PostgreSQL's certificates, and whether this replica is configured to stay behind.
patroni_database() (
  data=$(patroni_file postgresql.data_dir) folder=$(patroni_file postgresql.config_dir postgresql.data_dir)
  { printf '%s\n' "$configuration" | sed -n 's/^postgresql\.[a-z_]*\.//p'; cat "$data/postgresql.auto.conf"; } |
    sed -n "s/^recovery_min_apply_delay *= *'\{0,1\}0*[1-9].*/delayed=yes/p"
  configuration=$configuration$(printf '\nssl_cert_file=server.crt\n'
    sed -En "s/^\s*(ssl[a-z_]*)[ =]+'?([^'#]*[^'#[:space:]])?.*/\1=\2/p" "$folder/postgresql.base.conf" "$(patroni_file postgresql.custom_conf)" \
      "$folder/postgresql.conf" "$data/postgresql.auto.conf")
  patroni_option ssl | grep -qixE 'on|true|yes|1' || exit 0
  printf '%s\n' "certificate=PostgreSQL server|postgresql://$(patroni_listener postgresql.listen | sed '/:[0-9]*$/!s/$/:5432/')"
  for pair in server:cert CA:ca; do
    file=$(patroni_option "ssl_${pair#*:}_file")
    case $file in [!/]*) file=$data/$file ;; *) file=$(process_path "$pid" "$file") ;; esac
    printf '%s\n' "certificate=PostgreSQL ${pair%:*}|$file"
  done
)

# NAME. Prints the service that is set up to run this program. The package alone, without a configuration, does not count.
patroni_stopped_unit() (
  { systemctl show --all -p Id --value "*$1*.service"
    grep -lsE "^ExecStart=.*[/ ]$1( |\$)" /etc/systemd/system/*[!@].service /lib/systemd/system/*[!@].service; } | grep -o '[^/]*$' | sort -u |
    while read -r name; do
      file=$(service_property ExecStart "$name" | sed -n "s|.*argv.*[/ ]$1 \([^ ]*\).*|\1|p")
      case $1:$file in *:) false ;; patroni:/*) [ -e "$file" ] ;; *) [ -n "$(service_property WantedBy "$name")" ] ;; esac && echo "${name%.service}"
    done | head -n 1
)

# Prints NAME=VALUE lines for discovery. Those about this host's etcd member start with "etcd-".
patroni_find() (
  have curl || echo 'problem=curl is not installed.'
  for pair in "config-file=$config_file" "program=$program" "ca-file=$ca_file" "cert-file=$cert_file" "key-file=$key_file"; do
    [ -e "/${pair#*=}" ] || printf '%s\n' "missing=$pair"
  done
  dcs=etcd urls=
  if pid=$(process_find patroni patroni.py); then
    process_facts "$pid"
    path=${program:-$(process_program "$pid")} file=$(process_path "$pid" "$(process_arguments "$pid" | grep -m 1 '^[^-]')")
    case ${path##*/} in *python*) path=$(program_beside "$(head -zn 1 "/proc/$pid/cmdline" | tr -d '\0')" patroni)
      printf '%s\n' "program=$path" "installed-by=$(program_origin "$path" | sed 's/ /\npackages=/')" ;;
    esac
    configuration=$(patroni_configuration "$pid" "$file")
    dcs=$(printf '%s\n' "$configuration" | sed -En 's/^(etcd3?|consul|zookeeper|exhibitor|kubernetes|raft)\..*/\1/p' | sort | head -n 1)
    urls=$(printf '%s\n' "$configuration" | sed -En 's/^etcd3?\.(hosts?|hosts\.[0-9]+|url|proxy)=//p' | tr -s "\"', " '\n' |
      sed -E "/^[][]?\$/d; s|[^/]*@||; s|/\$||; /:[0-9]+\$/!s/\$/:2379/; /^https?:/!s|^|$(patroni_option "$dcs.protocol" | grep -x https || echo http)://|")
    : "${etcd_ca_file:=$(patroni_file "$dcs.cacert")}" "${etcd_cert_file:=$(patroni_file "$dcs.cert")}" "${etcd_key_file:=$(patroni_file "$dcs.key")}"
    printf '%s\n' "config-file=$file" "member-name=$(patroni_option name)" "dcs=${dcs%3}" "patronictl=$(program_beside "$path" patronictl)" \
      "etcd-endpoint=$(printf %s "$urls" | tr '\n' ' ')" "etcd-ca-file=$etcd_ca_file" "etcd-cert-file=$etcd_cert_file" "etcd-key-file=$etcd_key_file"
    printf 'certificate=%s\n' "server|$(patroni_file restapi.certfile)" "CA|$(patroni_file restapi.cafile)" "CA|$(patroni_file ctl.cacert)" \
      "client|$(patroni_file ctl.certfile)" "${dcs%3} CA|$etcd_ca_file" "${dcs%3} client|$etcd_cert_file"
    [ -z "$config_file" ] || [ "$(patroni_configuration "$pid" "$config_file" | value_of scope)" = "$(patroni_option scope)" ] || echo foreign=yes
    patroni_connect
    patroni_database 2>/dev/null
  else
    printf '%s\n' "stopped=$(patroni_stopped_unit patroni)" "elsewhere=$([ -z "$unit" ] || unit='' process_find patroni)"
  fi
  [ "${dcs%3}" = etcd ] || exit 0
  found=$(patroni_etcd "$etcd_endpoint" etcd_find)
  [ -n "$found" ] || { echo "etcd-stopped=$(patroni_stopped_unit etcd)"; exit; }
  # The etcd on this host may serve something else.
  ours=$(patroni_voters "$urls" 2>/dev/null | value_of header.cluster_id)
  configuration=$found
  etcd_ca_file=$(patroni_option ca-file) etcd_cert_file=$(patroni_option cert-file) etcd_key_file=$(patroni_option key-file)
  own=$(patroni_voters "$(patroni_option endpoint)" 2>/dev/null | value_of header.cluster_id)
  [ "${ours:-$own}" = "${own:-$ours}" ] || { echo etcd-unrelated=yes; exit; }
  printf '%s\n' "$found" | sed 's/^certificate=/&etcd /; t; s/^/etcd-/'
)

# URL COMMAND… Calls one of the library's functions for etcd.
patroni_etcd() (
  endpoint=$1 ca_file=$etcd_ca_file cert_file=$etcd_cert_file key_file=$etcd_key_file unit='' installed_by=
  shift
  "$@"
)

# URLS. Prints etcd's member list from the first that has it. The status is 22 if etcd responds but refuses.
patroni_voters() (
  set -f
  status=1 deadline=$(($(date +%s) + 3))
  for url in $1; do
    reply=$(patroni_etcd "$url" etcd_members) || case $? in 1) reply=$(patroni_etcd "$url" etcd_http /v2/members -f) ;; *) false ;; esac &&
      { printf '%s\n' "$reply" | json_flatten; exit; }
    [ $? != 22 ] || status=22
    [ "$(date +%s)" -lt "$deadline" ] || break
  done
  exit "$status"
)

patroni_ctl() (
  pid=$(process_find patroni patroni.py) || die "Patroni is not running."
  eval "$(LC_ALL=C sed -zn "s/'/'\\\\''/g; s/^\(PATRONI_[A-Z0-9_]*\)=\(.*\)/export \1='\2'/p" "/proc/$pid/environ" | tr '\0' '\n')"
  [ ! -e "$config_file" ] || set -- -c "$config_file" "$@"
  run_trusted "$(program_beside "$program" patronictl)" "$@"
)

# Prints "RANK PRIORITY URL NAME" for each member: the leader (0), synchronous standbys (1), other candidates (2) and the rest (3).
patroni_members() {
  patroni_api -f --url "$endpoint/cluster" | json_flatten | awk -F = '{ key = $1; sub(/^[^=]*=/, ""); v[key] = $0 }
    END { for (i = 0; (m = "members." i ".") "name" in v; i++) {
      priority = v[m "tags.failover_priority"] == "" ? 1 : v[m "tags.failover_priority"] + 0
      barred = priority <= 0 || (v[m "tags.nofailover"] v[m "tags.noloadbalance"]) !~ /^(false)*$/
      sub(/\/patroni$/, "", v[m "api_url"])
      print (v[m "role"] ~ /leader/ ? 0 : barred ? 3 : v[m "role"] == "replica" ? 2 : 1), priority, v[m "api_url"], v[m "name"] } }' |
    sort -k 1,1n -k 2,2nr
}

# URL. Prints the names of those that stream from this member.
patroni_followers() {
  patroni_api -f --url "$1/patroni" | json_flatten | awk -F = '{ key = $1; sub(/^[^=]*=/, ""); v[key] = $0 }
    END { for (i = 0; (r = "replication." i ".") "state" in v; i++) if (v[r "state"] == "streaming") print v[r "application_name"] }'
}

patroni_in_sync() { patroni_api -f -o /dev/null --url "$1/replica?lag=$max_lag"; }

# RANK. Another member leads, and those up to this rank follow it, directly or in a cascade.
patroni_settled() (
  [ "$(patroni_api -f --url "$endpoint/health" | json_flatten | value_of role)" = replica ] || die "This node is not a running replica."
  all=$(patroni_members)
  patroni_api -f -o /dev/null --url "$(echo "$all" | awk '$1 == 0 { print $3 }')/leader" || die "The cluster has no primary."
  streaming=$(echo "$all" | while read -r _ _ url _; do patroni_followers "$url"; done)
  printf '%s\n' "$all" | while read -r rank _ url name; do
    [ "$rank" = 0 ] || [ "$rank" -gt "$1" ] ||
      { printf '%s\n' "$streaming" | grep -qxFe "$name" && { [ "$rank" = 3 ] || patroni_in_sync "$url"; }; } || die "$name does not follow the new primary."
  done
)

patroni_check() { if [ "$kind" = witness ]; then service_check; else patroni_api -f -o /dev/null --url "$endpoint/health" || service_failure; fi; }
