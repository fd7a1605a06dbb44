#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The etcd definition with the newest etcd that Debian has.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"
# shellcheck source=tests/hosts/etcd-layout.sh
source "$(dirname "$0")/etcd-layout.sh"

# Makes a release tarball of Debian unstable's programs, because its packages do not install on a stable host.
pack_current() {
  local files file name
  files=$("$lab_script" download etcd-server/sid etcd-client/sid)
  for file in $files; do
    [[ ${file##*/} == etcd-* ]] || continue
    dpkg-deb --extract "$file" current
    version=$(dpkg-deb --field "$file" Version | sed 's/-.*//')
  done
  name=etcd-v$version-linux-amd64 tarball=$folder/etcd-v$version-linux-amd64.tar.gz
  mkdir "$name"
  mv current/usr/bin/{etcd,etcdctl} "$name"
  tar -I 'gzip -1' -cf "$tarball" "$name"
}

# Since 3.5.28, even the status needs a user.
case_authentication() {
  local secret=(--secret etcd-password=password)
  tls='' release=3.5
  deploy_etcd 3
  pack_current
  (umask 077 && printf secret >password)
  on 1 "export ETCDCTL_ENDPOINTS=http://10.78.0.11:2379; $bin/etcdctl user add root:secret; $bin/etcdctl auth enable"
  connect etcd "${secret[@]}"
  stage "$tarball" "${secret[@]}"
  plan etcd-upgrade --package "$tarball" "${secret[@]}"
  ctl upgrade --plan plan.yaml --yes "${secret[@]}"
  for host in $hosts; do expect_equal "etcd on host-$host" "$(member_version "$host" etcdserver)" "$version"; done
  exits 1 on 1 "$bin/etcdctl --endpoints http://10.78.0.11:2379 endpoint status"
  ctl status "${secret[@]}"
  ctl preflight "${secret[@]}"
  ctl backup create --yes "${secret[@]}"
  exits 3 ctl status
  expect_output etcd-password
}

run_case "$@"
