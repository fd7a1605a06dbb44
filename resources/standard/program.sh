# SPDX-License-Identifier: GPL-3.0-or-later
# Running programs whose paths came from the host.
# shellcheck shell=sh disable=SC2154 # functions of other files set variables

die() {
  printf '%s\n' "$*" >&2
  exit 1
}
have() { command -v "$1" >/dev/null; }

is_root() {
  process_read_field self Uid
  [ "$q_field" = 0 ]
}

# USER. Sets $q_output to the IDs of its groups, or fails if there is no such user.
read_groups() { read_once q_output read_output id -G -- "$1" 2>/dev/null; }

# PATH. Prints every folder, link and file on the way to it.
path_chain() {
  q_chain=''
  path_add_chain "$1"
  printf %s "$q_chain"
}

path_add_chain() {
  while [ -n "$1" ]; do
    q_chain="$q_chain$1
"
    if [ -L "$1" ]; then
      q_link=$(readlink "$1")
      case $q_link in /*) path_add_chain "$q_link" ;; *) path_add_chain "${1%/*}/$q_link" ;; esac
    fi
    set -- "${1%/*}"
  done
}

# PATH… Prints the ID of the one user besides root who could replace any of them, or 0. Fails if several users could.
# It ends the calling shell, so it belongs in a substitution.
path_owner() {
  q_chain=''
  for path; do
    case $path in [!/]* | *[[:cntrl:]]*) die "$path is not a plain absolute path." ;; esac
    [ -e "$path" ] || die "$path does not exist."
    path_add_chain "$path"
  done
  IFS='
'
  set -f
  # shellcheck disable=SC2086,SC2012 # one path a line
  ls -ldn $q_chain | awk '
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
}

# USER COMMAND… Only root changes the user.
run_as() (exec_as "$@")

# The same in place of the calling shell.
exec_as() {
  user=$1
  shift
  process_read_field self Uid
  case $user:$q_field in 0:* | root:* | *:[!0]*) exec "$@" ;; esac
  have setpriv || die "setpriv is needed to run $1 as the user $user. Install util-linux."
  read_once q_output read_output getent passwd "$user" || true
  group=${q_output#*:*:*:} HOME=${q_output#*:*:*:*:*:}
  group=${group%%:*} HOME=${HOME%%:*} groups=--init-groups
  [ -n "$group" ] || group=65534 groups=--clear-groups
  exec setpriv --reuid "$user" --regid "$group" "$groups" --no-new-privs -- "$@"
}

# SCRIPT. Sets $q_interpreter, which is empty for a binary.
program_read_interpreter() {
  q_interpreter='' q_line=''
  IFS= read -r q_line <"$1" || true
  case $q_line in '#!'*) q_line=${q_line#??} ;; *) return 0 ;; esac
  q_line=${q_line#"${q_line%%[! ]*}"}
  case $q_line in '/usr/bin/env '*) q_line=${q_line#* } ;; esac
  q_line=${q_line#"${q_line%%[! ]*}"}
  q_interpreter=${q_line%% *}
}

program_interpreter() {
  program_read_interpreter "$1"
  print_line "$q_interpreter"
}

# NAME. Sets $q_program_path, or fails if there is no such program.
program_read_path() {
  q_program_path=$1
  case $1 in /*) have "$1" ;; *) q_program_path=$(command -v -- "$1") ;; esac
}

# PATH. Sets $q_trusted to the user who may run it.
program_read_trust() {
  program_read_interpreter "$1"
  [ -n "$q_interpreter" ] && program_read_path "$q_interpreter" || q_program_path=''
  q_trusted=$(path_owner "$1" ${q_program_path:+"$q_program_path"})
}

# PROGRAM ARGUMENT… Runs it with no more rights than those of whoever could have replaced it.
run_trusted() (exec_trusted "$@")

# The same in place of the calling shell.
exec_trusted() {
  program_read_path "$1" || {
    echo "The program $1 was not found." >&2
    exit 127
  }
  path=$q_program_path
  shift
  case $path in
    /proc/[0-9]*)
      process=${path#/proc/}
      process_read_field "${process%%/*}" Uid
      q_trusted=$q_field
      [ -n "$q_trusted" ]
      ;;
    *) read_once q_trusted program_read_trust "$path" ;;
  esac || {
    echo "$path was not run." >&2
    exit 126
  }
  exec_as "$q_trusted" "$path" "$@"
}

# PROGRAM NAME. Prints the path of a tool that comes with the program.
program_beside() {
  q_folder_of=${1%/*}
  [ -x "$q_folder_of/$2" ] || {
    q_folder_of=$(readlink -f "$1") || true
    q_folder_of=${q_folder_of%/*}
  }
  if [ -x "$q_folder_of/$2" ]; then printf '%s\n' "$q_folder_of/$2"; else command -v "$2"; fi
}
