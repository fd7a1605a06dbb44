#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Replacing the certificates of etcd, HAProxy, nginx, Patroni and PostgreSQL.
# shellcheck disable=SC2016 # the hosts expand their scripts
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"
# shellcheck source=tests/hosts/etcd-layout.sh
source "$(dirname "$0")/etcd-layout.sh"

readonly both=serverAuth,clientAuth cluster=(--for shop)

write() { lab run "$1" sh -c "mkdir -p ${2%/*}; cat >$2"; } # host path
replace() { with_stabilisation ctl cert replace "$@" "${cluster[@]}" --yes; }
fingerprint() { openssl x509 -noout -fingerprint -sha256; }
attributes() { on_each "$hosts" "find $* ! -type d -printf '%p %y %u %g %m\n' | sort"; } # folders…
contents() { on_each "$hosts" "find $* -type f -exec sha256sum {} + | sort"; }         # folders…

asks_about_edits() { # file unit
  on 2 "sleep 4; echo '# later' >>$1"
  refused warnings-not-accepted cert replace new pki/ca.crt "${cluster[@]}" --yes
  expect_output "pending-edits.*$1"
  on 2 "systemctl reload $2"
  await "the reload" lacks_pending_edits
}
lacks_pending_edits() { ctl cert replace new pki/ca.crt "${cluster[@]}" || ! grep -q pending-edits "$output"; }

# In the path of the certificate, # stands for the host's number.
expect_served() { # port certificate [options of s_client…]
  local host
  for host in $hosts; do
    expect_equal "the certificate at port $1 of host-$host" \
      "$({ lab in timeout 20 openssl s_client -connect "10.78.0.1$host:$1" "${@:3}" </dev/null 2>/dev/null || true; } | fingerprint)" \
      "$(fingerprint <"${2/\#/$host}")"
  done
}

# The keys are in none of Quorate's files, here or on the hosts, and in no host's log.
expect_keys_secret() { # folder of the keys
  local host
  run_ctl run show >"$home/shown"
  ctl run report --report "$home/evidence"
  python3 -m zipfile -e "$home/evidence/evidence.zip" "$home/evidence"
  sed -sn 3p "$1"/*.key >secrets
  for host in $hosts; do on "$host" 'journalctl -q; find /var/lib/quorate -type f -exec cat {} +' >"$home/host-$host"; done
  test -s secrets
  expect_no_match "a private key was stored" -rlFf secrets "$home"
  rm -r "$home"/{shown,evidence,host-?}
}

issue_for_members() { # folder name CA usage
  local host
  for host in $hosts; do issue "$1/$2$host".{crt,key} "$2$host" "$3" "$4" "10.78.0.1$host"; done
}

# As with kubeadm, etcd is a pod, with one certificate for clients and one for peers.
case_etcd() {
  local before files
  container=yes style=flags bin=/app
  deploy_etcd 3
  on_each "$hosts" 'cd /srv/volume; chown etcd:adm m?.key; chmod 440 m?.key'
  connect etcd --name shop
  before=$(attributes /srv/volume)
  lab load

  issue_for_members server-only m ca serverAuth
  exits 1 ctl cert check server-only "${cluster[@]}" --pair server
  expect_output clientAuth

  note "sudo would log the key"
  issue_for_members logged m ca "$both"
  on 3 'echo "Defaults log_input, !compress_io" >/etc/sudoers.d/log'
  exits 1 replace logged --pair server
  expect_output 'sudo-input-log has not been accepted'
  on 3 'rm /etc/sudoers.d/log; ! grep -rq "PRIVATE KEY-----$" /var/log/sudo-io'

  note "the CA is in the files, but the running members have not loaded it"
  make_certificate pki/later.{crt,key} later
  for host in $hosts; do lab run "$host" sh -c 'cat >>/srv/volume/peer-ca.crt' <pki/later.crt; done
  files=$(contents /srv/volume)
  issue_for_members early peer later "$both"
  exits 1 replace early --pair peer
  expect_output 'old files were restored'
  expect_equal "the files" "$(contents /srv/volume)" "$files"
  cancel_failed_run
  expect_nothing_owed
  expect_keys_secret early

  issue_for_members new m ca "$both"
  issue_for_members new peer peer-ca "$both"
  trace switch mv '*/next\ *'
  hold switch
  with_stabilisation ctl_start cert replace new "${cluster[@]}" --yes
  await_event switch
  ctl_kill
  is_healthy
  release switch
  ctl run resume
  expect_phase succeeded
  expect_once_each switch
  expect_served 2379 'new/m#.crt'
  expect_served 2380 'new/peer#.crt'
  expect_equal "owners and modes" "$(attributes /srv/volume)" "$before"
  expect_keys_secret new
  expect_unharmed 0
}

# As with Kubespray, there is one CA, and one file serves clients and peers.
deploy_etcd_with_one_ca() {
  local options
  options=$(declare -f member_options)
  eval "separate_$options"
  # shellcheck disable=SC2317 # deploy_etcd calls it
  member_options() { separate_member_options "$1" | sed -E 's/peer-ca/ca/; /cert-file/s/peer(.)\.pem/m\1.crt/; s/peer(.)\.pem/m\1.key/'; }
  deploy_etcd 3
}

is_accepted() { lab in curl -fsS -m 5 --noproxy '*' --cacert pki/next.crt --cert "$2.crt" --key "$2.key" "https://10.78.0.1$1:2379/version"; } # host pair

move_clients() {
  expect_served 2379 'new/m#.crt'
  expect_served 2380 'new/m#.crt'
  expect_once_each restart
  expect_unharmed
  cp lab/etcd-client/client.{crt,key} pki
  is_accepted 1 pki/client
  issue lab/etcd-client/client.{crt,key} writer next clientAuth
  lab load
}

case_etcd_ca() {
  local host
  deploy_etcd_with_one_ca
  connect etcd --name shop --setting "cert-file=$tls/operator.cer" --setting "key-file=$tls/private-part"
  make_certificate pki/next.{crt,key} next
  issue_for_members new m next "$both"
  issue new/operator.{crt,key} operator next clientAuth
  tee new/ca.crt <pki/next.crt >>lab/etcd-client/ca.crt
  exits 1 ctl cert check new "${cluster[@]}"
  expect_output "does not trust that CA"
  trace switch mv '*/next\ *'
  trace restart systemctl 'restart\ *'
  lab load
  with_stabilisation ctl_start cert replace new "${cluster[@]}" --change-ca --yes --accept manual-steps
  for event in 'restart '{1,2,3} 'switch '{2,4,6}; do await_event "${event% *}" "${event#* }"; done
  await "the confirmation" is_guided_or_driver_ended 1
  move_clients
  ctl run confirm --step "$(guided_step 1)"
  ctl_wait
  expect_phase succeeded
  expect_unharmed
  expect_equal restarts "$(events restart | wc -w)" 6
  for host in $hosts; do
    is_accepted "$host" lab/etcd-client/client
    ! is_accepted "$host" pki/client || fail "host-$host still accepts the old CA"
  done
  expect_keys_secret new
}

# Signs the certificate on a host again, so that it expired yesterday.
expire() { # host certificate key CA
  local path
  path=$(host_file "$1" "$tls")
  sed -n '/BEGIN PRIVATE/,/END PRIVATE/p' "$path/$2" >expired.pem
  openssl x509 -x509toreq -in "$path/$2" -key "$path/$3" -copy_extensions copy |
    openssl x509 -req -copy_extensions copy -CA "pki/$4.crt" -CAkey "pki/$4.key" -days -1 >>expired.pem 2>/dev/null
  write "$1" "$tls/$2" <expired.pem
}

etcd_client() { on 1 "etcdctl --endpoints https://10.78.0.11:2379 --cacert $tls/ca.crt --cert $tls/operator.cer --key $tls/private-part $*"; }

# One member still runs, one was restarted and cannot rejoin, and one is stopped.
expire_all() {
  local host
  for host in $hosts; do
    expire "$host" "m$host".{crt,key} ca
    expire "$host" operator.cer private-part ca
    expire "$host" "peer$host".{pem,pem} peer-ca
  done
  on 2 'systemctl restart --no-block etcd'
  on 3 'systemctl stop etcd'
  is_unhealthy
}

renew_all() { # folder CA CA-of-the-peers [options…]
  issue_for_members "$1" m "$2" serverAuth
  issue_for_members "$1" peer "$3" "$both"
  issue "$1"/operator.{crt,key} operator "$2" clientAuth
  replace "$1" "${@:4}"
  is_healthy
  expect_served 2379 "$1/m#.crt"
  expect_served 2380 "$1/peer#.crt"
  expect_equal "the stored value" "$(etcd_client get --print-value-only colour)" blue
}

case_etcd_expired() {
  usage=serverAuth release=3.5 style=file
  deploy_etcd 3
  connect etcd --name shop
  etcd_client put colour blue
  expire_all
  renew_all new ca peer-ca

  note "the same, with a new CA"
  expire_all
  make_certificate pki/next.{crt,key} next
  renew_all newer next next pki/next.crt --change-ca
}

issue_for_site() { # path-without-extension name
  make_certificate "$1".{crt,key} "$2" -CA pki/ca.crt -CAkey pki/ca.key -addext basicConstraints=CA:FALSE -addext "subjectAltName=DNS:$2"
}

# Each proxy has a second site, which is its default and must keep its certificate.
case_proxies() {
  local host before
  start_lab 2 keepalived
  make_certificate pki/ca.{crt,key} ca
  issue_for_site old/blog blog.example.org
  for name in old new; do issue_for_site "$name/shop" '*.example.com'; done
  for host in $hosts; do
    lab put "$host" /srv/tls old/*
    on "$host" 'cd /srv/tls; mkdir sites private; cat shop.key shop.crt >sites/shop.pem; cp blog.crt sites/blog.pem; cp blog.key sites/blog.pem.key
      mv shop.key private; ln -s private/shop.key .; chgrp haproxy sites/*; chmod 640 sites/*
      printf "  bind %s ssl crt /srv/tls/sites\n" :443 "10.78.0.100:8443 transparent" >>/etc/haproxy/haproxy.cfg; systemctl reload haproxy'
  done
  connect keepalived --name shop
  before=$(attributes /srv/tls)
  lab load
  asks_about_edits /etc/haproxy/haproxy.cfg haproxy
  replace new pki/ca.crt
  expect_served 443 new/shop.crt -servername shop.example.com
  expect_served 443 old/blog.crt
  expect_keys_secret new
  with_stabilisation ctl cert rollback "${cluster[@]}" --yes
  expect_served 443 old/shop.crt -servername shop.example.com
  expect_unharmed 0

  note nginx
  for host in $hosts; do
    echo 'ssl_certificate /srv/tls/shop.crt; ssl_certificate_key /srv/tls/shop.key;' | write "$host" /etc/nginx/snippets/shop.conf
    write "$host" /etc/nginx/sites-enabled/default <<'CONFIG'
ssl_certificate /srv/tls/blog.crt;
ssl_certificate_key /srv/tls/blog.key;
server { listen 80; listen 443 ssl; server_name _; return 200 ok; }
server {
  location / { return 200 ok; }
  listen 443 ssl;
  server_name shop.example.com;
  include snippets/sh*.conf;
}
CONFIG
    on "$host" 'systemctl -q disable --now haproxy; systemctl start nginx'
  done
  await "the address" lab leader
  home=$folder/nginx
  connect keepalived --name shop
  ctl cert list
  expect_no_match "a file that is served is reported as newer" -qi newer "$output"
  lab load
  asks_about_edits /etc/nginx/snippets/shop.conf nginx
  replace new pki/ca.crt
  expect_served 443 new/shop.crt -servername shop.example.com
  expect_served 443 old/blog.crt
  expect_equal "owners and modes" "$(attributes /srv/tls)" "$before"
  expect_unharmed 0

  note "a renewal without a reload"
  issue_for_site renewed/shop '*.example.com'
  for name in shop.{crt,key}; do write 2 "/srv/tls/$name" <"renewed/$name"; done
  ctl cert list || true
  expect_output newer
}

# The REST API requires client certificates. PostgreSQL has its files in the data folder, under their default names.
case_patroni() {
  local host before leader files='/srv/tls /var/lib/postgresql/pg/server.*'
  start_lab 3 patroni
  make_certificate pki/ca.{crt,key} ca -addext keyUsage=critical,keyCertSign # Python 3.13 insists on it
  for name in old new; do
    issue_for_members "$name" api ca "$both"
    issue_for_members "$name" sql ca serverAuth
  done
  for host in $hosts; do
    lab put "$host" /srv/tls pki/ca.crt old/*"$host".*
    on "$host" "cd /srv/tls; chown postgres . *; chmod 600 *.key; for end in crt key; do mv sql$host.\$end /var/lib/postgresql/pg/server.\$end; done
      sed -i '/^restapi/s|}|, certfile: /srv/tls/api$host.crt, keyfile: /srv/tls/api$host.key, cafile: /srv/tls/ca.crt, verify_client: required}|
        /^postgresql/a\\  parameters: {ssl: on}' /etc/patroni/config.yml; systemctl reload patroni"
  done
  for host in $hosts; do await "TLS on host-$host" on "$host" 'openssl s_client -connect 127.0.0.1:5432 -starttls postgres | grep ^subject'; done
  connect patroni --name shop
  before=$(attributes "$files") leader=$(lab leader)
  lab load
  asks_about_edits /etc/patroni/config.yml patroni
  replace new pki/ca.crt
  expect_served 8008 'new/api#.crt'
  expect_served 5432 'new/sql#.crt' -starttls postgres
  expect_equal "owners and modes" "$(attributes "$files")" "$before"
  expect_equal "the primary" "$(lab leader)" "$leader"
  expect_keys_secret new

  note "the certificates of the REST API have expired"
  for host in $hosts; do tls=/srv/tls expire "$host" "api$host".{crt,key} ca; done
  on_each "$hosts" 'systemctl reload patroni'
  await "the expiry to show" is_unhealthy
  issue_for_members newer api ca "$both"
  replace newer
  is_healthy
  expect_served 8008 'newer/api#.crt'
  expect_served 5432 'new/sql#.crt' -starttls postgres
  expect_unharmed 0
}

run_case "$@"
