# SPDX-License-Identifier: GPL-3.0-or-later
# A stand-in for Management and Security Server 12.4: nginx serves /mss/ over HTTP and HTTPS, and the command `webstation` plays the
# pages on which an administrator clicks. There is no SSH. host-1 is the master and the others are its slaves; with the
# argument `standalone`, replication is not set up and no server trusts another.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

start_server() { # host
  issue_certificate "$1" /etc/nginx
  verb_put "$1" /usr/local/bin "$stand_in/webstation"
  write_file "$1" /etc/nginx/sites-available/default <<'CONFIG'
server {
  listen 80;
  listen 443 ssl;
  ssl_certificate server.crt;
  ssl_certificate_key server.key;
  location = /mss/ { if (-e /run/starting) { return 503; } return 302 /mss/sign-in; }
  location /mss/state/ { alias /MSSData/; }
  location / { return 404; }
}
CONFIG
  verb_run "$1" sh -es "$hosts" <<'SCRIPT'
chmod 755 /usr/local/bin/webstation
mkdir -p /MSSData/certificates /MSSData/deploy/packages
cd /MSSData
echo standalone >role
echo 12.4.0 >version
seq -f host-%g "$1" >servers
touch peers passphrase trusted.pem
systemctl disable -q --now ssh
systemctl enable -q --now nginx
SCRIPT
}

trust_authority() { # host
  verb_put "$1" /MSSData/certificates "$dir/ca.crt"
  verb_run "$1" webstation import ca.crt
}

setup_stand_in() { # [standalone]
  local i
  on_all_hosts start_server
  [[ ${1:-} != standalone ]] || return 0
  on_all_hosts trust_authority
  verb_run 1 webstation role master
  for i in $(seq 2 "$hosts"); do
    verb_run "$i" sh -ec 'webstation role slave; webstation add host-1'
    verb_run 1 webstation add "host-$i"
  done
}
