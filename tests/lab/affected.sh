#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Reads changed paths, one a line, and prints the rare lab tests that schedule.txt adds for them.
set -euo pipefail

paths=$(cat)
while read -r name _ _ when; do
  if [[ $name == [a-z]* && -n $when && $when != daily ]] && grep -qE -- "$when" <<<"$paths"; then
    echo "$name"
  fi
done <"$(dirname "$0")/schedule.txt"
