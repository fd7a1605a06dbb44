# SPDX-License-Identifier: GPL-3.0-or-later
# How the service $unit would start, according to its files.
# With $unit_loaded set, according to what systemd last read of them.
# shellcheck shell=sh disable=SC2154,SC2119,SC2120 # settings are variables

# UNIT. Sets $q_settings to how systemd has it configured. Its state is left out, because a check may change that or
# wait for it.
unit_read_settings() { read_once q_settings unit_ask_settings "${1%.service}"; }

unit_ask_settings() {
  q_settings=$(systemctl show -p Id,Names,FragmentPath,SourcePath,LoadState,NeedDaemonReload,Requires,User,DynamicUser \
    -p RootDirectory,RootImage,ExecStartPre,ExecStart,EnvironmentFiles,WorkingDirectory -- "$1") &&
    [ -n "$q_settings" ]
}

# NAME. After unit_read_settings, sets $q_value.
unit_lookup() { read_value "$1" "$q_settings"; }

# Sets $unit_id, $unit_names, $unit_file, $unit_load and $unit_changed.
# shellcheck disable=SC2034
unit_identify() {
  q_identified=$unit
  unit_read_settings "$unit" || service_unanswered Id || true
  unit_lookup Id && unit_id=$q_value
  unit_lookup Names && unit_names=$q_value
  unit_lookup FragmentPath && unit_file=$q_value
  unit_lookup LoadState && unit_load=$q_value
  unit_lookup NeedDaemonReload && unit_changed=$q_value
}

# Prints the unit's file, then its drop-ins in the order in which they apply. systemd lists only those
# that it has loaded. It belongs in a pipeline.
unit_files() {
  [ "${q_identified-}" = "$unit" ] || unit_identify
  set +f
  if [ -f "/etc/systemd/system/$unit_id" ]; then
    echo "/etc/systemd/system/$unit_id"
  elif [ -n "$unit_file" ]; then
    echo "$unit_file"
  fi
  set --
  for root in /etc /run /usr/local/lib /usr/lib /lib; do
    for name in $unit_names "${unit_id%@*}@.service" service; do
      for file in "$root/systemd/system/$name.d"/*.conf; do [ ! -e "$file" ] || set -- "$@" "${file##*/}$file"; done
    done
  done
  [ $# = 0 ] || printf '%s\n' "$@" | LC_ALL=C sort -sut / -k 1,1 | sed 's|^[^/]*||'
}

# Prints the KEY=VALUE lines of the section Service. Specifiers other than those for the unit's and the host's name
# remain.
unit_lines() (unit_read_text && print_line "$unit_text")

# The same in $unit_text. $unit_conditions has the conditions and assertions of the section Unit.
unit_read_text() {
  [ "${q_identified-}" = "$unit" ] || unit_identify
  read_once 'unit_text unit_conditions' unit_load_text "$unit" "${unit_loaded:-}"
}

unit_load_text() {
  unit_conditions=''
  unit_text=$(unit_print_text) || return
  while cut_first_line "$unit_text" && has_line_starting '? ' "$q_first_line"; do
    unit_text=$q_later_lines unit_conditions=$unit_conditions${q_first_line#? }$q_newline
  done
}

# The conditions come first, each after a question mark.
unit_print_text() {
  if [ -n "${unit_loaded:-}" ]; then
    systemctl show \
      -p ExecStart,Environment,EnvironmentFiles,UnsetEnvironment,User,Group,SupplementaryGroups,WorkingDirectory \
      -- "$unit" |
      sed 's/^ExecStart=.* argv\[\]=\(.*\) ; ignore_errors.*/ExecStart=\1/
        s/^\(EnvironmentFile\)s=\(.*\) (ignore_errors=yes)$/\1=-\2/
        s/^\(EnvironmentFile\)s=\(.*\) (ignore_errors=no)$/\1=\2/'
    exit
  fi
  # shellcheck disable=SC2016
  unit_files | xargs -rd '\n' awk -v id="$unit_id" -v host="$(uname -n)" '
    BEGIN {
      is["n"] = id; sub(/\.service$/, "", id); is["N"] = id; split(id, part, "@"); is["p"] = part[1]; is["i"] = part[2]
      is["H"] = host; sub(/\..*/, "", host); is["l"] = host
      is["S"] = "/var/lib"; is["E"] = "/etc"; is["t"] = "/run"; is["%"] = "%"
    }
    { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
    /^[#;]/ { next }
    sub(/\\$/, " ") { held = held $0; next }
    { $0 = held $0; held = "" }
    /^\[/ { section = $0 }
    (section == "[Service]" || (section == "[Unit]" && /^(Condition|Assert)/)) && sub(/[ \t]*=[ \t]*/, "=") {
      for (out = ""; (at = index($0, "%")); $0 = substr($0, at + 2)) {
        c = substr($0, at + 1, 1)
        out = out substr($0, 1, at - 1) (c in is ? is[c] : "%" c)
      }
      if (section == "[Unit]") print "? " out $0; else service = service out $0 "\n"
    }
    END { printf "%s", service }' || fail_unknown "The files of the service $unit cannot be read."
}

# FUNCTION. Sets $q_output to what it derives from $unit_text, which may be left over from another unit.
unit_derive() {
  [ -n "${unit_text:-}" ] || unit_read_text || true
  read_once q_output read_output "$1" "$unit" "${q_identified-}" "${unit_loaded:-}"
}

# KEY. Sets $q_values to its values since the last empty one, one a line, and $q_last to the last of them.
# A caller that needs several can call unit_read_text first.
unit_read_values() {
  q_key=$1 q_values='' q_last='' q_newline='
'
  each_line "${unit_text:-$(unit_lines)}" unit_note_value
}

unit_note_value() {
  case $1 in
    "$q_key=") q_values='' q_last='' ;;
    "$q_key="*) q_last=${1#*=} q_values=$q_values${1#*=}$q_newline ;;
  esac
}

unit_values() { unit_read_values "$1" && printf %s "$q_values"; }
unit_value() { unit_read_values "$1" && printf '%s\n' "$q_last"; }

# [VARIABLES]. Splits standard input into words, one a line. Given NAME=VALUE lines, it also expands $NAME and ${NAME}.
unit_words() (exec_unit_words "$@")

# The same in place of the calling shell, for a pipeline.
exec_unit_words() {
  export variables="${1-}"
  exec awk -v expands=$# -v q="'" '
    function emit(word, expand,  out) {
      if (expand && word ~ /^\$[A-Za-z_0-9]+$/) return words(value[substr(word, 2)], 0)
      while (expand && match(word, /\$[{][A-Za-z_0-9]+[}]/)) {
        out = out substr(word, 1, RSTART - 1) value[substr(word, RSTART + 2, RLENGTH - 3)]
        word = substr(word, RSTART + RLENGTH)
      }
      print out word
    }
    function words(text, expand,  i, c, word, quote, open) {
      for (i = 1; (c = substr(text " ", i, 1)) != ""; i++) {
        if (!quote && c ~ /[ \t]/) { if (open) emit(word, expand); open = word = ""; continue }
        open = 1
        if (c == "\\") word = word substr(text, ++i, 1)
        else if (quote ? c == quote : c == "\"" || c == q) quote = quote ? "" : c
        else word = word c
      }
    }
    BEGIN {
      for (n = split(ENVIRON["variables"], line, "\n"); n; n--) {
        at = index(line[n], "=")
        value[substr(line[n], 1, at - 1)] = substr(line[n], at + 1)
      }
    }
    { words($0, expands) }'
}

# Prints NAME=VALUE lines. Fails if a required file is missing.
unit_environment() (unit_derive unit_print_environment && print_line "$q_output")

unit_print_environment() {
  set +f
  IFS='
'
  lines=$(
    unit_read_values Environment
    [ -z "$q_values" ] || printf %s "$q_values" | exec_unit_words
    unit_read_values EnvironmentFile
    for pattern in $q_values; do
      for file in ${pattern#-}; do
        [ -e "$file" ] || [ "$pattern" != "${pattern#-}" ] ||
          die "The service $unit needs the file $file, which does not exist."
        [ ! -e "$file" ] || awk -v q="'" '
          held == "" && !/^[ \t]*[A-Za-z_0-9]+[ \t]*=/ { next }
          sub(/\\$/, "") { held = held $0; next }
          { $0 = held $0; held = ""; sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, ""); sub(/[ \t]*=[ \t]*/, "=")
            at = index($0, "="); quote = substr($0, at + 1, 1); rest = substr($0, at + 2) }
          quote != "\"" && quote != q { print; next }
          { gsub(/\\"/, "\001", rest) }
          !sub(quote "[ \t]*", "", rest) { held = $0 " "; next }
          { gsub("\001", "\"", rest); print substr($0, 1, at) rest }' "$file" ||
          fail_unknown "$file cannot be read."
      done
    done
  ) || exit
  [ -n "$lines" ] || return 0
  unit_read_values UnsetEnvironment
  printf '%s\n' "$lines" | unset=" $q_values " awk -F = 'NF { last[$1] = $0 }
    END { for (name in last) if (ENVIRON["unset"] !~ "[ \n]" name "[ \n]") print last[name] }'
}

# [VARIABLES]. Prints the program and its arguments, one a line.
unit_command() {
  unit_read_values ExecStart
  printf '%s\n' "${q_last#"${q_last%%[!+!-]*}"}" | exec_unit_words "${1-$(unit_environment)}"
}

# Prints the words that run a command as the service's user, with its groups and in its folder.
unit_prefix() (unit_derive unit_print_prefix && print_line "$q_output")

unit_print_prefix() {
  unit_read_values User && user=${q_last:-root}
  unit_read_values Group && group=$q_last
  unit_read_values WorkingDirectory && folder=$q_last
  read_groups "$user" || die "The service $unit runs as the user $user, who does not exist."
  ids=$q_output
  read_once q_observed read_observed setpriv --version || exit
  groups=''
  unit_read_values SupplementaryGroups
  for name in $q_values; do ids="$ids $(getent group "$name" | cut -d : -f 3)"; done
  for name in $ids; do groups=$groups${groups:+,}$name; done
  case $folder in
    /*) ;;
    *'~') folder=$(getent passwd "$user" | cut -d : -f 6) ;;
    *)
      folder=${folder#?}
      [ -d "$folder" ] || folder=/
      ;;
  esac
  printf '%s\n' setpriv --reuid "$user" --regid "${group:-${ids%% *}}" --groups "$groups" -- env -C "$folder"
}

# COMMAND… A caller can keep unit_prefix in $unit_start.
as_unit() (
  prefix=${unit_start:-$(unit_prefix)} || exit
  IFS='
'
  set -f
  # shellcheck disable=SC2086
  exec $prefix "$@"
)
