# SPDX-License-Identifier: GPL-3.0-or-later
# Galera with TLS for clients and peers, encrypted tables, included option files and an environment file.
# shellcheck shell=bash disable=SC2154,SC2016 # lib.sh sets the variables, and the hosts expand the quoted scripts

configure_server() { # host
  local tls=/etc/mysql/tls
  give_certificates "$1" $tls mysql server peer
  echo "1;$(sha256 pki/peer-ca.key)" | write "$1" $tls/tables.key
  write "$1" /etc/mysql/mariadb.conf.d/99-security.cnf <<CONFIG
[mariadbd]
ssl_cert=$tls/server.crt
ssl_key=$tls/server.key
ssl_ca=$tls/server-ca.crt
plugin_load_add=file_key_management
file_key_management_filename=$tls/tables.key
[sst]
ssl-mode=DISABLED
!include /etc/mysql/peers.cnf
CONFIG
  write "$1" /etc/mysql/peers.cnf <<CONFIG
[mysqld]
wsrep_provider_options="gcache.size=16M;socket.ssl_cert=$tls/peer.crt;socket.ssl_key=$tls/peer.key;socket.ssl_ca=$tls/peer-ca.crt"
CONFIG
  echo MYSQLD_OPTS=--wsrep-cluster-name=lab | write "$1" /etc/default/galera
  printf '%s\n' '[Service]' EnvironmentFile=-/etc/default/galera | write "$1" /etc/systemd/system/mariadb.service.d/name.conf
  on "$1" 'sed -i /wsrep_cluster_name/d /etc/mysql/mariadb.conf.d/99-cluster.cnf; systemctl daemon-reload; systemctl stop mariadb'
}

set_up_galera() {
  start_lab 2 galera
  configure_server 2
  configure_server 1
  # The first server has to stay primary when a start of the second one crashes.
  on 1 'sed -i "s/gcache.size/pc.ignore_sb=true;&/" /etc/mysql/peers.cnf; galera_new_cluster
    mariadb -e "create table lab.secrets (id int primary key) encrypted=yes"'
  on 2 'systemctl start mariadb; cp /usr/bin/mariadb /etc/mysql/tls/server-ca.crt /opt'
  ctl connect --system galera --ssh-config lab/ssh_config --environment test host-{1,2}
}

try_galera() {
  try_faults galera 2 --units mariadb --packages 'mariadb-server.*|galera-4' --data ^/var/lib/mysql/ \
    --preflight '--procedure galera-restart --nodes host-2' --ignore quorum-margin \
    --back 'ask() { /opt/mariadb --no-defaults -h 10.78.0.12 --ssl-ca /opt/server-ca.crt --ssl-verify-server-cert -u writer -plab -NBe "$1"; }
      ask "select * from lab.secrets; show status" | grep -cE "^wsrep_(cluster_size.2|local_state_comment.Synced)" | grep -qx 2' \
    --failed 'journalctl -q -o cat "_SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID mariadb)" |
      grep -q "No nodes coming from primary view" && exit
      systemctl -q is-active mariadb && sleep 2 && ! sh -ec "$back"'
}

case_galera() {
  set_up_galera
  try_galera
}
