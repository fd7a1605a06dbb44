#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A stand-in for ks_upgrade.sh and, under that name, ks_downgrade.sh. An archive is a signed tar file with the file "version".
set -euo pipefail

die() { echo "$*" >&2; exit 1; }
tell() { curl -sS --fail-with-body -d "$2" "127.0.0.1:5432/stand-in/$1"; }
log() { echo "$(date '+%F %H:%m:%S%z'): $*"; } # the month in place of the minutes, as in the real log

file='' override=''
while getopts f:o option; do
  case $option in
    f) file=$OPTARG ;;
    o) override=yes ;;
    *) exit 2 ;;
  esac
done
((EUID == 0)) || die "Run this with sudo."
[[ -f $file ]] || die "Usage: ${0##*/} -f FILE"
version=$(gpgv --quiet --keyring /opt/keysecure/vendor.gpg --output - "$file" 2>/dev/null | tar -xzO version 2>/dev/null) ||
  die "The signature of $file cannot be verified."
(($(df -Pk / | awk 'NR == 2 { print $4 }') >= 12000000000 / 1024)) || die "There is not enough disk space."
state=$(tell state '{}')
running=$(jq -r .version <<<"$state")
newest=$(printf '%s\n' "$running" "$version" | sort -V | tail -n 1)

if [[ $0 == *downgrade* ]]; then
  [[ $newest != "$version" ]] || die "$version is not older than $running."
  [[ $override || $(jq -r .id <<<"$state") == "" ]] || die "This node is in a cluster."
  tell begin "{\"version\": \"$version\"}"
  # The reset erases the accounts and the web certificate.
  tell state '{"password": "admin", "needs_reboot": false}' >/dev/null
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=web.keysecure.local \
    -keyout /etc/nginx/tls/server.key -out /etc/nginx/tls/server.crt 2>/dev/null
  systemctl restart keysecure nginx
  log "The system was reset and runs $version"
else
  [[ $newest != "$running" ]] || die "$version is not newer than $running."
  case "$running $version" in
    2.11.[1-9]*' '2.12.* | 2.11.[2-9]*' '2.13.* | 2.11.[3-9]*' '2.14.*) [[ $override ]] || die "$running cannot be upgraded to $version." ;;
  esac
  log "status: error"
  tell begin "{\"version\": \"$version\"}"
  log "Upgrade to $version succeeded"
  log "A reboot completes the upgrade"
fi
