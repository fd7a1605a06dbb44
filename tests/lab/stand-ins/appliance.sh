# SPDX-License-Identifier: GPL-3.0-or-later
# Starts a stand-in that is built on appliance.py as a systemd service behind nginx. Sourced by its setup.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

start_appliance() { # host unit program; the initial state is on standard input
  verb_run "$1" mkdir -p /var/lib/stand-in </dev/null
  write_file "$1" /var/lib/stand-in/state.json
  verb_put "$1" /opt/stand-in "$stand_in/../appliance.py" "$stand_in/$3"
  issue_certificate "$1" /etc/nginx/tls
  write_file "$1" /etc/nginx/nginx.conf <<'CONFIG'
pid /run/nginx.pid;
events {}
http {
  access_log off;
  server {
    listen 443 ssl;
    ssl_certificate /etc/nginx/tls/server.crt;
    ssl_certificate_key /etc/nginx/tls/server.key;
    location /stand-in { return 404; }
    location / { proxy_pass http://127.0.0.1:5432; }
  }
}
CONFIG
  write_file "$1" "/etc/systemd/system/$2.service" <<CONFIG
[Service]
ExecStart=/usr/bin/python3 /opt/stand-in/$3
[Install]
WantedBy=multi-user.target
CONFIG
  verb_run "$1" systemctl -q enable --now "$2" nginx
  await 120 "$2 on host-$1" verb_run "$1" curl -fsS -d '{}' 127.0.0.1:5432/stand-in/state
}
