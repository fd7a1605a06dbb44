# SPDX-License-Identifier: GPL-3.0-or-later
# What an inspection asks systemd once, for all of its checks. That is how $unit is configured, and never its state,
# which a check may change or wait for. Whatever has not been saved is asked for as usual.
# shellcheck shell=sh disable=SC2034 # the callers read $q_property

unit_save_properties() {
  export q_saved_unit="${unit-}" q_saved_properties=''
  [ -z "$q_saved_unit" ] || q_saved_properties=$(systemctl show \
    -p Id,Names,FragmentPath,LoadState,NeedDaemonReload,Requires,User,DynamicUser,RootDirectory,RootImage,MainPID \
    -- "$q_saved_unit" 2>/dev/null) || q_saved_properties=''
}

# NAME UNIT. Sets $q_property, or fails. MainPID is only a hint, so look whether that process is the expected one.
unit_recall() {
  q_newline='
'
  q_property=$q_newline${q_saved_properties-}$q_newline
  [ "$2" = "${q_saved_unit-}" ] || case $q_property in *"${q_newline}Id=$2$q_newline"*) ;; *) return 1 ;; esac
  case $q_property in *"$q_newline$1="*) ;; *) return 1 ;; esac
  q_property=${q_property#*"$q_newline$1="}
  q_property=${q_property%%"$q_newline"*}
}

# NAME [UNIT]. Like service_property.
unit_setting() {
  if unit_recall "$1" "${2:-$unit}"; then printf '%s\n' "$q_property"; else service_property "$@"; fi
}
