# SPDX-License-Identifier: GPL-3.0-or-later
# Sets up etcd, Galera, keepalived and Patroni on lab hosts, and puts them under load. Sourced by hosts.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

readonly virtual_address=10.78.0.100

write_file() { verb_run "$1" tee "$2" >/dev/null; } # host path; the text is on standard input
lab_get() { nsenter --net="/run/netns/$lab" curl --noproxy '*' -fsS -m 2 "$1"; }

install_stopped() { # host packages…
  verb_run "$1" sh -ec 'echo "exit 101" >/usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d'
  verb_install "$@"
  verb_run "$1" rm /usr/sbin/policy-rc.d
}

start_etcd_member() { # host
  local address members='' i
  address=$(host_address "$1")
  for i in $(all_hosts); do members+=,host-$i=http://$(host_address "$i"):2380; done
  write_file "$1" /etc/default/etcd <<CONFIG
ETCD_NAME=host-$1
ETCD_LISTEN_PEER_URLS=http://$address:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$address:2380
ETCD_LISTEN_CLIENT_URLS=http://$address:2379,http://127.0.0.1:2379
ETCD_ADVERTISE_CLIENT_URLS=http://$address:2379
ETCD_INITIAL_CLUSTER=${members#,}
CONFIG
  verb_run "$1" systemctl -q enable --now etcd
}

# The cluster version is agreed a moment after the first election.
has_cluster_version() { [[ $(lab_get "http://$(host_address "$1"):2379/version") == *'"etcdcluster":"3.'[4-9]* ]]; }

# Gives the hosts Debian 12's etcd on either profile, so that there is a newer one to upgrade to.
verb_old-etcd() { [[ $profile == debian-12 || -n ${saved_disk:-} ]] || on_all_hosts install_software_etcd; }
install_software_etcd() { install_stopped "$1" etcd-{server,client}/bookworm; } # host

setup_etcd() {
  verb_old-etcd
  start_etcd
}

start_etcd() {
  local i
  on_all_hosts start_etcd_member
  for i in $(all_hosts); do
    await 120 "etcd on host-$i" lab_get "http://$(host_address "$i"):2379/health"
    await 120 "the cluster version on host-$i" has_cluster_version "$i"
  done
}

start_balancer_host() { # host
  [[ $profile == newest ]] || install_files "$1" "$debs"/haproxy-old/*.deb
  write_file "$1" /etc/haproxy/haproxy.cfg <<CONFIG
global
  maxconn 200
  nbthread 1
defaults
  mode http
  timeout connect 2s
  timeout client 10s
  timeout server 10s
frontend web
  bind :80
  http-request return status 200 content-type text/plain string host-$1
CONFIG
  echo 0 | write_file "$1" /etc/keepalived/hold
  write_file "$1" /etc/keepalived/keepalived.conf <<CONFIG
global_defs {
  enable_script_security
  script_user root
}
vrrp_script web {
  script "/usr/bin/curl -fsm3 http://127.0.0.1/"
  interval 1
  timeout 4
  fall 2
}
track_file hold {
  file /etc/keepalived/hold
}
vrrp_instance V {
  state BACKUP
  nopreempt
  interface eth0
  virtual_router_id 51
  priority $((110 - 10 * $1))
  advert_int 1
  virtual_ipaddress {
    $virtual_address/24
  }
  track_script {
    web
  }
  track_file {
    hold weight 0
  }
}
CONFIG
  verb_run "$1" sh -ec 'systemctl -q enable haproxy keepalived; systemctl restart haproxy keepalived'
}

setup_keepalived() {
  on_all_hosts start_balancer_host
  await 120 "the virtual address" lab_get "http://$virtual_address/"
}

start_patroni_member() { # host
  local address members='' i
  address=$(host_address "$1")
  for i in $(all_hosts); do members+=,$(host_address "$i"):2379; done
  write_file "$1" /etc/patroni/config.yml <<CONFIG
scope: pg
name: host-$1
restapi: {listen: "0.0.0.0:8008", connect_address: "$address:8008"}
etcd3: {hosts: "${members#,}"}
bootstrap:
  dcs: {ttl: 30, loop_wait: 2, retry_timeout: 10, postgresql: {use_pg_rewind: true}}
  initdb: [data-checksums, no-sync]
postgresql:
  listen: 0.0.0.0:5432
  connect_address: $address:5432
  data_dir: ${data_dir:-/var/lib/postgresql/pg}
  bin_dir: ${bin_dir:-/usr/lib/postgresql/$(ls "$root/usr/lib/postgresql")/bin}${config_dir:+
  config_dir: $config_dir}
  basebackup: [no-sync, {checkpoint: fast}]
  pg_hba: [local all all peer, host all all all md5, host replication all all md5]
  authentication:
    superuser: {username: postgres, password: lab}
    replication: {username: repl, password: lab}
CONFIG
  verb_run "$1" systemctl -q enable --now patroni
}

all_replicas_stream() {
  local i
  for i in $(all_hosts); do
    lab_get "http://$(host_address "$i"):8008/primary" || lab_get "http://$(host_address "$i"):8008/replica?lag=1MB" || return 1
  done
  (($(lab_get "http://$(host_address "$(verb_leader)"):8008/primary" | grep -o '"streaming"' | wc -l) == hosts - 1))
}

readonly postgresql_15=({postgresql-15,postgresql-client-15,libicu72,libldap-2.5-0,libllvm14}/bookworm)

install_postgresql_15() { # host layout
  verb_run "$1" sh -ec 'pg_dropcluster 17 main
    dpkg --purge postgresql postgresql-17 postgresql-client-17
    mkdir -p /etc/postgresql-common/createcluster.d
    echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.d/lab.conf' </dev/null >"$dir/host-$1/purge.log" 2>&1 ||
    die "$(tail "$dir/host-$1/purge.log")"
  verb_install "$1" "${postgresql_15[@]}"
  verb_run "$1" rm /etc/postgresql-common/createcluster.d/lab.conf
  case $2 in
    debian) # as pg_createconfig_patroni sets it up, which leaves only the configuration
      verb_run "$1" sh -ec 'pg_createcluster --start-conf manual 15 main >/dev/null
        find /var/lib/postgresql/15/main -mindepth 1 -delete'
      ;;
    pgdg) # the folders of PGDG's rpms, with Debian's programs
      verb_run "$1" sh -ec 'ln -s lib/postgresql/15 /usr/pgsql-15
        ln -s lib/postgresql/17 /usr/pgsql-17
        install -d -o postgres -g postgres /var/lib/pgsql /var/lib/pgsql/15'
      ;;
  esac
}

# Debian 12's PostgreSQL 15 on Debian 13, with a repository that offers 17.
use_postgresql_15() { # layout
  local files
  [[ $QUORATE_LAB_PROFILE == newest ]] || die "PostgreSQL 15 with 17 on offer needs the profile newest"
  bin_dir=/usr/lib/postgresql/15/bin
  case $1 in
    plain) ;;
    debian) data_dir=/var/lib/postgresql/15/main config_dir=/etc/postgresql/15/main ;;
    pgdg) data_dir=/var/lib/pgsql/15/data bin_dir=/usr/pgsql-15/bin ;;
    *) die "the layout must be plain, debian or pgdg" ;;
  esac
  "$self" download "${postgresql_15[@]}" >/dev/null
  on_all_hosts install_postgresql_15 "$1"
  mapfile -t files < <("$self" download postgresql-17/trixie postgresql-client-17/trixie)
  verb_repository "${files[@]}"
}

setup_patroni() { # [15 [layout]]
  local bin_dir='' data_dir='' config_dir=''
  case ${1:-} in
    '') ;;
    15) use_postgresql_15 "${2:-plain}" ;;
    *) die "the only version to choose is 15" ;;
  esac
  start_etcd
  on_all_hosts start_patroni_member
  await 240 "a primary with streaming replicas" all_replicas_stream
}

install_software_galera() { # host
  local packages=(mariadb-{server,client}{,-core} mariadb-common libmariadb3)
  verb_run "$1" mkdir -p /etc/mysql/mariadb.conf.d
  printf '[mysqld]\ninnodb_log_file_size=8M\n' | write_file "$1" /etc/mysql/mariadb.conf.d/98-small.cnf
  if [[ $profile == newest ]]; then
    # MariaDB's scripts need mkdir -Z and date +%3N, which Debian 13's uutils lacks
    verb_run "$1" sh -ec 'cd /usr/bin; ln -sf mkdir.replaced mkdir; ln -sf date.replaced date'
    # With this plugin, a case could not set gmcast.isolate.
    printf '[mysqld]\nplugin_wsrep_provider=OFF\n' | write_file "$1" /etc/mysql/mariadb.conf.d/97-options.cnf
  else
    packages=("${packages[@]/%/=oldest}")
  fi
  install_stopped "$1" "${packages[@]}"
  verb_run "$1" systemctl -q disable mariadb # a saved disk must not start it before it is configured
}

install_galera_member() { # host cluster-addresses
  if (($1 > load_hosts)); then
    verb_install "$1" galera-arbitrator-4
    printf 'GALERA_NODES="%s"\nGALERA_GROUP=lab\n' "$2" | write_file "$1" /etc/default/garb
    return
  fi
  [[ -n ${saved_disk:-} ]] || install_software_galera "$1"
  verb_run "$1" systemctl -q enable mariadb
  verb_run "$1" systemctl stop mariadb.socket # the boot of a saved disk starts it, and it takes the port
  write_file "$1" /etc/mysql/mariadb.conf.d/99-cluster.cnf <<CONFIG
[mysqld]
bind_address=0.0.0.0
skip_name_resolve
binlog_format=row
wsrep_on=ON
wsrep_provider=/usr/lib/galera/libgalera_smm.so
wsrep_provider_options=gcache.size=16M
wsrep_cluster_name=lab
wsrep_cluster_address=gcomm://$2
wsrep_node_address=$(host_address "$1")
CONFIG
}

galera_is_complete() { [[ $(verb_run 1 mariadb -NBe "show status like 'wsrep_cluster_size'" | cut -f 2) == "$hosts" ]]; }

# The oldest MariaDB of Debian 12, or the newest of Debian 13. With the argument "arbiter", the last host runs garbd instead.
setup_galera() {
  local members='' i
  remember load_hosts $((hosts - $#))
  for i in $(all_hosts); do members+=,$(host_address "$i"):4567; done
  on_all_hosts install_galera_member "${members#,}"
  verb_run 1 galera_new_cluster
  verb_run 1 mariadb -e "create database lab; create table lab.writes (run char(20), number int, primary key (run, number));
    create user writer identified by 'lab'; grant all on lab.* to writer"
  for i in $(seq 2 "$hosts"); do
    if ((i > load_hosts)); then verb_run "$i" systemctl -q enable --now garb; else verb_run "$i" systemctl start mariadb; fi
  done
  await 60 "every member to join" galera_is_complete # the arbiter's unit is active before garbd has even started
}

readonly certificate_options=(-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365)

# Writes server.crt and server.key, signed by $dir/ca.crt, to a folder of the host.
issue_certificate() { # host folder
  local place=$dir/host-$1
  openssl req "${certificate_options[@]}" -CA "$dir/ca.crt" -CAkey "$dir/ca.key" -subj "/CN=host-$1" \
    -addext "subjectAltName=DNS:host-$1,DNS:localhost,IP:$(host_address "$1"),IP:127.0.0.1" \
    -addext basicConstraints=CA:FALSE -keyout "$place/server.key" -out "$place/server.crt" 2>/dev/null
  verb_put "$1" "$2" "$place"/server.{crt,key}
}

# A product that cannot be installed here has a folder in stand-ins, whose setup.sh defines setup_stand_in.
verb_setup() { # system arguments…
  stand_in=$here/stand-ins/${1:-}
  if [[ ${1:-} =~ ^(etcd|galera|keepalived|kubeadm|patroni)$ ]]; then
    remember system "$1"
    "setup_$1" "${@:2}"
  elif [[ -f $stand_in/setup.sh ]]; then
    remember system "$1"
    openssl req "${certificate_options[@]}" -subj '/CN=Lab CA' -keyout "$dir/ca.key" -out "$dir/ca.crt" 2>/dev/null
    # shellcheck source=/dev/null
    source "$stand_in/setup.sh"
    setup_stand_in "${@:2}"
  else
    die "the system must be etcd, galera, keepalived, kubeadm, patroni or a folder in $here/stand-ins"
  fi
}

add_repository() { # host files…
  verb_put "$1" /srv/repository "${@:2}" "$dir/Packages"
  echo 'deb [trusted=yes] file:/srv/repository ./' | write_file "$1" /etc/apt/sources.list
}

index_debs() { # files…
  local file
  for file; do
    dpkg-deb --field "$file"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "${file##*/}" "$(stat -c %s "$file")" "$(sha256sum <"$file" | cut -c 1-64)"
  done
}

verb_repository() { # files…
  index_debs "$@" >"$dir/Packages"
  on_all_hosts add_repository "$@"
}

# Sets $client to the command line of hosts-load.py.
prepare_client() {
  [[ -n ${system:-} ]] || die "no system is set up in $dir"
  client=(nsenter --net="/run/netns/$lab" /usr/bin/python3 "$here/hosts-load.py" "$dir" "$lab" "$system" "${load_hosts:-$hosts}")
}

verb_leader() {
  prepare_client
  "${client[@]}" leader
}

verb_load() {
  prepare_client
  ! is_ours "$dir/load.pid" || die "the load is already running"
  rm -f "$dir"/load.{started,json}
  setsid "${client[@]}" run >"$dir/load.log" 2>&1 </dev/null &
  echo $! >"$dir/load.pid"
  await 60 "the first write (see $dir/load.log)" test -e "$dir/load.started"
}

has_load_ended() { ! is_ours "$dir/load.pid"; }

verb_verdict() { # [--outage SECONDS]
  [[ $# == 0 || $* =~ ^--outage\ [0-9]+$ ]] || die "verdict takes only --outage SECONDS"
  echo "${2:-0}" >"$dir/load.outage"
  is_ours "$dir/load.pid" || die "the load is not running (see $dir/load.log)"
  kill "$(<"$dir/load.pid")"
  await 120 "the writer to read its writes back" has_load_ended
  cat "$dir/load.log"
  grep -qs '"passed": true' "$dir/load.json"
}
