# SPDX-License-Identifier: GPL-3.0-or-later
# What the files of the service $unit demand at its next start, which may differ from what the running process got.
# shellcheck shell=sh disable=SC2154,SC2034,SC2015 # settings are variables, and the callers read the results

# Prints the NAME=VALUE lines of unit_environment, and those that systemd adds.
unit_whole_environment() (unit_print_whole_environment)

# The same for a substitution.
unit_print_whole_environment() {
  unit_derive unit_print_environment || exit
  own=$q_output q_environment=''
  read_observed systemctl show-environment || true
  ! service_read_pid || process_read_environment "$q_property"
  printf '%s\n' "$own" --system "$q_observed" --process "$q_environment" | awk -F = -v q="'" '
    /^--(system|process)$/ { source = $0; next }
    source == "--system" && match($0, "=[$]" q ".*" q "$") {
      $0 = substr($0, 1, RSTART) substr($0, RSTART + 3, RLENGTH - 4)
    }
    source == "--process" && !/^([A-Z]+_DIRECTORY|HOME|USER)=/ { next }
    NF && !seen[$1]++'
}

# It is not if the start itself writes a file of variables, or if only systemd can tell a file's name.
unit_environment_is_known() {
  unit_read_values EnvironmentFile
  case $q_values in */run/* | *%*) false ;; esac
}

# NAME. Sets $next_arguments, one a line, and $next_environment. Fails unless the unit starts this program directly.
unit_read_start() {
  [ -n "${unit-}" ] && [ "${installed_by-}" != container ] || return
  unit_identify
  unit_read_text
  [ -n "$unit_text" ] || die "The unit file of $unit is missing or damaged."
  unit_environment_is_known || return
  read_once 'q_variables q_words' unit_examine_start "$unit" "${unit_loaded:-}"
  cut_first_line "$q_words"
  [ "${q_first_line##*/}" = "$1" ] || return
  case $q_words in *%[a-zA-Z]*) return 1 ;; esac
  next_arguments=$q_later_lines
  next_environment=$q_variables
}

unit_examine_start() {
  q_variables=$(unit_print_whole_environment) || exit
  q_words=$(unit_command "$q_variables")
}

# Sets $unit_start for as_service. It stays empty for root, and for a user whose rights only systemd can set up.
unit_read_user() {
  [ -n "${unit_text:-}" ] || unit_read_text
  read_once unit_start unit_find_user "$unit" "${q_identified-}" "${unit_loaded:-}"
}

unit_find_user() {
  unit_start=''
  unit_read_values User
  case ${q_last:-root}:$unit_text in root:* | *AmbientCapabilities=*CAP_DAC_* | *DynamicUser=[yt1]*) return 0 ;; esac
  have setpriv && read_groups "$q_last" || return 0
  unit_derive unit_print_prefix || exit
  unit_start=$q_output
  as_unit true 2>/dev/null || unit_start='' # The working folder may exist only while the service runs.
}

# systemd skips the start, without an error, if one of these is not met.
unit_check_conditions() {
  [ -n "$unit_conditions" ] || return 0
  printf %s "$unit_conditions" | awk -F = '
    BEGIN { is["PathExists"] = "-e"; is["PathIsDirectory"] = "-d"; is["FileNotEmpty"] = "-s" }
    !sub(/^(Condition|Assert)/, "") { next }
    $2 == "" { list = "" }
    NF == 2 && $1 in is && $2 ~ /^\/[^%]*$/ && $2 !~ /^\/run\// { list = list is[$1] " " $2 "\n" }
    END { printf "%s", list }' | while read -r q_test q_path; do
    test "$q_test" "$q_path" || die "$unit_id starts only with $q_path, which is missing or empty."
  done
}

# Prints "root PATH" or "user PATH" for each program whose failure fails the start.
unit_programs() {
  printf '%s\n' "$unit_text" | awk -F '[= \t]' '
    $1 == "PermissionsStartOnly" { only = $2 ~ /^([yt1]|on)/ }
    $1 ~ /^Exec(Condition|Start(Pre|Post)?)$/ { list[$1] = $2 == "" ? "" : list[$1] " " $2 }
    END {
      for (key in list) for (n = split(list[key], word, " "); n; n--) {
        path = word[n]
        sub(/^[@:+!]*/, "", path)
        if (path ~ /^\/[^%\\]*$/ && path !~ /^\/run\// && !seen[path]++)
          print (word[n] ~ /^[@:]*[+!]/ || (only && key != "ExecStart") ? "root" : "user"), path
      }
    }'
}

# A rollback, or an installation for a service that is down, may be meant to replace damaged programs.
is_repair() { is_occasion roll-back || { is_occasion install && ! service_is_active; }; }

# UNIT. Any installation replaces $program.
unit_check_files() (
  unit=$1
  unit_identify
  case $unit_id in *.service) is_root || exit 0 ;; *) exit 0 ;; esac
  unit_read_text || exit
  case $unit_text in *Exec*=*) ;; *) die "The unit file of $unit_id is missing or names no command." ;; esac
  ! is_repair || exit 0
  unit_check_conditions || exit
  [ "$unit_changed" != yes ] || ! unit_environment_is_known || unit_environment >/dev/null || exit
  unit_read_user
  each_line "$(unit_programs)" unit_check_program
)

# LINE of unit_programs
unit_check_program() {
  service_user=${1%% *} path=${1#* }
  [ "$service_user" = root ] || service_user=''
  [ "$path" != "${program-}" ] || ! is_occasion install || return 0
  # Few programs need the environment, which is costly to read.
  ! (need_program "$path") 2>/dev/null || return 0
  library_path=$(
    if unit_environment_is_known; then unit_whole_environment; else process_environment "$(service_pid)"; fi |
      value_of LD_LIBRARY_PATH
  )
  need_program "$path"
}
