# SPDX-License-Identifier: GPL-3.0-or-later
# Patroni with an environment file, and TLS for its REST API, etcd, clients and replication. PostgreSQL has an include and a library.
# shellcheck shell=bash disable=SC2154,SC2016 # lib.sh sets the variables, and the hosts expand the quoted scripts

configure_member() { # host
  local tls=/etc/patroni/tls
  give_certificates "$1" $tls postgres api store server replication
  give_certificates "$1" /etc/etcd/tls etcd store
  printf '%s\n' "PATRONI_NAME=host-$1" PATRONI_REPLICATION_{USERNAME=repl,PASSWORD=lab} | write "$1" /etc/patroni_env.conf
  echo "work_mem = '8MB'" | write "$1" /etc/patroni/tuning.conf
  lab run "$1" python3 - <<SCRIPT
import yaml
config = yaml.safe_load(open("/etc/patroni/config.yml"))
del config["name"]
config["restapi"].update(certfile="$tls/api.crt", keyfile="$tls/api.key", cafile="$tls/api-ca.crt", verify_client="optional")
config["etcd3"].update(protocol="https", cacert="$tls/store-ca.crt", cert="$tls/store.crt", key="$tls/store.key")
database = config["postgresql"]
del database["pg_hba"]
database["authentication"]["replication"] = dict(
    sslmode="verify-ca", sslrootcert="$tls/server-ca.crt", sslcert="$tls/replication.crt", sslkey="$tls/replication.key")
database["parameters"] = dict(ssl="on", ssl_cert_file="$tls/server.crt", ssl_key_file="$tls/server.key",
                              ssl_ca_file="$tls/replication-ca.crt", shared_preload_libraries="pg_stat_statements")
yaml.dump(config, open("/etc/patroni/config.yml", "w"))
SCRIPT
  on "$1" "cd /var/lib/postgresql/pg
    echo \"include '/etc/patroni/tuning.conf'\" >>postgresql.base.conf
    sed -i 's/^host replication.*/hostssl replication all all md5 clientcert=verify-ca/' pg_hba.conf
    sed -i /CLIENT_URLS/s/http:/https:/g /etc/default/etcd
    printf 'ETCD_%s=/etc/etcd/tls/%s\n' CERT_FILE store.crt KEY_FILE store.key TRUSTED_CA_FILE store-ca.crt >>/etc/default/etcd
    systemctl restart etcd"
}

set_up_patroni() {
  local host
  start_lab 3 patroni
  replica=$(followers | head -n 1)
  primary=$(lab leader)
  on_each "$(followers) $primary" 'systemctl stop patroni'
  for host in $hosts; do configure_member "$host"; done
  on "$primary" 'systemctl start patroni'
  await "the primary" on "$primary" 'curl -fks https://127.0.0.1:8008/primary'
  on_each "$hosts" 'systemctl start patroni'
  for host in $hosts; do await "Patroni on host-$host" on "$host" 'curl -fks https://127.0.0.1:8008/health'; done
  on "$replica" 'tar -cPf /opt/settings.tar /var/lib/postgresql/pg/*.conf; cp -r /etc/etcd/tls /opt/client'
  connect patroni
}

try_patroni() {
  try_faults patroni "$replica" --units patroni --packages 'patroni|postgresql-[0-9]+' --seconds 25 \
    --data '^/var/lib/postgresql/pg/(?!.*\.conf$)' --preflight "--procedure patroni-restart --nodes host-$replica" \
    --repair 'tar -xPf /opt/settings.tar' \
    --back "curl -fksm 2 https://127.0.0.1:8008/replica; pgrep -f '^postgres: .*walreceiver'
      curl -fksm 2 https://10.78.0.1$primary:8008/patroni |
        jq -e '.replication[] | select(.application_name == \"host-$replica\" and .state == \"streaming\")'" \
    --failed 'journalctl -q -o cat "_SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID patroni)" |
      grep -cE "postmaster is not running|waiting on etcd|could not (connect to the primary|load library)|Unexpected exception" |
      grep -qvx "[01]"'
}

# Only a reboot restarts the etcd member.
try_patroni_etcd() {
  try_faults patroni-etcd "$replica" --units etcd --data ^/var/lib/etcd/ --seconds 15 --preflight '' \
    --back "cd /opt/client; curl -fsm 2 --cacert store-ca.crt --cert store.crt --key store.key https://10.78.0.1$replica:2379/health"
}

case_patroni() {
  set_up_patroni
  try_patroni
  try_patroni_etcd
}
