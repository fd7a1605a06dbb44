#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Repairs and rollbacks on clusters that have drifted from their first set-up. The hosts' own state is the judge.
# shellcheck disable=SC2016 # the hosts expand the quoted scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"
# shellcheck source=tests/hosts/etcd-layout.sh
source "$(dirname "$0")/etcd-layout.sh"

cleanup_tasks() { status_json | jq -r '[.nodes[] | select(any(.conditions[]; .id == "cleanup-task")).name] | join(" ")'; }

# ---------------------------------------------------------------------------------------------------- Galera

mariadb_on() { lab run "$1" mariadb lab -NBe "$2"; }
has_no_history() { on "$1" 'grep -q "^uuid: *00000000-" /var/lib/mysql/grastate.dat'; }

# Galera erases the history in grastate.dat while it changes a schema.
lose_power_in_schema_change() {
  mariadb_on 2 'create table big (id int primary key, t char(200)); insert into big select seq, md5(seq) from seq_1_to_60000'
  mariadb_on 1 'set wsrep_sync_wait = 1; select count(*) from big'
  on 1 'systemctl stop mariadb'
  mariadb_on 2 "insert into writes select 'late', seq from seq_1_to_500"
  on 2 "setsid -f mariadb lab -e 'alter table big add h char(128) default (sha2(repeat(t, 30000), 512)), algorithm=copy' >/dev/null 2>&1"
  await "the schema change on host-2" has_no_history 2
  await "the schema change on host-3" has_no_history 3
  lab off 2 &
  lab off 3
  wait $!
  lab on 2
  lab on 3
}

case_galera_schema_change() {
  local host
  start_lab 3 galera
  connect galera
  lose_power_in_schema_change
  on 1 'mkdir /srv/aria; mv /var/lib/mysql/aria_log* /srv/aria; chown -R mysql /srv/aria
    printf "[mysqld]\naria_log_dir_path = /srv/aria\n" >/etc/mysql/conf.d/aria.cnf'
  on 3 ': >/var/lib/mysql/gvwstate.dat; mv /var/lib/mysql /var/lib/mariadb'
  exits 1 ctl recover galera-bootstrap --yes
  expect_stop operation-failed 'data folder /var/lib/mysql does not exist'
  on 3 'mv /var/lib/mariadb /var/lib/mysql; touch /var/lib/mysql/sst_in_progress'
  exits 1 ctl run retry
  expect_output 'state transfer .* was interrupted'
  on 3 'rm /var/lib/mysql/sst_in_progress'
  ctl run retry
  expect_output 'most advanced node is host-2'
  for host in $hosts; do expect_equal "the rows on host-$host" "$(mariadb_on "$host" 'select count(*) from writes')" 500; done
  on 1 'test -s /srv/aria.before-*/aria_log_control; rm -r /srv/aria.before-*'
  expect_equal "the hosts with a copy" "$(cleanup_tasks)" 'host-1 host-3'
  on 1 'test -s /var/lib/mysql.before-*/lab/big.ibd; rm -r /var/lib/mysql.before-*'
  ctl status
  expect_output 'Cleanup task on host-3: Former data is kept in /var/lib/mysql.before-'
  expect_no_match "a task outlasts its folder" 'task on host-1' "$output"
}

# Since 10.11.19, the unit starts the server through a shell.
case_galera_options() {
  local drop_in=/etc/systemd/system/mariadb.service.d/left.conf
  start_lab 1 galera
  lab install 1 mariadb-server{,-core} || true # the restart of a cluster of one finds no primary component
  on 1 'systemctl stop mariadb.socket mariadb; systemctl disable mariadb.socket; dpkg --configure -a; galera_new_cluster'
  on 1 'systemctl cat mariadb | grep -q "^ExecStart=/bin/sh"' || missing "this MariaDB's unit has no shell"
  connect galera
  with_unit() { # line, outcome of the check, pattern
    lab run 1 sh -c "mkdir -p ${drop_in%/*}; cat >$drop_in; systemctl daemon-reload" <<<"[Service]"$'\n'"$1"
    ctl_json preflight >"$output" || (($? <= 3))
    expect_equal "the check with '$1'" "$(jq -r --arg text "${3:-}" \
      '.checks[] | select(.id == "recovery-flags" and (.text // "" | test($text))).outcome' "$output")" "$2"
  }
  with_unit Environment=MYSQLD_OPTS= passed
  with_unit Environment=MYSQLD_OPTS=--wsrep-on=OFF failed 'wsrep_on is off'
  with_unit $'ExecStart=\nExecStart=/bin/sh -c "O=--wsrep-new-cluster; exec /usr/sbin/mariadbd $O"' unknown 'not understood'
  on 1 'echo _WSREP_NEW_CLUSTER=--wsrep-new-cluster >/run/mariadb-wsrep-new-cluster'
  with_unit Environment=MYSQLD_OPTS= failed 'wsrep-new-cluster is left'
}

# ---------------------------------------------------------------------------------------------------- etcd

readonly restore=(backup restore latest --yes --confirm kv)

move_peer_port() { # host
  await "the new peer URL" on "$1" "etcdctl member update \$(etcdctl member list | grep host-$1, | cut -d , -f 1) --peer-urls http://10.78.0.1$1:2390"
  on "$1" "sed -i '/^ETCD_LISTEN_PEER/s/2380/2390/' /etc/default/etcd; systemctl restart etcd"
}

# The options initial-* still name the former port.
case_etcd_moved_peers() {
  local host
  start_lab 3 etcd
  for host in $hosts; do move_peer_port "$host"; done
  on 1 'etcdctl put a 1'
  connect etcd --name kv
  ctl preflight
  expect_no_match "the members' data was not compared" 'Not verified.*data-agrees' "$output"
  refused members-refused member reinitialise host-3 --yes
  expect_output 'listen-peer-urls does not include'

  note "one member survives, and only a copy of its database is at hand"
  on_each '2 3' 'systemctl stop etcd'
  await_status 2 'create a backup first'
  cp "$(host_file 1 /var/lib/etcd/default/member/snap/db)" survivor.db
  refused checks-failed backup restore survivor.db --yes --confirm kv
  expect_output 'would register the peer URL http://10.78.0.12:2380'
  on 1 'systemctl is-active etcd'
  on_each '2 3' "sed -i '/^ETCD_INITIAL_ADVERTISE/s/2380/2390/' /etc/default/etcd"
  ctl backup restore survivor.db --yes --confirm kv
  expect_equal "the peer ports" "$(on 1 'etcdctl put b 2 >/dev/null; etcdctl member list' | grep -c :2390,)" 3
  expect_equal "the key" "$(on 3 'etcdctl get a --print-value-only')" 1
  expect_equal "the hosts with former data" "$(cleanup_tasks)" 'host-1 host-2 host-3'
}

# The delay stands for the time that a large database takes, so that polls see the learner.
case_etcd_former_learner() {
  start_lab 3 etcd
  on 3 'cd /etc/systemd/system; mkdir etcd.service.d; printf "[Service]\nExecStartPost=/bin/sleep 35\n" >etcd.service.d/slow.conf; systemctl daemon-reload'
  connect etcd --name kv
  ctl backup create --yes
  ctl member reinitialise host-3 --yes
  on_each '2 3' 'rm -rf /etc/systemd/system/etcd.service.d; systemctl daemon-reload; systemctl stop etcd; rm -r /var/lib/etcd/default/member'
  expect_equal "the nodes" "$(status_json | jq -r '[.quorum.voters, .nodes[].name] | join(" ")')" '3 host-1 host-2 host-3'
  ctl "${restore[@]}"
}

writes_as() { lab in curl --noproxy '*' -fs -m 5 -o /dev/null --cacert pki/ca.crt --cert "$2.crt" --key "$2.key" -d '{"key": "eA=="}' "https://10.78.0.1$1:2379/v3/kv/put"; }

# host-4 has the package and the files, but no configuration.
case_etcd_revoked_client() {
  local host
  start_lab 4
  lab old-etcd
  hosts='1 2 3'
  make_certificate pki/ca.{crt,key} ca
  issue pki/revoked.{crt,key} revoked ca clientAuth
  printf 'R\t401231000000Z\t200101000000Z\t%s\tunknown\t/CN=revoked\n' "$(openssl x509 -noout -serial -in pki/revoked.crt | cut -d = -f 2)" >index
  printf '[ca]\ndefault_ca=d\n[d]\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=30\n' >ca.cnf
  openssl ca -config ca.cnf -gencrl -cert pki/ca.crt -keyfile pki/ca.key 2>/dev/null | openssl crl -outform der -out pki/crl.der
  for host in 1 2 3 4; do
    issue "pki/host-$host".{crt,key} member ca serverAuth,clientAuth "10.78.0.1$host"
    lab put "$host" /etc/etcd "pki/host-$host".{crt,key} pki/{ca.crt,crl.der}
    on "$host" 'chown -R etcd /etc/etcd'
  done
  for host in $hosts; do
    printf 'ETCD_%s\n' "NAME=host-$host" {LISTEN,INITIAL_ADVERTISE}"_PEER_URLS=https://10.78.0.1$host:2380" \
      {LISTEN,ADVERTISE}"_CLIENT_URLS=https://10.78.0.1$host:2379" CLIENT_CRL_FILE=/etc/etcd/crl.der PEER_CERT_ALLOWED_CN=member \
      DATA_DIR=/var/lib/etcd/kv INITIAL_CLUSTER=host-1=https://10.78.0.11:2380,host-2=https://10.78.0.12:2380,host-3=https://10.78.0.13:2380 \
      {,PEER_}{"CERT_FILE=/etc/etcd/host-$host.crt","KEY_FILE=/etc/etcd/host-$host.key",TRUSTED_CA_FILE=/etc/etcd/ca.crt,CLIENT_CERT_AUTH=true} |
      lab run "$host" sh -c 'cat >/etc/default/etcd; systemctl -q enable --now --no-block etcd'
  done
  await "a write" writes_as 3 pki/host-1
  connect etcd
  ctl member replace host-3 host-4 --yes
  expect_output 'has other values: data-dir=/var/lib/etcd/kv\.'
  writes_as 4 pki/host-1
  if writes_as 4 pki/revoked; then fail "the new member accepts a revoked certificate"; fi
  on 4 'tr "\0" "\n" <"/proc/$(pidof etcd)/environ" | grep -x ETCD_PEER_CERT_ALLOWED_CN=member'
}

# etcd 3.6 cannot be had here, so the check alone gets that target. The data and etcdutl are real.
case_etcd_version_two_data() {
  # shellcheck disable=SC2317 # exits calls it
  run_script() { lab run 1 sh -eu <script 2>&1 | tee "$output"; }
  check() { # status, pattern
    { cat "$source_dir"/resources/standard/*.sh "$source_dir/resources/systems/etcd/functions.sh"
      echo 'unit=etcd program=/usr/bin/etcd endpoint=http://127.0.0.1:2379 target_version=3.6.5; upgrade_is_supported'; } >script
    exits "$1" run_script
    [[ -z ${2:-} ]] || expect_output "$2"
  }
  [[ $profile == newest ]] || missing "this case needs etcd 3.5, which only the host profile newest has"
  start_lab 1
  dpkg-deb --extract "$("$lab_script" download etcd-server/sid etcd-client/sid | grep /etcd-server_)" current # for "etcdutl check"
  lab put 1 /usr/bin current/usr/bin/etcdutl
  on 1 'systemctl start etcd'
  check 0
  on 1 'printf "ETCD_%s\n" ENABLE_V2=true SNAPSHOT_COUNT=5 >/etc/default/etcd; systemctl restart etcd
    for n in $(seq 12); do curl -fsS -X PUT -d value=1 "127.0.0.1:2379/v2/keys/key$n"; done
    : >/etc/default/etcd; systemctl restart etcd'
  check 1 'holds v2 data'
}

case_etcd_version_two_backup() {
  start_lab 3 etcd
  connect etcd
  on_each "$hosts" 'echo ETCD_ENABLE_V2=true >>/etc/default/etcd; systemctl restart etcd'
  await_healthy
  ctl backup create host-1 --yes
  expect_equal "the hosts with a cleanup task" "$(cleanup_tasks)" ""
  on 1 'curl -fsS -X PUT -d value=seven 10.78.0.11:2379/v2/keys/service/leader'
  ctl backup create host-1 --yes
  expect_equal "the hosts with a cleanup task" "$(cleanup_tasks)" host-1
  on 1 'find /var/lib/quorate/v2-keys -type f -perm 600 | xargs grep seven'
}

# ---------------------------------------------------------------------------------------------------- Patroni

readonly data=/var/lib/postgresql/pg
psql_on() { lab run "$1" runuser -u postgres -- env -C / psql -qAtc "$2"; }
configure_patroni() { on 1 "curl -fsS -o /dev/null -X PATCH -d '$1' 127.0.0.1:8008/config"; }
has_synchronous_standby() { [[ $(psql_on "$primary" "select count(*) from pg_stat_replication where sync_state = 'sync'") == 1 ]]; }

refused_untouched() { # pattern
  refused checks-failed member reinitialise "host-$replica" --yes
  expect_output "$1"
  on "$replica" "test -e $data/original"
}

last_synchronous_standby() {
  on "$third" 'echo "tags: {nosync: true}" >>/etc/patroni/config.yml; systemctl reload patroni'
  configure_patroni '{"synchronous_mode": true, "synchronous_mode_strict": true}'
  await "the tag" on 1 'curl -fsS 127.0.0.1:8008/cluster | grep nosync'
  await "a synchronous standby" has_synchronous_standby
  await_healthy
  refused_untouched 'no synchronous standby would remain'
  configure_patroni '{"synchronous_mode": false, "synchronous_mode_strict": false}'
}

tablespace_in_data_folder() {
  on_each "$hosts" "install -d -m 700 -o postgres -g postgres $data/fast"
  psql_on "$primary" "create tablespace fast location '$data/fast'"
  refused_untouched 'tablespace .* is inside the data folder'
  psql_on "$primary" 'drop tablespace fast'
}

# No check can foresee a file that the primary's own user cannot read.
copy_fails() {
  on "$replica" "systemctl stop patroni; mv $data/pg_wal $data-wal; ln -s $data-wal $data/pg_wal; systemctl start patroni"
  on "$primary" "install -m 600 /dev/null $data/unreadable"
  await_healthy
  exits 1 ctl member reinitialise "host-$replica" --yes
  expect_output "pg_wal is a link to $data-wal"
  expect_output 'The copy failed.*unreadable.*To put the former data back'
  on "$replica" "test -e $data.before-*/original; ls $data-wal.before-*/0000*"
  on "$primary" "rm $data/unreadable"
  await_healthy
  expect_equal "the hosts with former data" "$(cleanup_tasks)" "host-$replica"
}

# The folder's parent has 400 MB, which is less than a copy needs.
no_room_for_a_copy() {
  on "$third" "systemctl stop patroni; cp -a ${data%/*} /var/tmp/home; mount -t tmpfs -o size=400m none ${data%/*}
    cp -aT /var/tmp/home ${data%/*}; install -o postgres /dev/null $data/original; systemctl start patroni"
  await_healthy
  replica=$third refused_untouched 'no room to keep it'
  ctl member reinitialise "host-$third" --yes --override keep-data
  on "$third" "test ! -e $data/original"
}

case_patroni_reinitialise() {
  start_lab 3 patroni
  primary=$(lab leader)
  read -r replica third < <(followers | xargs)
  on "$replica" "install -o postgres /dev/null $data/original"
  connect patroni
  part last_synchronous_standby
  part tablespace_in_data_folder
  part copy_fails
  psql_on "$primary" 'create table kept as select 7'
  ctl member reinitialise "host-$third" --yes
  expect_equal "the copied row" "$(psql_on "$third" 'table kept')" 7
  await_healthy
  part no_room_for_a_copy
}

# The primary commits a row that no replica receives, and is killed.
case_patroni_former_primary() {
  local successor
  start_lab 3 patroni
  primary=$(lab leader)
  connect patroni
  psql_on "$primary" 'create table orders (id int)'
  on "$primary" 'systemctl kill --kill-who=main -s STOP patroni; sed -i "/replication/d" '"$data/pg_hba.conf"
  psql_on "$primary" 'select pg_reload_conf()'
  psql_on "$primary" 'select pg_terminate_backend(pid) from pg_stat_replication'
  psql_on "$primary" 'insert into orders values (7)'
  on "$primary" "pkill -KILL -u postgres; systemctl stop patroni; sed -i '1i host replication all all md5' $data/pg_hba.conf"
  await "a failover" has_other_leader
  with_stabilisation ctl recover patroni-start --yes
  successor=$(lab leader)
  expect_equal "the rows in the cluster" "$(psql_on "$successor" 'select count(*) from orders')" 0
  expect_equal "the row in the copy" "$(on "$primary" "cd /; echo 'table orders' | runuser -u postgres -- \
    /usr/lib/postgresql/*/bin/postgres --single -D $data.before-* postgres 2>/dev/null | grep -c 'id = .7'")" 1
  ctl status || true
  expect_output "commits that the cluster lacks"

  note "a primary that was stopped in good order needs no copy"
  primary=$successor
  on "$primary" 'systemctl stop patroni'
  await "a failover" has_other_leader
  with_stabilisation ctl recover patroni-start --yes
  on "$primary" "! ls -d $data.before-*"
}

has_other_leader() { [[ $(lab leader) =~ ^[0-9]$ && $(lab leader) != "$primary" ]]; }

installed_packages() { on_each "$hosts" 'dpkg-query --show patroni python3-cdiff'; }

# The new Patroni brings a new version of a library, with which the former one cannot run.
case_patroni_dependencies() {
  local before files
  needs_old_versions
  start_lab 3 patroni
  mapfile -t files < <(packages patroni)
  lab repository "${files[@]}"
  before=$(installed_packages)
  connect patroni
  plan patroni-upgrade-repository --param "version=$(dpkg-deb --field "${files[0]}" Version)"
  ctl upgrade --plan plan.yaml --yes
  ctl run rollback --yes
  expect_equal "the packages" "$(installed_packages)" "$before"
  on_each "$hosts" 'patronictl version'
  on 1 'rm /usr/lib/python3/dist-packages/cdiff.py'
  preflight_finds "patronictl is installed, but does not run.*cdiff"
}

# ---------------------------------------------------------------------------------------------------- HAProxy and nginx

upgrade_proxy() { # files…
  local file hashes=() files=()
  for file; do hashes+=(--sha256 "$(sha256 "$file")") files+=(--package "$file"); done
  ctl package stage "$@" "${hashes[@]}"
  plan keepalived-upgrade "${files[@]}"
}

# host-2 starts from another revision than host-1, and a renewal gives the certificate a new name after the upgrade.
case_haproxy_rollback() {
  local former host old kept=/var/lib/quorate/secured/haproxy
  needs_old_versions
  start_lab 2 keepalived
  old=$(packages haproxy-old)
  repack "$old" other.d/haproxy.deb "sed -i 's/^Version: .*/&+b1/' DEBIAN/control
    perl -pi -e 's/(2\\.6\\.)12-/\${1}11-/g' usr/sbin/haproxy"
  lab put 2 /var/tmp other.d/haproxy.deb
  on 2 'dpkg --force-confold -i /var/tmp/haproxy.deb >/dev/null'
  make_certificate pki/shop.{crt,key} shop
  cat pki/shop.{crt,key} >2026.pem
  for host in $hosts; do lab put "$host" /etc/haproxy 2026.pem; done
  on_each "$hosts" 'cd /etc/haproxy; echo $PWD/2026.pem >sites.list; echo "  bind :443 ssl crt-list $PWD/sites.list" >>haproxy.cfg; systemctl restart haproxy'
  on_each "$hosts" 'mkdir -p /srv/parts; cd /srv; echo "api old" >sites.map
    printf "%s\n" "frontend api" "mode http" "bind :8080" "http-request return status 200 hdr site %[str(api),map(/srv/sites.map)]" >parts/api.cfg
    echo "EXTRAOPTS=\"-f /srv/parts\"" >>/etc/default/haproxy; systemctl restart haproxy'
  connect keepalived
  former=$(status_json | jq -r '[.nodes[].version] | join(" ")')
  expect_different "host-2's version" "${former#* }" "${former% *}"
  upgrade_proxy "$(packages haproxy)"
  ctl upgrade --plan plan.yaml --yes --accept mixed-versions
  on_each "$hosts" 'cd /etc/haproxy; mv 2026.pem 2027.pem; sed -i s/2026/2027/ sites.list
    cd /srv; echo "api new" >sites.map; sed -i s/200/404/ parts/api.cfg; echo "backend added" >parts/added.cfg; systemctl reload haproxy'
  on_each "$hosts" 'echo "  newest-keyword" >>/srv/parts/added.cfg; echo "# later" | tee -a /etc/haproxy/haproxy.cfg /etc/default/haproxy' # too many to try singly
  exits 2 ctl run rollback
  expect_output 'reverts these files: .*/srv/parts/added.cfg /srv/parts/api.cfg /srv/sites.map'
  expect_output '2 problems must be fixed first'
  lab load
  refused checks-failed run rollback --yes
  expect_output "2026.pem.*$kept"

  note "the operator corrects one copy and overrides the check, so that the other host fails"
  on 2 "cp /etc/haproxy/sites.list $kept/*/configuration/etc/haproxy"
  exits 1 ctl run rollback --yes --accept reverted-files --override restored-configuration
  expect_stop operation-failed 2026.pem
  on 1 'sed -i s/2026/2027/ /etc/haproxy/sites.list'
  ctl run retry
  expect_phase succeeded
  expect_equal "the versions" "$(status_json | jq -r '[.nodes[].version] | join(" ")')" "$former"
  on_each "$hosts" 'grep 2027 /etc/haproxy/sites.list; [ ! -e /srv/parts/added.cfg ]; curl -fsI localhost:8080 | grep "^site: old"'
  expect_unharmed

  note "of two edits, only the one that the former version rejects is reverted"
  upgrade_proxy "$(packages haproxy)"
  ctl upgrade --plan plan.yaml --yes --accept mixed-versions
  on_each "$hosts" 'echo "api revoked" >/srv/sites.map; echo "newest-keyword" >>/srv/parts/api.cfg'
  refused warnings-not-accepted run rollback --yes
  expect_output 'reverts these files: /srv/parts/api.cfg'
  expect_no_match "an accepted edit is listed" sites.map "$output"
  ctl run rollback --yes --accept reverted-files
  on_each "$hosts" 'curl -fsI localhost:8080 | grep "^site: revoked"'
}

served_type() { lab in openssl s_client -connect 10.78.0.11:443 -servername shop.example -sigalgs "$1" </dev/null 2>/dev/null | openssl x509 -noout -fingerprint; }

# HAProxy finds site.pem.rsa and site.pem.ecdsa under the name site.pem, and a stapled response beside each.
case_haproxy_bundle() {
  local age host
  start_lab 2 keepalived
  make_certificate pki/ca.{crt,key} ca
  for age in old new; do
    make_certificate "$age/ecdsa".{crt,key} shop.example -CA pki/ca.crt -CAkey pki/ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:shop.example
    openssl req -x509 -newkey rsa:2048 -nodes -days 365 -out "$age/rsa.crt" -keyout "$age/rsa.key" -subj /CN=shop.example \
      -CA pki/ca.crt -CAkey pki/ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:shop.example 2>/dev/null
  done
  cat old/rsa.{crt,key} pki/ca.crt >site.pem.rsa
  cat old/ecdsa.{crt,key} pki/ca.crt >site.pem.ecdsa
  printf 'V\t401231000000Z\t\t%s\tunknown\t/CN=shop.example\n' "$(openssl x509 -noout -serial -in old/rsa.crt | cut -d = -f 2)" >index
  openssl ocsp -index index -CA pki/ca.crt -rsigner pki/ca.crt -rkey pki/ca.key -issuer pki/ca.crt -cert old/rsa.crt -ndays 9 -no_nonce \
    -noverify -respout site.pem.rsa.ocsp >/dev/null
  for host in $hosts; do lab put "$host" /etc/haproxy site.pem.*; done
  on_each "$hosts" 'echo "  bind :443 ssl crt /etc/haproxy/site.pem" >>/etc/haproxy/haproxy.cfg; systemctl restart haproxy'
  connect keepalived --name shop
  cp pki/ca.crt new
  with_stabilisation ctl cert replace new --for shop --yes
  expect_equal "the RSA certificate" "$(served_type RSA-PSS+SHA256:RSA+SHA256)" "$(openssl x509 -noout -fingerprint -in new/rsa.crt)"
  expect_equal "the ECDSA certificate" "$(served_type ECDSA+SHA256)" "$(openssl x509 -noout -fingerprint -in new/ecdsa.crt)"
  ctl status
  expect_output 'Cleanup task on host-1: OCSP stapling is off until you fetch a new /etc/haproxy/site.pem.rsa.ocsp'
}

# From Debian 12's nginx to Debian 13's, whose stream module is of another version.
case_nginx_modules() {
  local files
  [[ $profile == newest ]] || missing "this case needs two versions of nginx, which only the host profile newest can run"
  start_lab 2 keepalived
  for host in $hosts; do
    on "$host" 'dpkg --purge nginx-light libnginx-mod-http-echo >/dev/null; rm /etc/nginx/sites-enabled/default'
    lab install "$host" {nginx,nginx-common,libnginx-mod-stream}/bookworm
  done
  on_each "$hosts" 'systemctl -q disable --now haproxy; echo "server { listen 80; return 200 ok; }" >/etc/nginx/sites-enabled/default
    systemctl -q enable nginx; systemctl restart nginx'
  connect keepalived
  mapfile -t files < <("$lab_script" download {nginx,nginx-common,libnginx-mod-stream}/trixie | sort -r)
  upgrade_proxy "${files[@]}"
  ctl preflight --procedure keepalived-upgrade "${files[@]/#/--package=}"
  expect_output 'Passed: The proxy accepts its configuration'
}

run_case "$@"
