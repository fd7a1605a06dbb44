// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/StandInHosts.h"

namespace quorate::ctltest {

/// Makes "demo" a system whose hosts list the updates in their file "facts". Its procedure
/// demo-live takes no node offline, so no check examines this machine. The definition ends with its
/// actions.
inline void definePatchedDemo(const test::StandInHosts& hosts)
{
    hosts.write("home/systems/demo/system.yaml", R"yaml(
format: 2
id: demo
title: Demo
rules: [{at-least: 1}]
poll: {answers: {up: {run: 'true'}}, jq: '{ready: true, version: "1.0", rebootNeeded: false}'}
actions:
  download-updates: {run: 'echo "$planned_updates"', takes-node-away: false}
  patch-os:
    updates: printf '%s\n' os=Linux reboot= "indexed=$(date +%s)"; cat "$HOST/facts"
    run: echo "$planned_updates"
  patch-live:
    updates: cat "$HOST/facts"
    run: echo "$planned_updates" >"$HOST/got"; test ! -s "$HOST/fails"
    takes-node-away: false
  reboot: {run: 'false', restarts: host}
)yaml");
    hosts.write("home/systems/demo/demo-live.yaml", R"yaml(
format: 1
id: demo-live
title: Patch
system: demo
needs-package: false
users: {cut-off: false, impact: None.}
undo: Nothing.
checks: [all-nodes-ready]
steps: [{on-nodes: {steps: [{do: run, action: patch-live, title: Patch, expected: 1 s, limit: 1 min}]}}]
)yaml");
    for (const QByteArray host : {"a", "b", "c"}) {
        hosts.write(host + "/facts", "installed=tool 2\n");
    }
}

} // namespace quorate::ctltest
