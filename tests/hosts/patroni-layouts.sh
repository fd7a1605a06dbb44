#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Patroni as it is deployed elsewhere, connected without settings.
# shellcheck disable=SC2016 # the hosts expand their scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

readonly config=/srv/db/cluster.yaml
program=/usr/bin/patroni scheme=http more_api='' more_dcs='' more_postgresql='' tags=()

write() { lab run "$1" sh -c "mkdir -p ${2%/*}; cat >$2"; } # host path
api() { on "$1" "curl -fsSk -m 5 ${more_api:+--cert /srv/tls/client.pem} $scheme://10.78.0.1$1:8008$2"; } # host path
expect_kinds() { expect_equal "the kinds" "$(status_json | jq -r '[.nodes[].kind // "member"] | join(" ")')" "$1"; }
expect_state() { expect_equal "host-$1" "$(status_json | jq -r ".nodes[$1 - 1].state")" "$2"; }

# Nothing listens on the loopback address.
start_etcd() { # hosts
  local host peers='' clients=''
  for host in $1; do peers+=,e$host=http://10.78.0.1$host:2380 clients+=,10.78.0.1$host:2379; done
  store="etcd3: {hosts: '${clients#,}'}"
  for host in $1; do
    printf 'ETCD_%s\n' "NAME=e$host" {LISTEN,INITIAL_ADVERTISE}"_PEER_URLS=http://10.78.0.1$host:2380" \
      {LISTEN,ADVERTISE}"_CLIENT_URLS=http://10.78.0.1$host:2379" "INITIAL_CLUSTER=${peers#,}" HEARTBEAT_INTERVAL=300 ELECTION_TIMEOUT=3000 |
      write "$host" /etc/default/etcd
    on "$host" 'systemctl -q enable --now --no-block etcd'
  done
  await "etcd" on "$host" "curl -fsS -m 2 10.78.0.1$host:2379/version | grep 'cluster.:.3.[4-9]'"
}

install_version_four() { # hosts
  local host debs
  [[ $profile == debian-12 ]] || return 0
  mapfile -t debs < <(packages patroni)
  for host in $1; do lab put "$host" /var/tmp/four "${debs[@]}"; done
  on_each "$1" 'dpkg --force-unsafe-io -i /var/tmp/four/*.deb >/dev/null'
}

# host-1 leads. The service is named db, and only its environment has the API's password.
start_databases() { # hosts
  local host programs
  programs=$(postgresql_programs)
  echo system=patroni >>lab/settings
  for host in $1; do
    write "$host" "$config" <<CONFIG
scope: shop
name: db $host
restapi: {listen: "10.78.0.1$host:8008", connect_address: "10.78.0.1$host:8008"$more_api}
${more_api:+ctl: {certfile: /srv/tls/client.pem\}}
$store
tags: {${tags[host]:-}}
bootstrap:
  dcs: {loop_wait: 2, postgresql: {use_pg_rewind: true}$more_dcs}
  initdb: [data-checksums, no-sync]
postgresql:
  listen: 0.0.0.0:5432
  connect_address: 10.78.0.1$host:5432
  data_dir: /var/lib/postgresql/shop
  bin_dir: $programs
  basebackup: [no-sync, {checkpoint: fast}]
  pg_hba: [local all all peer, host all all all md5, host replication all all md5]
  authentication:
    superuser: {username: postgres, password: lab}
    replication: {username: repl, password: lab}
  $more_postgresql
CONFIG
    printf '%s\n' '[Service]' User=postgres "ExecStart=$program $config" 'ExecReload=kill -HUP $MAINPID' KillMode=process \
      "Environment=PATRONI_RESTAPI_USERNAME=api \"PATRONI_RESTAPI_PASSWORD=it's secret\"" '[Install]' WantedBy=multi-user.target |
      write "$host" /etc/systemd/system/db.service
    on "$host" 'systemctl -q enable --now db'
    ((host > 1)) || await "a leader" api 1 /leader
  done
  for host in $1; do await "PostgreSQL on host-$host" api "$host" /health; done
}

restart_all() { # the expected order
  trace restart systemctl 'restart\ *'
  plan patroni-restart
  ctl upgrade --plan plan.yaml --yes
  expect_no_match "the planned switchover is reported as a fault" 'rules were not met' "$output"
  expect_equal "restarts" "$(events restart)" "$1"
}

# Packs the Python modules of Debian's packages as a wheel, and prints its path.
make_wheel() { # deb files…
  local file version
  version=$(dpkg-deb --field "$1" Version | cut -d - -f 1)
  for file; do dpkg-deb --extract "$file" "$version"; done
  cd "$version/usr/lib/python3/dist-packages"
  rm -r ./*-info
  mkdir "patroni-$version.dist-info"
  cd "patroni-$version.dist-info"
  printf '%s\n' 'Metadata-Version: 2.1' 'Name: patroni' "Version: $version" >METADATA
  printf '%s\n' 'Wheel-Version: 1.0' 'Root-Is-Purelib: true' 'Tag: py3-none-any' >WHEEL
  printf '%s\n' '[console_scripts]' 'patroni = patroni.__main__:main' 'patronictl = patroni.ctl:ctl' >entry_points.txt
  cd ..
  find . -type f -printf '%P,,\n' >"patroni-$version.dist-info/RECORD"
  python3 -m zipfile -c "$folder/patroni-$version-py3-none-any.whl" ./*
  echo "$folder/patroni-$version-py3-none-any.whl"
}

# A virtual environment that belongs to postgres, an API with mutual TLS, and a preferred successor.
case_pip_and_tls() {
  needs_old_versions
  local host name old new debs options=(-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 300)
  mapfile -t debs < <(packages patroni)
  old=$(make_wheel "$("$lab_script" download patroni | grep /patroni_)") new=$(make_wheel "${debs[@]}")
  start_lab 3
  openssl req "${options[@]}" -subj /CN=shop-ca -keyout ca.key -out ca.crt 2>/dev/null
  for name in api client sql; do
    openssl req "${options[@]}" -CA ca.crt -CAkey ca.key -subj "/CN=shop-$name" -addext basicConstraints=CA:FALSE \
      -addext subjectAltName=IP:10.78.0.11,IP:10.78.0.12,IP:10.78.0.13 -keyout - 2>/dev/null >"$name.pem"
  done
  for host in $hosts; do
    lab install "$host" python3-pip-whl
    lab put "$host" /srv/tls ca.crt ./*.pem "$old"
    on "$host" 'rm /usr/bin/patroni*; python3 -m venv --without-pip --system-site-packages /srv/env; cd /srv
      python3 -m zipfile -e /usr/share/python-wheels/pip-*.whl env/lib/python3*/site-packages
      env/bin/python -m pip -q install --no-index --no-compile --ignore-installed tls/*.whl; chmod 600 tls/*; chown -R postgres env tls'
    tags[host]="failover_priority: $host"
  done
  program=/srv/env/bin/patroni scheme=https more_api=', certfile: /srv/tls/api.pem, cafile: /srv/tls/ca.crt, verify_client: required'
  more_postgresql='parameters: {ssl: on, ssl_cert_file: /srv/tls/sql.pem, ssl_key_file: /srv/tls/sql.pem}'
  start_etcd "$hosts"
  start_databases "$hosts"

  note "wrong settings are reported when connecting"
  home=$folder/wrong ctl connect --system patroni --ssh-config lab/ssh_config --environment test host-{1,2,3} \
    --setting config-file=/etc/patroni/config.yml --setting endpoint=http://127.0.0.1:8008
  expect_output 'Correct the setting config-file'
  home=$folder/wrong expect_state 1 unknown
  record_host patroni wrong-settings 1 --setting config-file=/etc/patroni/config.yml --setting endpoint=http://127.0.0.1:8008

  connect patroni
  record_host patroni pip-tls-replica 2
  ctl cert list
  for name in ca api client sql; do expect_output "shop-$name"; done
  exits 1 stage "${debs[0]}"
  expect_output 'Stage a wheel'
  stage "$new"
  plan patroni-upgrade --package "$new"
  expect_output 'only from 3.1.0'
  lab load
  ctl upgrade --plan plan.yaml --yes
  expect_equal "the primary" "$(lab leader)" 3
  for host in $hosts; do expect_equal "Patroni on host-$host" "$(api "$host" /patroni | jq -r '.patroni.version[:2]')" 4.; done
  expect_equal "files that root installed" "$(on 1 'find /srv/env ! -user postgres')" ""
  expect_unharmed 2
}

case_witness() {
  start_lab 3
  install_version_four '1 2'
  start_etcd "$hosts"
  more_dcs=', synchronous_mode: true' start_databases '1 2'
  connect patroni
  expect_kinds 'member member witness'
  record_host patroni primary 1
  record_host patroni replica 2
  record_host patroni witness 3

  note "a stopped Patroni does not make a witness"
  on 2 'systemctl stop db'
  expect_kinds 'member member witness'
  expect_state 2 not-ready
  home=$folder/new ctl connect --system patroni --ssh-config lab/ssh_config --environment test host-{1,2,3}
  expect_output "host-2: Not ready"
  record_host patroni patroni-stopped 2
  on 2 'systemctl start db'
  await_healthy

  note "a witness that is not listed still counts"
  home=$folder/two hosts='1 2' connect patroni
  home=$folder/two plan patroni-restart
  on 3 'systemctl stop etcd'
  home=$folder/two refused gate-refused node reboot host-2 --yes
  expect_output 'etcd member'
  expect_state 3 not-ready
  record_host patroni other-etcd-stopped 1
  on 3 'systemctl start etcd'
  await_healthy

  lab load
  restart_all '2 1'
  expect_unharmed 2

  note "a healthy replica is reinitialised"
  on 1 'install -o postgres /dev/null /var/lib/postgresql/shop/original'
  ctl member reinitialise host-1 --yes
  on 1 'test ! -e /var/lib/postgresql/shop/original'
  await_healthy
}

all_ready() { status_json | jq -e '[.nodes[].state] | unique == ["ready"]'; }
connect_at_risk() { # hosts…
  ctl connect --system patroni --ssh-config "$folder/lab/ssh_config" --environment test "$@"
  await "all nodes to be ready" all_ready
  exits 1 ctl status
  expect_output 'etcd member: 1 ready, 1 needed'
}

# host-3 has the only etcd member, and the database that the standby cluster follows.
case_standby_and_remote_etcd() {
  start_lab 3
  install_version_four '1 2'
  start_etcd 3
  on 3 'cd /; runuser -u postgres -- sh -ec "PATH=$(ls -d /usr/lib/postgresql/*/bin):\$PATH; export PGDATA=/var/lib/postgresql/source
    initdb -kN -A trust; echo host all,replication all all trust >>\$PGDATA/pg_hba.conf
    pg_ctl start -l /dev/null -o \"-h 0.0.0.0\"; createuser --replication repl; echo \"alter role repl password :'\''p'\''; alter role postgres password :'\''p'\''\" | psql -v p=lab"' >/dev/null
  more_dcs=', standby_cluster: {host: 10.78.0.13}' start_databases '1 2'
  home=$folder/three connect_at_risk host-{1,2,3}
  home=$folder/three expect_kinds 'database database witness'
  home=$folder/three plan patroni-restart
  connect_at_risk host-{1,2}
  record_host patroni standby-leader 1
  restart_all '2 1'
  api 2 /standby-leader >/dev/null || fail "host-2 does not lead"

  note "etcd loses its data while Patroni is paused"
  on 2 "patronictl -c $config edit-config --force -q --set pause=true"
  for host in 1 2; do await "the pause" on "$host" "curl -s 10.78.0.1$host:8008/patroni | grep 'pause.: true'"; done
  on_each '1 2' 'install -o postgres /dev/null /var/lib/postgresql/shop/original'
  on 3 'systemctl stop etcd; mv /var/lib/etcd/default /var/lib/etcd/lost; systemctl start etcd'
  await_status 2 'primary|leader'
  expect_output 'maintenance mode'
  refused members-refused member reinitialise host-1 --yes
  expect_output 'No other member is ready'
  on_each '1 2' 'test -e /var/lib/postgresql/shop/original'
}

# host-3 is an hour behind. host-4 has no etcd member, and keeps streaming from host-1 after the switchover.
case_delay_and_cascade() {
  start_lab 4
  install_version_four "$hosts"
  start_etcd '1 2 3'
  tags=([2]='failover_priority: 2' [3]='nofailover: true, noloadbalance: true' [4]='replicatefrom: db 1')
  start_databases '1 2 4'
  more_postgresql='recovery_conf: {recovery_min_apply_delay: 1h}' start_databases 3
  lab load
  connect patroni
  expect_kinds 'member member delayed database'
  record_host patroni delayed 3
  restart_all '2 3 4 1'
  expect_equal "the primary" "$(lab leader)" 2
  expect_equal "followers of host-1" "$(api 1 /patroni | jq -r '.replication[].application_name')" 'db 4'
  expect_unharmed 3
}

# The etcd on host-1 serves something else.
case_other_store() {
  start_lab 1
  lab install 1 python3-pysyncobj
  start_etcd 1
  store='raft: {self_addr: "10.78.0.11:2222", data_dir: /var/lib/postgresql/raft}' start_databases 1
  connect patroni
  expect_kinds database
  ctl status || true
  expect_output 'quorum of raft is not verified'
  record_host patroni raft 1

  note "a process that only looks like ZooKeeper"
  ctl cluster edit --setting dcs=zookeeper
  on 1 'setsid -f sh -c "sleep 600; :" org.apache.zookeeper.server.quorum.QuorumPeerMain >/dev/null 2>&1'
  lab repository "$(update_of small 1)"
  plan patroni-patch-os
  expect_output 'runs a member of zookeeper'
}

run_case "$@"
