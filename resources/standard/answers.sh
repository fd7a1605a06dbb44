# SPDX-License-Identifier: GPL-3.0-or-later
# One script may print several answers of a poll or discovery, because each script costs the host five processes.
# shellcheck shell=sh

# STATUS NAME. Ends the present answer with this exit status, and begins one that names the script in "from".
# q_answer in resources/node/session.sh sets $q_marker, and splitAnswer in Answers.cpp reads these lines.
next_answer() {
  [ -n "${q_marker-}" ] || die "Only the scripts of a poll or of discovery can call next_answer."
  printf '\n%s+%s %s\n' "${q_marker-}" "$1" "$2"
  printf '\n%s+' "${q_marker-}" >&2
}
