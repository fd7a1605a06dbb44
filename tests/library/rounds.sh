#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A round of checks on a host: its queue, its limits, and the readings that its checks share.
# shellcheck disable=SC2034,SC2016 # the scripts under test read the variables
# shellcheck source=tests/library/harness.sh
. "${0%/*}/harness.sh"

# SCRIPT… Runs them as Quorate does, on a host with $processors. Sets $said to their answers, one a line: OUTPUT=STATUS.
round() {
  said=$(q_seconds=${seconds:-60} q_queue_seconds=${queue_seconds:-10} q_count=$# package_dir='' ${TEST_SHELL:-sh} -c '
    for file in node/session standard/unknown node/inspect; do . "$0/../$file.sh"; done
    nproc() { echo "${processors:-2}"; }
    q_has_idle_processor() { [ -n "${is_idle-}" ]; }
    preamble="for file in $0/*.sh; do . \$file; done; cd $PWD"
    number=0 calls=""
    for script; do
      calls="$calls q_check M $number \"\$preamble; \$script_$number\";"
      eval "script_$number=\$script"
      number=$((number + 1))
    done
    eval "q_checks() { $calls }"
    reply=$(q_inspect)
    while [ "${reply%% *}" = pending ]; do reply=$(q_inspected "${reply#* }" "$q_count"); done
    printf %s "$reply"' "$library" "$@" | sed 's/^M:[0-9]*$/M:/' | tr -d '\n' | sed 's/M:/\n/g; s/M=/=/g' | sed 1d)
}

count_calls='ask() { echo >>calls; answer="$1 $(cat fact)"; }'
calls() { wc -l <calls; }

test_a_round_reads_a_fact_once() {
  echo "it's \$HOME" >fact
  check="$count_calls"'; read_once answer ask /a/b; echo "$answer"'
  queue_seconds=0
  round "$check" "$check" "$count_calls"'; read_once answer ask /a b; echo "$answer"'
  equal "$said" "/a/b it's \$HOME=0
/a/b it's \$HOME=0
/a it's \$HOME=0"
  equal "$(calls)" 2
}

test_the_next_round_reads_afresh() {
  check='print_once cat fact'
  for text in before after; do
    echo "$text" >fact
    round "$check"
    equal "$said" "$text=0"
  done
}

test_a_check_can_leave_the_readings() {
  echo before >fact
  round 'print_once cat fact; echo after >fact; print_once cat fact; read_afresh; print_once cat fact'
  equal "$said" beforebeforeafter=0
}

test_an_action_has_no_readings() {
  echo before >fact
  prints 'before
after' eval 'print_once cat fact; echo after >fact; print_once cat fact'
}

test_no_failure_is_shared() {
  queue_seconds=0
  round 'print_once cat fact 2>/dev/null || echo none' 'echo new >fact; print_once cat fact'
  equal "$said" 'none=0
new=0'
  check='ask() { answer=$(observe false 2>/dev/null | cat); }; read_once answer ask'
  round "$check" "$check"
  equal "$(printf '%s\n' "$said" | grep -c '=216$')" 2
}

test_any_value_and_argument_is_kept_whole() {
  queue_seconds=0
  printf '%s\n' "'" "''\\" '"$(touch run)` *' '' ' é' >fact
  long=$(printf %0300d 0)
  for argument in '' / 'a|b' 'a\b' '..' "$long"; do
    export argument
    check='ask() { answer=$1$(cat fact); }; read_once answer ask "$argument"; [ "$answer" = "$argument$(cat fact)" ]'
    round "$check" "$check"
    equal "$said" '=0
=0'
  done
  [ ! -e run ]
  round 'print_once echo a/b' 'print_once echo "a\\b"' 'print_once printf %s. "a|b"' 'print_once printf %s. a b'
  equal "$(printf '%s\n' "$said" | sort -u | wc -l)" 4
}

test_a_failed_request_to_systemd_is_not_shared() {
  queue_seconds=0 unit=db
  echo '[Service]
User=nobody' >db.service
  reads='unit_read_text 2>/dev/null; unit_value User'
  round "has_systemd() { :; }; systemctl() { false; }; $reads" \
    "systemctl() { printf '%s\n' Id=db.service FragmentPath=$work/db.service; }; $reads"
  says '=216$'
  says '^nobody=0$'
}

test_readings_end_with_their_round() {
  round 'print_once echo secret >/dev/null; stat -c %a "$q_readings"; echo "$q_readings" >folder'
  equal "$said" 700=0
  [ ! -e "$(cat folder)" ]
}

test_only_as_many_checks_run_as_the_host_has_processors() {
  check='echo + >>log; sleep 0.3; echo - >>log'
  for processors in 1 2; do
    rm -f log
    round "$check" "$check" "$check" "$check" "$check"
    equal "$(awk '{ now += $1 1; if (now > most) most = now } END { print most, NR }' log)" "$processors 10"
  done
}

test_time_in_the_queue_does_not_count() {
  processors=1 seconds=3
  round 'sleep 2' 'sleep 2' 'sleep 2' 'echo began; sleep 60'
  equal "$said" '=0
=0
=0
began=124'
}

# The first check ends only when the last has run.
test_a_waiting_check_does_not_hold_up_the_queue() {
  processors=1
  set -- 'until [ -e last ]; do sleep 0.1; done' 'touch last'
  is_idle=yes seconds=8
  round "$@"
  equal "$(echo "$said" | xargs)" '=0 =0'
  rm last
  is_idle='' queue_seconds=2
  round "$@"
  equal "$(echo "$said" | xargs)" '=0 =0'
}

test_a_process_that_outlives_its_limit_does_not_hold_up_the_round() {
  seconds=1
  round 'setsid sleep 600 & echo $! >left; sleep 60' 'echo next'
  children=$(cat left)
  equal "$(echo "$said" | xargs)" '=124 next=0'
}

test_endless_output_is_cut_off() {
  set +a
  round 'yes' 'echo next'
  [ "${#said}" -lt 1100000 ]
  equal "${said##*=141}" '
next=0'
}

test_checks_yield_to_polls() {
  round nice
  equal "$said" "$(nice nice)=0"
}

run_tests "$@"
