# SPDX-License-Identifier: GPL-3.0-or-later
# Running programs whose paths came from the host.
# shellcheck shell=sh disable=SC2154 # functions of other files set variables

die() {
  printf '%s\n' "$*" >&2
  exit 1
}
have() { command -v "$1" >/dev/null; }

# PATH. Prints every folder, link and file on the way to it.
path_chain() (
  at=$1
  while [ -n "$at" ]; do
    printf '%s\n' "$at"
    if [ -L "$at" ]; then
      link=$(readlink "$at")
      case $link in /*) path_chain "$link" ;; *) path_chain "${at%/*}/$link" ;; esac
    fi
    at=${at%/*}
  done
)

# PATH… Prints the ID of the one user besides root who could replace any of them, or 0. Fails if several users could.
path_owner() (
  for path; do
    case $path in [!/]* | *[[:cntrl:]]*) die "$path is not a plain absolute path." ;; esac
    [ -e "$path" ] || die "$path does not exist."
  done
  for path; do path_chain "$path"; done | tr '\n' '\0' | xargs -0 ls -ldn | awk '
    function allow(user) {
      if (user == "any" || (user && owner && user != owner)) open = $0
      else if (user) owner = user
    }
    FILENAME == "/etc/passwd" { split($0, f, ":"); id[f[1]] = f[3]; members[f[4]] = members[f[4]] "," f[1]; next }
    FILENAME == "/etc/group" { split($0, f, ":"); members[f[3]] = members[f[3]] "," f[4]; next }
    { seen = 1; allow($3 + 0) }
    /^l|^d........[tT]/ { next }
    /^........w|^.....w....\+/ || (/^.....w/ && !($4 in members)) { allow("any") }
    /^.....w/ { for (n = split(members[$4], f, ","); n; n--) if (f[n] != "") allow(f[n] in id ? id[f[n]] + 0 : "any") }
    END {
      if (seen && !open) { printf "%.0f\n", owner; exit }
      print "Several users can change " substr(open, index(open, "/")) ". Make it writable only by root." | "cat >&2"
      exit 1
    }' /etc/passwd /etc/group - && exit
  [ $? = 1 ] || note_unknown "/etc/passwd or /etc/group cannot be read."
  exit 1
)

# USER COMMAND… Only root changes the user.
run_as() (
  user=$1
  shift
  case $user:$(id -u) in 0:* | root:* | *:[!0]*) exec "$@" ;; esac
  have setpriv || die "setpriv is needed to run $1 as the user $user. Install util-linux."
  account=$(getent passwd "$user") || true
  group=${account#*:*:*:} HOME=${account#*:*:*:*:*:}
  group=${group%%:*} HOME=${HOME%%:*} groups=--init-groups
  [ -n "$group" ] || group=65534 groups=--clear-groups
  exec setpriv --reuid "$user" --regid "$group" "$groups" --no-new-privs -- "$@"
)

# SCRIPT. Prints nothing for a binary.
program_interpreter() { head -c 256 "$1" | sed -n '1s/^#! *\(\/usr\/bin\/env  *\)\{0,1\}\([^ ]*\).*/\2/p'; }

# PROGRAM ARGUMENT… Runs it with no more rights than those of whoever could have replaced it.
run_trusted() (
  path=$(command -v -- "$1") || {
    echo "The program $1 was not found." >&2
    exit 127
  }
  shift
  case $path in
    /proc/[0-9]*)
      process=${path#/proc/}
      process_read_field "${process%%/*}" Uid
      user=$q_field
      [ -n "$user" ]
      ;;
    *) user=$(path_owner "$path" "$(command -v -- "$(program_interpreter "$path")" || echo "$path")") ;;
  esac || {
    echo "$path was not run." >&2
    exit 126
  }
  run_as "$user" "$path" "$@"
)

# PROGRAM NAME. Prints the path of a tool that comes with the program.
program_beside() (
  for path in "$1" "$(readlink -f "$1")"; do
    if [ -x "${path%/*}/$2" ]; then
      printf '%s\n' "${path%/*}/$2"
      exit
    fi
  done
  command -v "$2"
)
