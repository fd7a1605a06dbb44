#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs, in one ctest call, the lab tests that have not yet passed on this code, and prints the times of all.
# Usage, from the project's root: run.sh BUILD [PATTERN]. With QUORATE_REWRITE=1, the times are saved in schedule.txt.
set -euo pipefail

readonly build=$1 pattern=${2:-.} schedule=tests/lab/schedule.txt
readonly passes=$build/lab-passes # a line for each: digest, test, seconds
readonly target_minutes=90

# Prints the digest and path of each file that a lab test may depend on.
inputs() {
  git ls-files -z --cached --others --exclude-standard -- . ':!docs' ':!*.md' ':!tests/'{unit,model,sim,ui} ":!$schedule" | sort -zu |
    xargs -0 sh -c 'for file; do [ ! -f "$file" ] || printf "%s\0" "$file"; done' sh | xargs -0 sha256sum
}

# Prints "DIGEST TEST" for each selected test. Of the scripts with host cases, only its own counts.
digests() {
  local files scripts shared name script
  files=$(inputs)
  scripts=$(grep -l '^case_' tests/hosts/*.sh)
  shared=$(grep -vF "$scripts" <<<"$files" | sha256sum)
  ctest --test-dir "$build" -N -L '^lab$' -R "$pattern" | sed -n 's/^ *Test *#[0-9]*: //p' | while read -r name; do
    script=${name#hosts_}
    {
      echo "$shared ${QUORATE_LAB_PROFILE:-}"
      grep -F " tests/hosts/${script%%_*}.sh" <<<"$files" || true
      awk -v name="$name" '$1 == name && ($2 == "newest" || $4 == "daily") { print $2, $4 == "daily" }' "$schedule"
    } | sha256sum | sed "s/ .*/ $name/"
  done
}

# Copies ctest's output, and records each pass at once, so that an interruption does not lose it.
record_passes() {
  local line
  while IFS= read -r line; do
    printf '%s\n' "$line"
    [[ $line =~ ^\ *[0-9]+/[0-9]+\ Test\ +#[0-9]+:\ ([^ ]+)\ \.*\ +Passed\ +([0-9]+) ]] || continue
    sed -n "s/ ${BASH_REMATCH[1]}\$/& ${BASH_REMATCH[2]}/p" <<<"$selected" >>"$passes"
  done
}

# Prints "SECONDS TEST" for each selected test, with "-" for one that has not passed.
times_of_passes() {
  awk 'FILENAME != "-" { took[$1, $2] = $3; next } { print (($1, $2) in took) ? took[$1, $2] : "-", $2 }' "$passes" - <<<"$selected"
}
remaining() { times_of_passes | sed -n 's/^- //p'; }

save_times() {
  local rows
  rows=$(times_of_passes | awk '
    function row(name, profile, seconds, when) { printf "%-48s %-9s %4s%s\n", name, profile, seconds, when == "" ? "" : "  " when }
    FILENAME == "-" { if ($1 != "-") took[$2] = $1; next }
    /^[a-z]/ { row($1, $2, $1 in took ? took[$1] : $3, $4); delete took[$1]; next }
    { print }
    END { for (name in took) row(name, name ~ /^hosts_/ ? "debian-12" : "-", took[name], "") }' - "$schedule")
  echo "$rows" >"$schedule"
}

selected=$(digests)
[[ -n $selected ]] || { echo "No lab test matches '$pattern'." >&2; exit 1; }
touch "$passes"
status=0
due=$(remaining)
if [[ -n $due ]]; then
  # QUORATE_REWRITE would also make the cases rewrite their recordings.
  env -u QUORATE_REWRITE ctest --test-dir "$build" --output-on-failure -j 2 -R "^($(paste -sd '|' <<<"$due"))\$" | record_passes || status=1
fi

echo "Seconds that each lab test took when it passed on this code:"
times_of_passes | sort -k1,1rn -k2 | awk -v target="$target_minutes" '{ printf "%7s  %s\n", $1, $2; sum += $1; passed += $1 != "-" }
  END { printf "%d of %d have passed. They take %.0f min, two at a time; the target for all is %d min.\n", passed, NR, sum / 120, target }'
echo "This run took $((SECONDS / 60)) min $((SECONDS % 60)) s."
[[ -z ${QUORATE_REWRITE:-} ]] || save_times
exit "$status"
