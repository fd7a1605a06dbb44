# SPDX-License-Identifier: GPL-3.0-or-later
# keepalived with includes and scripts, and HAProxy with TLS and a folder of configuration files. Both have environment files.
# shellcheck shell=bash disable=SC2154,SC2016 # lib.sh sets the variables, and the hosts expand the quoted scripts

configure_proxy() { # host
  give_certificates "$1" /etc/haproxy/tls root site
  echo /etc/haproxy/tls/site.crt | write "$1" /etc/haproxy/certificates.list
  echo '/old /new' | write "$1" /etc/haproxy/moved.map
  echo 192.0.2.0/24 | write "$1" /etc/haproxy/denied.acl
  printf '%s\n' 'EXTRAOPTS="-S /run/haproxy-master.sock -f /etc/haproxy/conf.d"' CLIENTS=100 | write "$1" /etc/default/haproxy
  write "$1" /etc/haproxy/conf.d/web.cfg <<'CONFIG'
frontend web
  bind :80
  bind :443 ssl crt-list /etc/haproxy/certificates.list ca-file /etc/haproxy/tls/site-ca.crt verify optional
  maxconn "$CLIENTS"
  errorfile 503 /etc/haproxy/errors/503.http
  http-request deny if { src -f /etc/haproxy/denied.acl }
  http-request set-header Moved %[path,map(/etc/haproxy/moved.map)]
  http-request return status 200
CONFIG
  on "$1" 'cd /etc/haproxy; mv tls/site.key tls/site.crt.key; sed -i "/^frontend/,\$d" haproxy.cfg
    printf "frontend statistics\n  bind 127.0.0.1:8404\n  stats enable\n" >>haproxy.cfg
    systemctl restart haproxy'
}

configure_vrrp() { # host
  printf '#!/bin/sh\nexec curl -fsm3 http://127.0.0.1/\n' | write "$1" /etc/keepalived/check.sh
  printf '#!/bin/sh\nlogger "$@"\n' | write "$1" /etc/keepalived/notify.sh
  echo 'DAEMON_ARGS="-f /etc/keepalived/site.conf"' | write "$1" /etc/default/keepalived
  on "$1" 'cd /etc/keepalived; chmod 755 *.sh; mkdir conf.d
    sed -i "s|/usr/bin/curl[^\"]*|$PWD/check.sh|; /nopreempt/a notify $PWD/notify.sh" keepalived.conf
    sed -n "/^vrrp_script/,/^vrrp_instance/p" keepalived.conf | sed \$d >tracking.conf
    sed -n "/^vrrp_instance/,\$p" keepalived.conf >conf.d/web.conf
    sed -i "/^vrrp_script/,\$d" keepalived.conf
    { cat keepalived.conf; echo "include $PWD/tracking.conf"; echo "include $PWD/conf.d/*.conf"; } >site.conf
    systemctl restart keepalived'
}

set_up_keepalived() {
  local host
  start_lab 2 keepalived
  for host in $hosts; do
    configure_proxy "$host"
    configure_vrrp "$host"
  done
  connect keepalived --setting port=80
}

try_keepalived() {
  local standby preflight
  standby=$(followers)
  preflight="--procedure keepalived-restart --nodes host-$standby"
  try_faults haproxy "$standby" --units haproxy --packages haproxy --preflight "$preflight" --seconds 6 \
    --back 'curl -fsm 2 http://127.0.0.1/; curl -fksm 2 https://127.0.0.1/'
  # The unit's condition names keepalived.conf, which nothing opens.
  try_faults keepalived "$standby" --units keepalived --packages keepalived --preflight "$preflight" --seconds 8 \
    --file /etc/keepalived/keepalived.conf \
    --back 'rm -f /tmp/keepalived.data; systemctl kill --kill-who main -s USR1 keepalived; sleep 0.3
      grep -q "^   State = BACKUP" /tmp/keepalived.data; grep -q 10.78.0.100 /tmp/keepalived.data'
}

case_keepalived() {
  set_up_keepalived
  try_keepalived
}
