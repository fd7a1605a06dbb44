# SPDX-License-Identifier: GPL-3.0-or-later
# Services under systemd. The argument is a unit, by default $unit.
# shellcheck shell=sh disable=SC2154,SC2119,SC2120 # settings are variables

service_property() { systemctl show -p "$1" --value -- "${2:-$unit}"; }
service_pid() { service_property MainPID "$@" | grep -x '[1-9][0-9]*'; }

# Debian and SUSE leave a file. Red Hat's own tool is too slow for a poll, so this looks for a kernel or core library that was
# installed after the boot.
reboot_needed() {
  [ ! -e /run/reboot-required ] && [ ! -e /run/reboot-needed ] || return 0
  [ "$(package_manager 2>/dev/null)" = dnf ] &&
    timeout 1 rpm -q --qf '%{INSTALLTIME}\n' kernel kernel-core kernel-uek glibc systemd dbus linux-firmware microcode_ctl |
    awk '$1 == "btime" { boot = $2 } /^[0-9]+$/ && $1 > boot { found = 1 } END { exit !found }' /proc/stat -
}

service_state() {
  if reboot_needed; then echo RebootNeeded=yes; fi
  [ -z "${1:-$unit}" ] || systemctl show -p LoadState -p ActiveState -p InvocationID -- "${1:-$unit}"
}

# Prints the end of the log, then the program's own error, which a usage text or stack trace may have pushed out of it. Fails.
service_failure() (
  name=$(service_property Id "$@")
  journalctl --sync 2>/dev/null || true
  journalctl -q --no-pager -n 10 -u "$name" | cut -c 1-300
  echo "The service ${name%.service} is $(service_property ActiveState "$name") ($(service_property SubState "$name"))."
  start=$(service_property InvocationID "$name")
  [ -n "$start" ] || start=$(journalctl -q -n 1 -o export "UNIT=$name" | value_of INVOCATION_ID)
  # The journal cannot tell the unit of a process that has already ended.
  journalctl -q -b -o cat -n 2000 "_SYSTEMD_INVOCATION_ID=$start" + "_PID=$(service_property ExecMainPID "$name")" | awk '
    /^[ \t]|^$/ || usage { next }
    { line = tolower($0) }
    line ~ /^usage/ && last != "" { error = last; usage = 1; next }
    { last = $0; rank = line ~ /fatal|panic|emerg|\[alert/ ? 3 : $0 ~ /ERROR|Error:|"level":"error"/ ? 2 : line ~ /error|fail|invalid|unknown|denied|cannot/ }
    rank > best { best = rank; error = $0 }
    END { if (last != "") print "It reported: " substr(error != "" ? error : last, 1, 400) }'
  exit 1
)

# Succeeds while it runs or starts, but not between two failed starts.
service_check() {
  case $(service_property ActiveState "$@"):$(service_property SubState "$@") in
    active:* | reloading:* | activating:start*) ;;
    *) service_failure "$@" ;;
  esac
}

service_restart() {
  systemctl reset-failed -- "${1:-$unit}" 2>/dev/null || true
  systemctl restart -- "${1:-$unit}" || service_failure "$@"
}

# COMMAND… Some packages restart their service and some do not. Either way, it restarts once.
service_restart_after() (
  before=$(service_property InvocationID)
  "$@" || { status=$?; service_check || true; exit "$status"; }
  [ "$(service_property NeedDaemonReload)" != yes ] || systemctl daemon-reload
  if [ "$(service_property InvocationID)" = "$before" ] || [ "$(service_property ActiveState)" = inactive ]; then
    service_restart
  else
    service_check
  fi || { echo "The package is installed, but $unit did not start. $(service_failure | tail -n 1)"; exit 1; }
)

# UNIT… Prints the facts of the first that runs. If its main process is a shell script, they are those of the script's child.
service_facts() (
  for name; do
    pid=$(service_pid "$name") || continue
    case $(process_executable "$pid") in
      */sh | */[bd]ash) pid=$(grep -ls "^PPid:.$pid\$" /proc/[0-9]*/status | cut -d / -f 3 | sort -n | head -n 1 | grep . || echo "$pid") ;;
    esac
    process_facts "$pid" | if [ -n "${package_kinds-}" ]; then cat; else grep -v ^cannot-install=; fi
    printf '%s\n' "unit=$name"
    exit
  done
)
