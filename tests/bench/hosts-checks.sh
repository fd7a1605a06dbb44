# SPDX-License-Identifier: GPL-3.0-or-later
# What the peers of etcd-upgrade run on a host, after the host library: the same checks as Quorate's, with one call for each moment.
# Usage: sh -es prepare|snapshot|before|after
# shellcheck shell=sh disable=SC2034 # the library reads the variables
export LC_ALL=C QUORATE_DIR=/var/lib/peer
unit=etcd program=/usr/bin/etcd installed_by=deb packages=etcd-server endpoint=http://127.0.0.1:2379
source_version=3.4 target_version=3.5 occasions='any restart install'
package_dir=$QUORATE_DIR/package package=$QUORATE_DIR/package/etcd.deb

# Runs the checks at the same time. Each must pass or not apply.
preflight() (
  not_applicable=214 pids=''
  q_readings=$(mktemp -d /run/checks.XXXXXX) # as in resources/node/inspect.sh
  trap 'rm -r "$q_readings"' EXIT
  for check in 'etcd_for_each_start etcd_check_flags' 'etcd_for_each_start etcd_check_data' 'etcd_for_each_start etcd_check_start' \
    etcd_check_certificates etcd_check_peers etcd_data_agrees quota_has_room upgrade_is_supported check_packages check_space check_exec \
    service_startable "$@"; do
    eval "$check" &
    pids="$pids $!"
  done
  for pid in $pids; do wait "$pid" || [ $? = "$not_applicable" ]; done
)

case $1 in
  prepare)
    mkdir -p "$package_dir"
    mv /var/tmp/copy "$package"
    touch "$package_dir/.staged"
    preflight package_check
    package_secure ;;
  snapshot)
    etcd_data_agrees
    etcdctl snapshot save /var/tmp/snapshot.db
    etcd_snapshot_intact /var/tmp/snapshot.db ;;
  before) preflight 'etcdctl endpoint health --cluster' "host_inventory >$QUORATE_DIR/inventory" ;;
  after)
    timeout 60 sh -c 'until etcdctl endpoint health --cluster; do sleep 0.2; done'
    ! host_inventory all | grep -vxFf - "$QUORATE_DIR/inventory" ;;
esac </dev/null >&2
