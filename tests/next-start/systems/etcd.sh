# SPDX-License-Identifier: GPL-3.0-or-later
# etcd from a tarball, with TLS for clients and peers. One member has a configuration file, and one has environment files.
# shellcheck shell=bash disable=SC2154,SC2016 # lib.sh sets the variables, and the hosts expand the quoted scripts

set_up_etcd() {
  style='file' deploy_etcd 3
  member_options 2 | sed -E 's/^[^=]*/ETCD_\U&/; :a; s/^([^=]*)-/\1_/; ta' >variables
  grep -v _CA_ variables | write 2 /srv/kv/environment
  grep _CA_ variables | write 2 /srv/kv/trust
  printf '%s\n' '[Service]' EnvironmentFile=-/srv/kv/trust | write 2 /etc/systemd/system/etcd.service.d/trust.conf
  on 2 'sed -i "s/ --config-file.*//" /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl restart etcd'
  on_each '1 2' 'cp -r /srv/kv/tls /opt/client'
  connect etcd
}

try_etcd_member() { # name host options…
  try_faults "$@" --units etcd --preflight "--procedure etcd-restart --nodes host-$2" --seconds 20 \
    --back "cd /opt/client; curl -fsm 2 --cacert ca.crt --cert operator.cer --key private-part https://10.78.0.1$2:2379/health"
}

try_etcd() {
  try_etcd_member etcd 1 --data ^/var/lib/etcd/
  try_etcd_member etcd-environment 2 --data '^/var/lib/etcd/|/tls/|/bin/'
}

case_etcd() {
  set_up_etcd
  try_etcd
}
