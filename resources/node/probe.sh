# SPDX-License-Identifier: GPL-3.0-or-later
# Repeats the script on standard input until its results are no longer taken: probe.sh FOLDER.
# Each attempt adds the line "RESULT FROM UNTIL [REASON]" to FOLDER/new. The times are the host's uptime. The results:
#   served
#   refused, timeout  The service failed.
#   unknown, starved  There is no data: the script could not tell, or this host did not let it run in time.
# shellcheck shell=sh
q_dir=$1
q_script=$(cat)
q_apart=$(command -v setsid)
q_interval=0.5
q_seconds_max=2
q_untaken_max=20
q_slow_ticks=80 # An earlier failure is an answer, not a client's timeout.
q_sample_interval=0.1
q_samples_enough=5
q_reason_bytes_max=4000

# Sets $q_now, and $q_ticks to the same in hundredths of a second.
read_clock() {
  read -r q_now _ </proc/uptime || exit
  q_ticks=$((${q_now%.*} * 100 + 1${q_now#*.} - 100))
}

# PID. Succeeds if a process of its session wants a processor, waits for the disk or is suspended.
is_held_up() { grep -qsE "^$1 .*\) [RDT] |\) [RDT] [0-9]+ [0-9]+ $1 " /proc/[0-9]*/stat; }

# PID. Succeeds if the attempt was seen to wait for the service. Such a client sleeps, however busy its host is.
watch_attempt() {
  q_asleep=0
  q_held=0
  sleep "$q_interval" || sleep 1
  while [ -e "/proc/$1" ] && [ "$q_asleep" -lt "$q_samples_enough" ]; do
    if is_held_up "$1"; then
      q_held=$((q_held + 1))
    elif [ -e "/proc/$1" ]; then
      q_asleep=$((q_asleep + 1))
    fi
    sleep "$q_sample_interval"
  done
  # A busy host yields few samples, and one of them may catch the client as it starts or ends.
  [ "$q_asleep" -gt 0 ] || return
  [ "$q_asleep" -ge "$q_samples_enough" ] || [ "$q_asleep" -ge "$q_held" ]
}

# Prints the result of an attempt that has failed.
judge_failure() {
  q_failure=refused
  [ "$q_took" -lt $((q_seconds_max * 100)) ] || q_failure=timeout
  case $q_status:$q_failure:$q_reason in
    # These come from a missing program, not_verified, not_applicable and fail_unknown.
    12[67]:* | 21[346]:*) echo unknown ;;
    # The host could not start a process, or has killed it.
    125:refused:* | 137:refused:* | *'Cannot fork'* | *"can't fork"* | *': fork: '*) echo unknown ;;
    # A refusal is the service's answer, however long a busy host took to ask.
    *'Connection refused'* | *'curl: (7)'* | *'curl: (22)'*) echo refused ;;
    *)
      [ "$q_took" -lt "$q_slow_ticks" ] || [ "$q_waited" = 0 ] || q_failure=starved
      echo "$q_failure"
      ;;
  esac
}

# Sets $q_result, $q_reason and $q_answered_at. It takes at least the interval.
attempt() {
  q_began=$q_ticks
  printf '{ %s\n} </dev/null' "$q_script" |
    ${q_apart:+setsid} timeout -s KILL "$q_seconds_max" sh >"$q_dir/output" 2>&1 &
  q_pid=$!
  watch_attempt "$q_pid" &
  wait "$q_pid"
  q_status=$?
  read_clock
  q_answered_at=$q_now
  q_took=$((q_ticks - q_began))
  wait $!
  q_waited=$?
  q_result=served
  q_reason=''
  [ "$q_status" != 0 ] || return 0
  # Quorate hides secrets only if they are whole, so a line is never cut here.
  q_reason=$(LC_ALL=C awk -v max="$q_reason_bytes_max" 'NF { last = $0 }
    END { print (length(last) > max ? "The last line of output is too long to show." : last) }' "$q_dir/output")
  q_result=$(judge_failure)
}

# RESULT UNTIL
record() {
  printf '%s\n' "$1 $q_from $2 $q_reason" >>"$q_dir/new" || exit
  q_from=$2
}

trap 'rm -rf "$q_dir"' EXIT
read_clock
q_from=$q_now
q_untaken=0
q_result=''
while [ "$q_untaken" -lt "$q_untaken_max" ]; do
  q_previous=$q_result
  attempt
  if [ -e "$q_dir/new" ]; then q_untaken=$((q_untaken + 1)); else q_untaken=0; fi
  case $q_previous:$q_result in
    refused:served | timeout:served) # The request may have waited for the outage to end.
      record refused "$q_answered_at"
      sleep "$q_sample_interval" # The served span must not be empty.
      ;;
  esac
  read_clock
  record "$q_result" "$q_now"
done
