#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The server package on a fourth host, whose monitor and weekly patch are set up with the guide's own commands.
# shellcheck source=tests/hosts/lib.sh
source "$(dirname "$0")/lib.sh"

readonly server=4 alerts_file=/srv/quorate/alerts metrics_file=/var/lib/prometheus/node-exporter/quorate.prom

alerts() { on "$server" "cat $alerts_file" | jq -r '.kind + (.resolves | if . then ":" + . else "" end) + " " + .text'; }
has_alerted() { alerts | grep -E -- "$1"; }
has_logged() { on "$server" "journalctl -u '$1'" | grep -E -- "$2"; } # unit pattern
has_metric() { on "$server" "cat $metrics_file" | grep -E -- "^quorate_$1"; }
has_second_patch_ended() { (($(has_logged quorate-patch '(Finished|Failed to start) quorate-patch' | wc -l) == 2)); }
has_patched() { on_each "$hosts" "dpkg-query -W -f '\${Version}' fixed | grep -x 2"; }

# Runs the guide's command that contains a text, for the user quorate.
follow_guide() { # text
  local command
  command=$(grep -F -- "$1" "$source_dir/docs/guide/alerts.md" | grep '^sudo ')
  note "$command"
  on "$server" "${command//USER/quorate}"
}

install_server_package() {
  local deb dependencies
  cpack --config "${quoratectl%/bin/*}/CPackConfig.cmake" -B packages -G DEB -D CPACK_DEBIAN_COMPRESSION_TYPE=gzip
  deb=$(echo packages/quoratectl_*.deb)
  mapfile -t dependencies < <(dpkg-deb --field "$deb" Depends | tr , '\n' | awk '{ print $1 }')
  lab install "$server" "${dependencies[@]}"
  lab put "$server" /tmp "$deb"
  on "$server" 'dpkg --install /tmp/quoratectl_*.deb'
}

connect_from_server() {
  on "$server" 'useradd -m -d /srv/quorate quorate'
  lab put "$server" /srv/quorate/.ssh lab/key lab/known_hosts
  on "$server" 'cd /srv/quorate
    mv .ssh/key .ssh/id_ed25519
    echo "User admin" >.ssh/config
    chown -R quorate .ssh
    chmod -R go= .ssh
    runuser -l quorate -c "quoratectl connect --system etcd --name shop --environment production host-1 host-2 host-3"'
}

# The folder belongs to root, as it does after installing Debian's node exporter.
start_monitor() {
  on "$server" "mkdir -p ${metrics_file%/*}
    runuser -u quorate touch $alerts_file
    echo 'QUORATE_ALERT_COMMAND=\"tee -a $alerts_file\"' >/etc/default/quorate-monitor"
  grep -o 'OPTIONS="--metrics [^"]*"' "$source_dir/docs/guide/alerts.md" | lab run "$server" tee -a /etc/default/quorate-monitor
  follow_guide 'enable --now quorate-monitor@'
  await "the monitor" has_logged quorate-monitor@quorate 'Watching 1 cluster'
  has_logged quorate-monitor@quorate 'goes on without metrics'
  follow_guide "${metrics_file%/*}"
  await "the metrics" has_metric 'serving.* 1$'
  expect_equal "the monitor's restarts" "$(on "$server" 'systemctl show --value -p NRestarts quorate-monitor@quorate')" 0
}

# The shorter stabilisation time and the earlier timer only save time.
weekly_patch() {
  lab repository "$(update_of fixed 1)"
  on_each "$hosts" 'dpkg -i /srv/repository/*.deb'
  add_suite Lab stable-security "$(update_of fixed 2)"
  on "$server" 'cp /usr/share/doc/quorate*/examples/quorate-patch.* /etc/systemd/system
    sed -i "s/NAME/shop --param stabilisation=10s/" /etc/systemd/system/quorate-patch.service
    systemctl enable --now quorate-patch.timer
    systemctl list-timers quorate-patch.timer | grep "^Tue .* 03:00:00"'

  note "one host's mirror is behind"
  on 2 'mv /etc/apt/sources.list.d/stable-security.list /srv'
  exits 1 on "$server" 'systemctl start quorate-patch.service'
  await "the alert" has_alerted '^refused .*host-2'
  alerts
  exits 1 has_patched

  note "the timer starts the next one"
  on 2 'mv /srv/stable-security.list /etc/apt/sources.list.d'
  on "$server" 'cd /etc/systemd/system
    sed -i "s/^OnCalendar=.*/OnActiveSec=1\nAccuracySec=1/" quorate-patch.timer
    systemctl daemon-reload
    systemctl restart quorate-patch.timer'
  await "the patch" has_second_patch_ended
  has_logged quorate-patch .
  has_logged quorate-patch 'Finished quorate-patch'
  has_patched
  await "the resolution" has_alerted '^resolved:refused'
}

# Quorate waits five minutes after a rejected sign-in, so the restart of the monitor only saves time.
blind_monitor() {
  on_each "$hosts" 'chage -d 0 admin
    pkill -u admin sshd'
  await "the alert" has_alerted '^access .*expired'
  has_logged quorate-monitor@quorate expired
  on_each "$hosts" "chage -d $(date +%F) admin"
  on "$server" 'systemctl restart quorate-monitor@quorate'
  await "the resolution" has_alerted '^resolved:access'
}

case_server() {
  hosts=$(seq 3)
  lab up 3 --spare 1 --owner $$
  lab setup etcd
  install_server_package
  connect_from_server
  part start_monitor
  lab load
  part weekly_patch
  part blind_monitor
  # The run's end raises two alerts at once, and only an alert and its own resolution have an order.
  expect_equal "the alerts" "$(alerts | cut -d ' ' -f 1 | xargs | sed 's/resolved:refused run-ended/run-ended resolved:refused/')" \
    'refused run-started run-ended resolved:refused access resolved:access'
  expect_unharmed
}

run_case "$@"
