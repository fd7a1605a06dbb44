# SPDX-License-Identifier: GPL-3.0-or-later
# CRI-O has the minor version of the kubelet. It is a companion package, so an upgrade moves both together.
# shellcheck shell=sh disable=SC2154,SC2030,SC2031,SC2034,SC2086 # as in functions.sh

# COMMAND… Runs it without holding CRI-O back.
releasing_crio() (
  companion_packages=$(echo "$companion_packages" | tr ' ' '\n' | grep -vx cri-o | tr '\n' ' ')
  "$@"
)

# Lists what a patch installs. That includes CRI-O, unless its update has another minor version.
host_updates() (
  status=0
  listed=$(releasing_crio list_updates $packages) || status=$?
  if printf '%s\n' "$listed" |
    awk '$1 == "ready=cri-o" && split($2, from, ".") && split($3, to, ".") && from[2] != to[2]' | grep -q .; then
    refresh_index=''
    list_updates $packages
    exit
  fi
  printf '%s\n' "$listed"
  exit "$status"
)

# Its package leaves the old program running. The containers outlast a restart.
restart_replaced_crio() (
  unit=crio
  case $(runtime_socket) in */crio.sock) ;; *) exit 0 ;; esac
  pid=$(service_pid) || exit 0
  case $(readlink "/proc/$pid/exe") in *' (deleted)') ;; *) exit 0 ;; esac
  echo "Restarting CRI-O"
  systemctl daemon-reload && service_restart
)
