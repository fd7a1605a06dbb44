#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# keepalived as it is deployed elsewhere, connected without settings.
# shellcheck disable=SC2016 # the hosts expand their scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

write() { lab run "$1" sh -c "mkdir -p ${2%/*}; cat >$2"; } # host path
owns() { on "$1" "ip -o address show to 10.78.0.$2 | grep ."; }

start_hosts() {
  local host
  start_lab 2
  echo system=keepalived >>lab/settings
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 300 -subj /CN=shop.example -keyout - 2>/dev/null >shop.pem
  for host in $hosts; do
    lab put "$host" /srv/tls shop.pem
    echo 'include parts/*.conf' | write "$host" /etc/keepalived/keepalived.conf
  done
}

add_address() { # host file last-byte priority
  printf '%s\n' "vrrp_instance A$3 {" 'interface eth0' "virtual_router_id $3" "priority $4" 'unicast_peer {' "10.78.0.1$((3 - $1))" '}' \
    'virtual_ipaddress {' "10.78.0.$3/24 dev eth0" '}' '}' | write "$1" "/etc/keepalived/parts/$2.conf"
}

# Each host lists its own address first, and each address has its own port.
case_active_active() {
  local host
  start_hosts
  for host in $hosts; do
    add_address "$host" first $((99 + host)) 150
    add_address "$host" second $((102 - host)) 100
    printf '%s\n' global 'maxconn 200' 'crt-base /srv/tls' 'frontend shop' 'mode http' 'timeout client 10s' 'bind 10.78.0.100:80 transparent' \
      "bind 10.78.0.1$host:80" 'bind :8443 ssl crt shop.pem' 'http-request return status 200 content-type text/plain string ok' |
      write "$host" /etc/haproxy/haproxy.cfg
    on "$host" 'systemctl start haproxy keepalived'
  done
  await "the first address" owns 1 100
  await "the second address" owns 2 101
  connect keepalived
  record_host keepalived first-of-two-owners 1
  record_host keepalived second-of-two-owners 2
  record_host keepalived wrong-settings 1 --setting port=81 --setting virtual-address=10.78.0.99
  ctl cert list
  expect_output shop.example
  trace restart systemctl 'restart\ *haproxy'
  lab load
  plan keepalived-restart
  ctl upgrade --plan plan.yaml --yes
  expect_once_each restart 1
  expect_unharmed

  note "the second address has two owners"
  on 1 'ip address add 10.78.0.101/32 dev eth0'
  exits 2 ctl status
  expect_output '10.78.0.101.*claimed by'
  on 1 'ip address del 10.78.0.101/32 dev eth0'

  note "nginx is not taken for a stopped HAProxy"
  on 2 'systemctl stop haproxy; rm /etc/nginx/sites-enabled/*; systemctl start nginx'
  ctl status || true
  expect_output 'haproxy is inactive'

  note "the included files name the address that a killed keepalived left behind"
  on 1 'systemctl kill -s KILL keepalived'
  record_host keepalived killed 1
  home=$folder/new ctl connect --system keepalived --ssh-config lab/ssh_config --environment test host-{1,2}
  home=$folder/new ctl status || true
  expect_output 'left the virtual address behind'
}

# The update changes only the package's revision, which nginx itself does not report.
case_nginx() {
  local host deb version
  start_hosts
  for host in $hosts; do
    add_address "$host" shop 100 $((100 - host))
    echo 'server { listen 80; listen 443 ssl; ssl_certificate /srv/tls/shop.pem; ssl_certificate_key /srv/tls/shop.pem; return 200 ok; }' |
      write "$host" /etc/nginx/sites-enabled/default
    on "$host" 'systemctl start nginx keepalived'
  done
  await "the address" owns 1 100
  connect keepalived
  record_host keepalived nginx 2
  ctl cert list
  expect_output shop.example
  deb=$("$lab_script" download nginx | grep /nginx_)
  version=$(dpkg-deb --field "$deb" Version)+b1
  repack "$deb" "$folder/nginx_${version}_amd64.deb" "sed -i 's/^Version: .*/&+b1/' DEBIAN/control"
  trace_install
  stage nginx_*.deb
  plan keepalived-upgrade --package nginx_*.deb
  lab load
  ctl upgrade --plan plan.yaml --yes
  expect_once_each install 1
  expect_equal "the versions" "$(ctl_json status | jq -r '[.nodes[].version] | unique[]')" "$version"
  expect_unharmed
}

run_case "$@"
