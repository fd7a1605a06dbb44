#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Shows, without a lab, that the assertions of lib.sh tell a refusal from a crash, and that no failed command goes unnoticed.
# Usage: lib-test.sh QUORATECTL
source "$(dirname "$0")/lib.sh"

enter_folder "$1"
lab() { "${@:2}"; } # only `lab in` is used

rejects() { # pattern of the complaint, command…
  local status
  status=$(trap - ERR; set +e; (as_case "${@:2}") >complaint 2>&1; echo $?)
  ((status != 0)) || fail "'${*:2}' passed"
  grep -q -- "$1" complaint failures || fail "'${*:2}' failed for another reason: $(<complaint)"
  rm -f failures
}
as_case() {
  watch_errors
  "$@"
  expect_no_failure
}

refused run-unknown run show
rejects 'expected the error code read-only' refused read-only run show
rejects "got '0'" refused run-unknown run list
rejects "got '2'" refused run-unknown run show --no-such-option
expect_no_failure

note "a command that fails in a subshell"
in_argument() { expect_equal "the output" "$(false)" ''; }
in_pipeline() { expect_equal "the output" "$(false | xargs)" ''; }
before_the_last() { expect_equal "the output" "$(false; echo last)" last; }
# shellcheck disable=SC2155 # the mistake that is tested
in_declaration() { local text=$(false); echo "$text"; }
in_list() { for _ in $(false); do :; done; }
in_redirection() { cat < <(false); }
in_background() { { false; true; } & wait; }
for mistake in in_argument in_pipeline before_the_last in_declaration in_list in_redirection in_background; do
  rejects 'status 1 at lib-test.sh' "$mistake"
done
ignored_complaint() { (fail unheard) || true; }
rejects unheard ignored_complaint
no_report() { expect_equal "other runs" "$(status_json | jq -r '.otherRuns[]?')" ''; }
rejects 'status [1-9] at lib.sh' no_report
expect_equal "the first line" "$(yes | head -n 1)" y
says_no() { false; }
if answer=$(says_no) || says_no | cat || [[ -n $(says_no) ]]; then fail "the answer is '$answer'"; fi
expect_no_failure

note "an error is not a no"
echo secret >file
expect_no_match "it was stored" other file
rejects 'it was stored' expect_no_match "it was stored" secret file
rejects 'could not search' expect_no_match "it was stored" other missing-file
rejects 'could not search' expect_no_match "it was stored" secret file missing-file
expect_different "the leader" 1 2
rejects "got '2'" expect_different "the leader" 2 2
rejects "got ''" expect_different "the leader" '' 2
rejects 'no pattern' expect_output ''
expect_no_match "a negated command cannot fail, or takes an error for a no" -nE '^ *! (grep|[^|]*$)' "$source_dir"/tests/hosts/*.sh

note "a command that fails in a function"
second_attempt_works() {
  echo >>attempts
  (($(wc -l <attempts) > 1))
  echo finished
}
await "the second attempt" second_attempt_works
expect_equal "attempts" "$(wc -l <attempts)" 2
rejects 'called in a condition' exits 0 await nothing true
on() { (($1 != 1)); }
exits 1 on_each '1 2' script
rejects 'no hosts' on_each '' script

# A stand-in for quoratectl, whose run has one guided step and then ends with the status 1.
cat >guiding <<'SCRIPT'
#!/bin/sh
case $* in
  *'run show') echo '{"run": {"stepList": [{"id": "a", "state": "waiting", "title": "Step", "instructions": "", "link": ""}]}}' ;;
  *upgrade) echo 'To go on: quoratectl run confirm 1 --step a'; exit 1 ;;
esac
SCRIPT
chmod +x guiding
ctl_start() {
  ./guiding "$@" >driver.log &
  driver=$!
}
clumsy() { false; true; }
leaving() { walks_away=1; }
quoratectl=$folder/guiding ends_with=1 operate true upgrade
quoratectl=$folder/guiding rejects "got '1'" operate true upgrade
quoratectl=$folder/guiding ends_with=1 rejects 'lib-test.sh.*: false' operate clumsy upgrade
quoratectl=$folder/guiding ends_with=1 rejects 'has left' operate leaving upgrade
quoratectl=$folder/guiding rejects 'called in a condition' exits 1 operate clumsy upgrade

note "a failure names its part"
rejects 'FAILED: fail: on purpose' part fail on purpose
rejects 'FAILED: in_argument: status 1' part in_argument

note "the host profile"
on_profile() { QUORATE_LAB_PROFILE=$1 bash -c 'source "$0"; needs_old_versions' "$source_dir/tests/hosts/lib.sh"; }
on_profile debian-12
rejects "needs Debian 12's old versions" on_profile newest

note "a crash"
# This program prints the right code, and then dies.
printf '#!/bin/sh\n"%s" "$@"\nkill -KILL $$\n' "$quoratectl" >crashing
chmod +x crashing
quoratectl=$folder/crashing
rejects "got '137'" refused run-unknown run show
rejects "got '137'" cancel_failed_run
! is_unhealthy || fail "a crash counts as an unhealthy cluster"
rejects 'status 137' expect_no_failure
