# SPDX-License-Identifier: GPL-3.0-or-later
# A starting point: one systemd service that runs on several hosts, at least one of which must stay ready.
# The manual page "Describe your own system" explains every field. After each change, run
#   quoratectl system check FOLDER
#   quoratectl system test FOLDER HOST --accept-system
format: 1
id: "@ID@"
title: "@ID@"
ssh:
  sudo: true # run every command as root

# Each setting is a shell variable in the commands, and a field of $settings in the jq program.
# Override one when you connect, for example with --setting unit=nginx. Do not put secrets here.
settings:
  - {id: unit, title: Name of the systemd service, default: "@ID@"}

poll:
  # These commands run on each node at the same time and must finish within about two seconds.
  answers:
    unit:
      run: systemctl show -p ActiveState -p InvocationID "$unit"
    # Replace this with a request that succeeds only if the node serves and has caught up with its peers,
    # for example: curl -fsS -m 1 http://127.0.0.1:8080/health
    health:
      run: systemctl is-active "$unit"
    # Replace this with a request to the service. It prints the version of the package that owns the unit, which is
    # not the version of the running process if the package was upgraded without a restart.
    version:
      run: |
        file=$(systemctl show -p FragmentPath --value "$unit")
        name=$(dpkg-query --search "*/systemd/system/${file##*/}" | sed 's/:.*//; q')
        dpkg-query --show --showformat '${Version}' "$name"
  # Each answer has the fields ok, status, text, error and json. If your system has a leader or primary, add
  # "leader: true" on that node, so that it goes last.
  jq: |
    ([.unit.text | splits("\n") | capture("^(?<key>\\w+)=(?<value>.*)")] | from_entries) as $unit
    | {ready: ($unit.ActiveState == "active" and .health.ok),
       reason: (if $unit.ActiveState == "active" then "The health check fails."
                else "The service \($settings.unit) is \($unit.ActiveState // "unknown")." end),
       version: ((.version.text | capture("(?<number>[0-9]+(\\.[0-9]+)+)").number) // "0.0.0"),
       instance: ($unit.InvocationID | select(. != "") // null),
       services: [{id: $settings.unit, running: ($unit.ActiveState == "active")}]}

# A node goes offline only if every rule is met without it. The other rules are "majority: voters" and "exactly-one: primary".
rules:
  - at-least: 1

package:
  # The group "version" is the version of the package.
  file-name: '^[^_]+_(?<version>[^_]+)_[a-z0-9]+\.deb$'
  # The first group is the part of that version which the poll reports.
  running-version: '([0-9]+(?:\.[0-9]+)+)'
  # This runs on each node after the upload.
  check: dpkg-deb --field "$package" Package Version

logs: journalctl -q --no-pager -o short-unix --since "-${seconds}s" -u "${service:-$unit}"

# "run" stops at the first command that fails. "check" is repeated until it succeeds; make it print why it fails.
# Unless it says otherwise, an action takes the node offline and is never run twice.
actions:
  restart:
    run: systemctl restart "$unit"
    check: systemctl -q is-active "$unit" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    restarts: service # the node has recovered only when "instance" has changed

  install:
    run: |
      before=$(systemctl show -p InvocationID --value "$unit")
      DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --install "$package_dir"/*.deb
      # Some packages restart their service and some do not.
      [ "$(systemctl show -p InvocationID --value "$unit")" != "$before" ] || systemctl restart "$unit"
    check: systemctl -q is-active "$unit" || { journalctl -q --no-pager -n 10 -u "$unit"; exit 1; }
    installs: true # the node has recovered only when it reports the package's version
    restarts: service

  # Actions with the following names also appear in the node menu.
  reboot:
    run: systemctl reboot
    restarts: host # the node has recovered only when its boot ID has changed

  start-service:
    run: systemctl start --no-block "$service"
    check: systemctl is-active "$service" | grep -x 'active\|activating'
    takes-node-away: false
    repeatable: true

  stop-service:
    run: systemctl stop "$service"
    check: systemctl is-active "$service" | grep -x 'inactive\|failed'
    repeatable: true
