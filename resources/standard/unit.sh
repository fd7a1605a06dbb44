# SPDX-License-Identifier: GPL-3.0-or-later
# How the service $unit would start, according to its files.
# With $unit_loaded set, according to what systemd last read of them.
# shellcheck shell=sh disable=SC2154,SC2119,SC2120 # settings are variables

# Sets $unit_id, $unit_names, $unit_file, $unit_load and $unit_changed with one request.
# shellcheck disable=SC2034
unit_identify() {
  unit_id='' unit_names='' unit_file='' unit_load='' unit_changed=''
  if unit_recall Id "$unit"; then
    q_properties=${q_saved_properties-}
  else
    q_properties=$(systemctl show -p Id,Names,FragmentPath,LoadState,NeedDaemonReload -- "$unit") || true
  fi
  while IFS='=' read -r q_key q_value; do
    case $q_key in
      Id) unit_id=$q_value ;;
      Names) unit_names=$q_value ;;
      FragmentPath) unit_file=$q_value ;;
      LoadState) unit_load=$q_value ;;
      NeedDaemonReload) unit_changed=$q_value ;;
    esac
  done <<LINES
$q_properties
LINES
}

# Prints the unit's file, then its drop-ins in the order in which they apply. systemd lists only those
# that it has loaded.
unit_files() (
  [ -n "${unit_id:-}" ] || unit_identify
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
)

# [SECTIONS]. Prints the KEY=VALUE lines of the section Service, or of these, which are separated by |.
# Specifiers other than those for the unit's and the host's name remain.
unit_lines() (
  if [ -n "${unit_loaded:-}" ]; then
    systemctl show \
      -p ExecStart,Environment,EnvironmentFiles,UnsetEnvironment,User,Group,SupplementaryGroups,WorkingDirectory \
      -- "$unit" |
      sed 's/^ExecStart=.* argv\[\]=\(.*\) ; ignore_errors.*/ExecStart=\1/
        s/^\(EnvironmentFile\)s=\(.*\) (ignore_errors=yes)$/\1=-\2/
        s/^\(EnvironmentFile\)s=\(.*\) (ignore_errors=no)$/\1=\2/'
    exit
  fi
  [ -n "${unit_id:-}" ] || unit_identify
  # shellcheck disable=SC2016
  unit_files | xargs -rd '\n' awk -v id="$unit_id" -v host="$(uname -n)" -v wanted="^.(${1:-Service}).\$" '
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
    section ~ wanted && sub(/[ \t]*=[ \t]*/, "=") {
      for (out = ""; (at = index($0, "%")); $0 = substr($0, at + 2)) {
        c = substr($0, at + 1, 1)
        out = out substr($0, 1, at - 1) (c in is ? is[c] : "%" c)
      }
      print out $0
    }' || fail_unknown "The files of the service $unit cannot be read."
)

# KEY. Prints its values since the last empty one. A caller that needs several can keep unit_lines in $unit_text.
unit_values() {
  q_key=$1
  set --
  while IFS= read -r q_line; do
    case $q_line in
      "$q_key=") set -- ;;
      "$q_key="*)
        q_last=${q_line#*=}
        set -- "$@" "$q_last"
        ;;
    esac
  done <<LINES
${unit_text:-$(unit_lines)}
LINES
  if [ $# = 0 ]; then q_last=''; else printf '%s\n' "$@"; fi
}
unit_value() {
  unit_values "$1" >/dev/null
  printf '%s\n' "$q_last"
}

# [VARIABLES]. Splits standard input into words, one a line. Given NAME=VALUE lines, it also expands $NAME and ${NAME}.
unit_words() {
  variables=${1-} awk -v expands=$# -v q="'" '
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
unit_environment() (
  set +f
  IFS='
'
  lines=$(
    unit_values Environment | unit_words
    for pattern in $(unit_values EnvironmentFile); do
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
  printf '%s\n' "$lines" | unset=" $(unit_values UnsetEnvironment) " awk -F = 'NF { last[$1] = $0 }
    END { for (name in last) if (ENVIRON["unset"] !~ "[ \n]" name "[ \n]") print last[name] }'
)

# [VARIABLES]. Prints the program and its arguments, one a line.
unit_command() { unit_value ExecStart | sed 's/^[-+!]*//' | unit_words "${1-$(unit_environment)}"; }

# Prints the words that run a command as the service's user, with its groups and in its folder.
unit_prefix() (
  {
    unit_values User
    user=${q_last:-root}
    unit_values Group
    group=$q_last
    unit_values WorkingDirectory
    folder=$q_last
  } >/dev/null
  ids=$(id -G "$user" 2>/dev/null) || die "The service $unit runs as the user $user, who does not exist."
  observe setpriv --version >/dev/null || exit
  groups=''
  for name in $(unit_values SupplementaryGroups); do ids="$ids $(getent group "$name" | cut -d : -f 3)"; done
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
)

# COMMAND… A caller can keep unit_prefix in $unit_start.
as_unit() (
  prefix=${unit_start:-$(unit_prefix)} || exit
  IFS='
'
  set -f
  # shellcheck disable=SC2086
  exec $prefix "$@"
)
