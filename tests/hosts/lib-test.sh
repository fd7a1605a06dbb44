#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Shows, without a lab, that the assertions of lib.sh tell a refusal from a crash. Usage: lib-test.sh QUORATECTL
source "$(dirname "$0")/lib.sh"

enter_folder "$1"
lab() { "${@:2}"; } # only `lab in` is used

rejects() { # pattern of the complaint, command…
  ! ("${@:2}") >complaint 2>&1 || fail "'${*:2}' passed"
  grep -q "FAILED: .*$1" complaint || fail "'${*:2}' failed for another reason: $(<complaint)"
}

refused run-unknown run show
rejects 'expected the error code read-only' refused read-only run show
rejects "got '0'" refused run-unknown run list
rejects "got '2'" refused run-unknown run show --no-such-option
expect_no_crash

# This program prints the right code, and then dies.
printf '#!/bin/sh\n"%s" "$@"\nkill -KILL $$\n' "$quoratectl" >crashing
chmod +x crashing
quoratectl=$folder/crashing
rejects "got '137'" refused run-unknown run show
rejects "got '137'" cancel_failed_run
rm crashes
! is_unhealthy || fail "a crash counts as an unhealthy cluster"
rejects 'status 137' expect_no_crash
