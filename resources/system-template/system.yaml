# SPDX-License-Identifier: GPL-3.0-or-later
# The manual page "Describe your own system" explains every field. After each change, run
#   quoratectl system check @ID@
#   quoratectl system test @ID@ HOST --accept-system
format: 2
id: "@ID@"
title: "@ID@"
unfinished: true # delete this line once the poll reports a stopped node and an isolated node as not ready
ssh: {sudo: true}
service: "@ID@" # the systemd service; provides discovery, logs, restart, start, stop and reboot
package: {kind: [deb, rpm]} # also tarball or pip; provides the upgrade and operating system patches

poll:
  answers:
    # Ask the service itself, for example: curl -fsS -m 2 http://127.0.0.1:8080/status
    status:
      run: echo 'The definition has no status command yet.' >&2; exit 1
  # A node is ready only if it serves, is a member and has caught up. The version is that of the running process.
  # If the system has a leader, also report "leader" and define the action "hand-over".
  jq: |
    .status.json | {ready: (.state == "in sync"), reason: .state, version}

# A node goes offline only if every rule is met without it. The others are "at-least: N" and "exactly-one: primary".
rules:
  - majority: voters
