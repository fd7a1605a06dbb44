# SPDX-License-Identifier: GPL-3.0-or-later
# Facts about a running process. The first argument is its ID, unless a comment says otherwise.
# shellcheck shell=sh

process_field() { awk -v name="$2:" '$1 == name { print $2 }' "/proc/$1/status"; }
process_user() { id -nu "$(process_field "$1" Uid)" 2>/dev/null || process_field "$1" Uid; }
process_environment() { tr '\n\0' ' \n' <"/proc/$1/environ"; }
process_variable() { process_environment "$1" | value_of "$2"; }

process_cgroup() {
  while IFS=: read -r _ q_controller q_group; do
    case $q_controller:$q_group in
      :/?* | name=systemd:/?*)
        printf '%s\n' "$q_group"
        break
        ;;
    esac
  done <"/proc/$1/cgroup" || true
}

# Package managers rename a running program before they delete it.
process_executable() { readlink "/proc/$1/exe" | sed 's/ (deleted)$//; s/\.dpkg-[a-z]*$//; s/;[0-9a-f]\{8\}$//; q'; }

# PID [COUNT]. The command line, one word a line, without an interpreter, its options, and COUNT further words.
process_command() {
  tr '\n\0' ' \n' <"/proc/$1/cmdline" | awk -v count="${2:-0}" '
    NR == 1 && /(^|[\/-])(python|perl|ruby|node|sh|bash|dash)[0-9.]*$/ { skip = 1; next }
    skip && /^-/ { next }
    { skip = 0 }
    count-- <= 0'
}

process_arguments() { process_command "$1" 1; }

# PID OPTION… Prints the last value of an option that has any of these spellings.
process_option() {
  process_arguments "$1" | awk -v names=" $(
    shift
    echo "$*"
  ) " '
    wanted { value = $0; wanted = 0; next }
    { name = $0; sub(/=.*/, "", name) }
    index(names, " " name " ") { wanted = name == $0; value = substr($0, length(name) + 2) }
    END { print value }'
}

# The binary or script. If it was started through a link, this is the link.
process_program() (
  binary=$(process_executable "$1")
  called=$(process_command "$1" | head -n 1)
  case $called in [!/]*) called=$(readlink "/proc/$1/cwd")/${called#./} ;; esac
  case ${binary##*/} in
    *python* | perl* | ruby* | node | sh | bash | dash) [ -f "/proc/$1/root$called" ] || called=$binary ;;
    *) [ "$(readlink -f "$called")" = "$binary" ] || called=$binary ;;
  esac
  printf '%s\n' "$called" | head -n 1
)

process_is_in_pod() {
  while read -r q_group; do case $q_group in *kubepods*) return 0 ;; esac done <"/proc/$1/cgroup"
  return 1
}

# Prints "pod", "container" or nothing.
process_container() {
  # shellcheck disable=SC3013 # dash, bash and BusyBox have it
  if process_is_in_pod "$1" && ! process_is_in_pod self; then
    echo pod
  elif [ -e "/proc/$1/root" ] && ! [ "/proc/$1/root" -ef / ] && ! [ "/proc/$1/ns/mnt" -ef /proc/self/ns/mnt ]; then
    echo container
  fi
}

# PID PATH. Prints where the host finds a file that the process knows by this path.
process_path() {
  case $2 in '') return ;; [!/]*) set -- "$1" "$(readlink "/proc/$1/cwd" | sed 's|/$||')/$2" ;; esac
  [ -z "$(process_container "$1")" ] ||
    [ "$(stat -Lc %d:%i "$2" 2>&1)" = "$(stat -Lc %d:%i "/proc/$1/root$2" 2>&1)" ] ||
    printf %s "/proc/$1/root"
  printf '%s\n' "$2"
}

# The system service whose control group contains it, which may be cron or a supervisor.
process_service() {
  q_group=$(process_cgroup "$1")/
  case $q_group in
    */user.slice/*) ;;
    *.service/*)
      q_group=${q_group%%.service/*}
      printf '%s\n' "${q_group##*/}"
      ;;
  esac
}

# The service that exists to run it, directly or through a wrapper.
process_unit() (
  name=$(process_service "$1")
  [ -n "$name" ] || exit 0
  if main=$(service_pid "$name") && [ "$main" != "$1" ]; then
    case $(process_executable "$main") in
      */sh | */[bd]ash | */su | */sudo | */runuser | "$(process_executable "$1")") ;;
      *) exit 0 ;;
    esac
  fi
  printf '%s\n' "$name"
)

# Prints 1 for the main process of a service and 2 for another that an administrator started.
# Fails for one that any user could have started: from a login, from cron, or in a pod without the host's network.
process_rank() (
  name=$(process_service "$1") user=$(process_field "$1" Uid) main=
  [ -z "$name" ] || main=$(service_pid "$name") || true
  if [ "$main" = "$1" ]; then
    echo 1
    exit
  fi
  if [ "$(process_container "$1")" = pod ]; then
    [ "$(readlink "/proc/$1/ns/net")" = "$(readlink /proc/self/ns/net)" ] || exit
  fi
  case $user:$(process_cgroup "$1") in
    0:* | "$(id -u)":*) ;;
    */user.slice/*) exit 1 ;;
    *.service | *.service/*)
      [ -n "$main" ] && { [ "$(process_field "$1" PPid)" = "$main" ] || [ "$(process_field "$main" Uid)" = "$user" ]; }
      ;;
    *) [ "$(process_cgroup "$1")" != "$(process_cgroup 1)" ] && [ -n "$(process_container "$1")" ] ;;
  esac && echo 2
)

# NAME… Prints the IDs of the processes that run such a program, by rank and then by age. $unit limits the search.
process_list() (
  only=${unit:+$(systemctl show -p Id --value -- "$unit")} || true
  for name; do
    grep -lsF -e "$name" /proc/[0-9]*/cmdline /proc/[0-9]*/comm | cut -d / -f 3 | sort -u | while read -r pid; do
      { read -r title <"/proc/$pid/comm" && [ -e "/proc/$pid/exe" ]; } || continue
      [ "$title" = "$name" ] || [ "$(process_command "$pid" | sed 's|.*/||; q')" = "$name" ] || continue
      [ -z "$only" ] || [ "$(process_service "$pid").service" = "$only" ] ||
        [ -n "$(process_container "$pid")" ] || continue
      rank=$(process_rank "$pid") || continue
      echo "$rank $(sed 's/.*) //' "/proc/$pid/stat" | cut -d ' ' -f 20) $pid"
    done
  done 2>/dev/null | sort -k 1,1n -k 2,2n -k 3,3n | uniq | cut -d ' ' -f 3
)

process_find() { process_list "$@" | head -n 1 | grep .; }

# PID FUNCTION. Prints what FUNCTION PID prints. Fails instead if the process ends or changes its program meanwhile, if
# its service is stopping, or if systemd has only forked it. Such facts would replace the earlier ones, on which a
# rollback depends.
process_examine() (
  q_binary=$(process_executable "$1")
  case $q_binary in */systemd | */systemd-executor) exit 1 ;; esac
  facts=$("$2" "$1") || true
  name=$(process_service "$1" 2>/dev/null)
  [ -z "$name" ] || [ "$(service_property ActiveState "$name")" != deactivating ] || exit
  # With hidepid, only root can see whether it still runs.
  { grep -qs . "/proc/$1/cmdline" || [ ! -r /proc/1/cmdline ]; } && [ "$(process_executable "$1")" = "$q_binary" ] &&
    printf '%s\n' "$facts"
)

# Prints NAME=VALUE lines for discovery.
process_facts() (
  path=$(process_program "$1") name=$(process_unit "$1") container=$(process_container "$1")
  if [ -n "$container" ]; then origin='container '; else origin=$(program_origin "$path"); fi
  printf '%s\n' "program=$path" "unit=$name" "user=$(process_user "$1")" "container=$container" \
    "installed-by=${origin%% *}" "packages=${origin#* }"
  reason=
  if [ -z "${unit:-$name}" ]; then
    reason="${path##*/} ${container:+runs in a $container and }has no systemd service of its own."
    reason="$reason If a service controls it, name that in the setting unit."
    printf '%s\n' "cannot-restart=$reason"
  fi
  refusal=$(package_supports "${installed_by:-${origin%% *}}" "$path" 2>&1) || reason=$refusal
  [ -z "$reason" ] || printf '%s\n' "cannot-install=$reason"
)

# PID. Prints the processes that it has started.
process_children() { grep -ls "^PPid:.$1\$" /proc/[0-9]*/status | cut -d / -f 3; }

process_tree() {
  echo "$1"
  for q_child in $(process_children "$1"); do process_tree "$q_child"; done
}

# PID. Ends it and all that it has started, and waits until they have gone. The env and timeout of uutils neither pass a
# signal on nor wait for their command.
end_process_tree() (
  patience_seconds=60
  tree=$(process_tree "$1")
  # shellcheck disable=SC2086 # numbers
  kill $tree 2>/dev/null || true
  for pid in $tree; do
    while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do
      [ $((patience_seconds -= 1)) -gt 0 ] || kill -s KILL "$pid"
      sleep 1
    done
  done
)
