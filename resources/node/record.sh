# SPDX-License-Identifier: GPL-3.0-or-later
# The records and epochs of runs (docs/run-record.md). It follows session.sh in each held shell.
# "EPOCH…" stands for ORIGIN NUMBER RUN WHO.
# shellcheck shell=sh disable=SC2154 # session.sh sets the rest

q_read_epoch() { # ORIGIN
  { read -r q_epoch q_epoch_run q_epoch_by <"$QUORATE_DIR/epochs/$1"; } 2>/dev/null ||
    q_epoch=1 q_epoch_run=$1 q_epoch_by=
}

# Prints three lines about the lease, then the stamps and epochs. Every poll calls it, so it starts no process.
q_runs() {
  q_read_lease
  if [ "$q_until" -gt "$q_now" ]; then q_print_lease held; else printf 'free\n\n\n'; fi
  for q_dir in "$QUORATE_DIR"/runs/*; do
    if [ -f "$q_dir/record" ]; then
      { read -r q_line <"$q_dir/record"; } 2>/dev/null || q_line=
      printf 'run %s %s %.1000s\n' "${q_dir##*/}" "$q_boot" "$q_line"
    fi
    q_read_epoch "${q_dir##*/}"
    [ "$q_epoch" = 1 ] || printf 'epoch %s %.1000s\n' "${q_dir##*/}" "$q_epoch $q_epoch_run $q_epoch_by"
  done
}

q_pulse_runs() { # one line that changes with the lease, a record or an epoch
  q_read_lease
  printf 'records %s' "$q_until"
  for q_dir in "$QUORATE_DIR"/runs/*; do
    { read -r q_line <"$q_dir/record"; } 2>/dev/null || q_line=
    q_read_epoch "${q_dir##*/}"
    printf ' %.100s' "$q_epoch $q_line"
  done
  echo
}

q_make_run_folder() { # ORIGIN. Leaves a private umask.
  [ -d "$QUORATE_DIR" ] || mkdir -p "$QUORATE_DIR" || return
  umask 077
  [ -d "$QUORATE_DIR/runs/$1" ] || mkdir -p "$QUORATE_DIR/runs/$1"
}

q_store_epoch() ( # EPOCH…
  q_file=$QUORATE_DIR/epochs/$1
  q_make_run_folder "$1" && mkdir -p "${q_file%/*}" && printf '%s\n' "$2 $3 $4" >"$q_file.new" || exit
  { sync "$q_file.new" 2>/dev/null || sync; } && mv "$q_file.new" "$q_file" || exit
  sync "${q_file%/*}" "$QUORATE_DIR" 2>/dev/null || sync
)

q_can_store_epoch() { # ORIGIN
  q_file=$QUORATE_DIR/runs/$1/trial
  q_make_run_folder "$1" && echo "$1" >"$q_file" && rm -f "$q_file"
}

q_refuse_epoch() {
  printf 'fenced %s %s %s\n' "$q_epoch" "$q_epoch_run" "$q_epoch_by"
  return 1
}

# EPOCH… Fails if the host has a higher epoch.
# The lock stays with the caller, so none can be stored before it has acted.
# Only a take-over that has won a majority gets here, so it also replaces a rival's equal number.
q_fence() {
  q_lock || return
  q_read_epoch "$1"
  if [ "$q_epoch" -gt "$2" ] 2>/dev/null; then
    q_refuse_epoch
  else
    [ "$q_epoch $q_epoch_run" = "$2 $3" ] || q_store_epoch "$@" 2>/dev/null || :
  fi
}

q_raise_epoch() { # EPOCH…
  q_lock || return
  q_read_epoch "$1"
  if [ "$q_epoch" -ge "$2" ] 2>/dev/null && [ "$q_epoch $q_epoch_run" != "$2 $3" ]; then
    q_refuse_epoch
  else
    q_store_epoch "$@"
  fi
}

q_write_record() { # ORIGIN STAMP RECORD PLAN; an empty PLAN keeps the present one
  q_dir=$QUORATE_DIR/runs/$1
  { read -r q_line <"$q_dir/record"; } 2>/dev/null || q_line=
  case $q_line in "${2%% *} ended "*) return ;; esac
  q_make_run_folder "$1" && { [ -z "$4" ] || q_put "$q_dir/plan.yaml" "$4"; } && q_put "$q_dir/record" "$2
$3" && return
  # On a full disk, an ended run must not stay behind as an unfinished one.
  case $2 in *' ended '*) rm -rf "$q_dir" ;; *) rm -f "$q_dir"/*.new ;; esac
  return 1
}

q_read_run() { head -c "$3" "$QUORATE_DIR/runs/$1/$2"; } # ORIGIN FILE BYTES

q_forget_run() { rm -rf "$QUORATE_DIR/runs/${1:?}"; } # ORIGIN. Its epoch stays.
