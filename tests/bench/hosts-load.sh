# SPDX-License-Identifier: GPL-3.0-or-later
# The part of hosts.sh that measures uploads, and what watching costs a host.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

readonly upload_mib=${QUORATE_BENCH_MIB:-1024}
readonly watched_system=${QUORATE_BENCH_SYSTEM:-etcd}
readonly watched_seconds=60 unwatched_seconds=30 settle_seconds=5

largest() { xargs -n 1 <<<"${series[$1]}" | sort -g | tail -n 1; }

limit_row() { # figure value unit limit
  row "$1" "$2 $3 (n $rounds)" "" "" "≤ $4 $3" "$(awk -v value="$2" -v limit="$4" 'BEGIN { print value <= limit ? "met" : "missed" }')"
}

# ---------------------------------------------------------------------------------------------------- staging

# All four hashes are computed during the transfer.
copy_and_verify() { # file hash
  local host pid pids=()
  sha256 "$1" | grep -F "$2" &
  pids+=($!)
  for host in $hosts; do
    lab_ssh "host-$host" 'tee /var/tmp/copy | sha256sum' <"$1" | grep -F "$2" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid" || return; done
}

bench_staging() {
  local round file=plain-2.0.0.tar hash
  new_lab 3
  connect_plain_hosts
  head -c "${upload_mib}M" /dev/urandom >"$file"
  hash=$(sha256 "$file")
  for ((round = 0; round < rounds; ++round)); do
    sync
    measure staging-quorate lab in /usr/bin/time -f %M -o memory "$quoratectl" --home "$home" package stage "$file" --sha256 "$hash"
    record memory $(($(<memory) * 1024 / 1000000 + 1))
    on_each "$hosts" 'rm -r /var/lib/quorate/packages'
    sync
    measure staging-ssh copy_and_verify "$file" "$hash"
    on_each "$hosts" 'rm /var/tmp/copy'
  done
  rm "$file"
  compare "$upload_mib MiB to 3 hosts, speed against \`ssh\` with \`sha256sum\` on both sides" staging-quorate staging-ssh ≥ 0.95
  limit_row "The same: highest peak memory" "$(largest memory)" MB 64
}

# ---------------------------------------------------------------------------------------------------- watching

processor_microseconds() { sed -n 's/^usage_usec //p' "$(<"lab/host-$1/cgroup")/cpu.stat"; } # of everything on a host

# Adds each host's load, in millionths of a core, to the series NAME-HOST.
record_load() { # name seconds
  local host before=()
  for host in $hosts; do before[host]=$(processor_microseconds "$host"); done
  sleep "$2"
  for host in $hosts; do record "$1-$host" $((($(processor_microseconds "$host") - before[host]) / $2)); done
}

mean() { xargs -n 1 <<<"${series[$1]}" | awk '{ sum += $1 } END { printf "%d\n", sum / NR }'; }

start_watching() {
  await_status 0 >/dev/null
  ctl_start --json status --watch >/dev/null
  await "the first status" watch_shows 1 true
}

bench_watch() {
  local round host size=3 unit began
  unit=$(service_of "$watched_system")
  [[ $watched_system != keepalived ]] || size=2
  new_lab "$size" "$watched_system"
  connect "$watched_system" >/dev/null
  sleep $((3 * settle_seconds)) # systemd ends the user's session manager 10 s after the logout
  record_load unwatched "$unwatched_seconds"
  start_watching
  for ((round = 0; round < rounds; ++round)); do record_load watched "$watched_seconds"; done
  ctl_kill >/dev/null
  for host in $hosts; do
    echo "  host-$host: watched ${series[watched-$host]}; unwatched ${series[unwatched-$host]}millionths of a core"
    record added "$(printf %.2f "$(($(mean "watched-$host") - $(mean "unwatched-$host")))e-4")"
  done
  limit_row "Processor time that watching $watched_system adds, on the busiest host" "$(largest added)" % 2

  for ((round = 0; round < rounds; ++round)); do
    host=$((round % size + 1))
    start_watching
    sleep "$settle_seconds.$((round * 2 % 10))"
    on "$host" "systemctl stop --no-block $unit"
    began=${EPOCHREALTIME/./}
    await "the stop to be noticed" watch_shows "$host" false
    record noticed $(((${EPOCHREALTIME/./} - began) / 1000))
    ctl_kill >/dev/null
    on "$host" "systemctl restart $unit"
  done
  echo "  noticed: ${series[noticed]}ms"
  limit_row "The same: longest time until a stopped service is shown" "$(largest noticed)" ms 10000
}
