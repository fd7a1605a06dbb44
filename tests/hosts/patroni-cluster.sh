# SPDX-License-Identifier: GPL-3.0-or-later
# Shared by the cases on the lab's own Patroni cluster.
# shellcheck shell=bash disable=SC2034 # the cases read the variables

readonly data=/var/lib/postgresql/pg config=/etc/patroni/config.yml

start_connected() {
  start_lab 3 patroni
  connect patroni
  find_roles
}
find_roles() {
  primary=$(lab leader) first=$(followers | sed -n 1p) second=$(followers | sed -n 2p)
}
sql() { on "$1" "cd /; runuser -u postgres -- psql -qAtc \"$2\""; }
configure() { on "$primary" "curl -fsS -o /dev/null -X PATCH -d '$1' 127.0.0.1:8008/config"; }
tag() { on_each "$1" "sed -i /^tags:/d $config; echo 'tags: {$2}' >>$config; systemctl reload patroni"; }
