#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Alerts and metrics without a window, judged by what the hosts do.
source "$(dirname "$0")/lib.sh"

readonly alert_seconds=45 resolve_seconds=60

alerts() { jq -rs 'map(.kind + (.resolves | if . then ":" + . else "" end)) | join(" ")' "$folder/alerts"; }
has_alerted() { [[ " $(alerts) " == *" $1 "* ]]; }
has_metric() { grep -E -- "^quorate_$1" "$folder/quorate.prom"; }
has_said() { grep -- "$2" "$1"; } # file pattern

within() { # seconds what command…
  local began=$SECONDS
  await "${@:2}"
  note "$2 took $((SECONDS - began)) s"
  ((SECONDS - began <= $1)) || fail "that is more than $1 s"
}

start_monitor() {
  : >>"$folder/alerts"
  QUORATE_ALERT_COMMAND="tee -a $folder/alerts" ctl_start monitor "$@"
}

expect_valid_metrics() {
  dpkg-deb --fsys-tarfile "$("$lab_script" download prometheus | grep /prometheus_)" | tar -x ./usr/bin/promtool
  usr/bin/promtool check metrics <quorate.prom
}

# The survivor of three Galera hosts cannot tell whether the others are off.
case_galera() {
  local first
  start_lab 3 galera
  start_monitor --metrics "$folder/quorate.prom"
  await "the monitor" has_said driver.log 'Watching 0 clusters'
  connect galera --name 'shop "eu"'
  await "the metrics" has_metric 'serving.cluster="shop \\"eu\\"". 1$'
  await "the updates" has_metric 'pending_updates.*node="host-3"'
  has_metric 'margin.* 1$'
  expect_valid_metrics

  first=$driver
  # shellcheck disable=SC2064 # the variable is local
  trap "(kill -9 $first || true) 2>/dev/null; clean_up" EXIT
  mv driver.log first.log
  start_monitor --metrics "$folder/quorate.prom"
  await "the second monitor" has_said driver.log 'Standing by'
  lab cut 2
  lab cut 3
  within "$alert_seconds" "the alert" has_alerted not-serving
  exits 1 on 1 'mariadb -e "create database refused"'
  await_status 3 '^Assume that users are not served. No responding node serves users'
  expect_output 'Check the power and network of host-2 and host-3'
  await "the metrics" has_metric 'serving.* (0|NaN)$'

  note "the second monitor takes over, and resolves the alert of the first"
  kill -9 "$first"
  trap clean_up EXIT
  await "the take-over" has_said driver.log 'Watching 1 cluster'
  cut_ssh 1
  sleep 30
  expect_equal "the alerts after losing sight of the last host" "$(alerts)" not-serving
  mend_ssh 1
  lab mend 2
  lab mend 3
  await "the database" on 1 'mariadb -e "create database if not exists accepted"'
  within "$resolve_seconds" "the resolution" has_alerted resolved:not-serving
  expect_equal "the alerts of the outage" "$(alerts | grep -o '[a-z:]*not-serving' | xargs)" 'not-serving resolved:not-serving'
  kill "$driver"
  ctl_wait

  note "a node that is cut off is forced to become a second primary component"
  await_status 0
  on 3 "mariadb -e \"set global wsrep_provider_options = 'gmcast.isolate=1'\""
  await_status 1 'Repair the network between the nodes'
  on 3 "mariadb -e \"set global wsrep_provider_options = 'pc.bootstrap=1'\""
  await "a write on each side" on_each '1 3' 'mariadb -e "create database if not exists split"'
  await_status 2 'Stop MariaDB in the smaller primary component'
}

# PostgreSQL goes on taking writes when its Patroni is frozen.
case_patroni() {
  local old new
  start_lab 3 patroni
  connect patroni
  start_monitor
  old=$(lab leader)
  on "$old" 'systemctl kill -s STOP --kill-who=main patroni'
  await "a second primary" has_writers 2
  within "$alert_seconds" "the alert" has_alerted not-serving
  has_said alerts 'Split brain'
  await_status 2 'each claim the role "primary"'
  expect_output "Stop PostgreSQL on host-$old"
  expect_different "the node that is marked as the leader" "$(status_json | jq -r '.nodes[] | select(.leader).id')" "host-$old"

  note "the advice is followed"
  ctl recover patroni-stop-former-primary --yes
  await "one primary" has_writers 1
  on "$old" 'patronictl -c /etc/patroni/config.yml pause'
  await_status 1 'maintenance mode'
  on "$old" "$(status_json | jq -er '.recovery[0].text | capture("Run \"(?<command>.*)\"").command')"
  with_stabilisation ctl recover patroni-start --yes
  expect_output 'its data is first copied'
  await_status 0
  within "$resolve_seconds" "the resolution" has_alerted resolved:not-serving
  new=$(lab leader)
  expect_different "the primary" "$new" "$old"

  note "the rightful primary is left alone"
  ctl recover patroni-stop-former-primary --yes
  expect_equal "the primary" "$(lab leader)" "$new"

  note "the monitor samples usage"
  on "$new" "systemd-run -q --uid postgres psql -c 'select pg_sleep(600)'"
  await "a recorded session" has_recorded_session

  note "an ordinary failover needs no repair"
  lab off "$new"
  await_status 3 "Wait for Patroni's failover"
  expect_no_match "the store has quorum" 'Restore the quorum' "$output"
  await_status 1
  ctl_kill >/dev/null
}

has_recorded_session() { ctl_json meter sessions --open | jq -e '.sessions != []'; }

has_writers() { # count
  local host count=0
  for host in $hosts; do
    ! on "$host" "cd /; runuser -u postgres -- psql -Atc 'select pg_is_in_recovery()' | grep -x f" || count=$((count + 1))
  done
  ((count == $1))
}

run_case "$@"
