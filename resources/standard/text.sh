# SPDX-License-Identifier: GPL-3.0-or-later
# Reading JSON and YAML on hosts without jq. Both become lines such as members.0.name=VALUE.
# shellcheck shell=sh

# TEXT. Sets $q_first_line, and $q_later_lines to the rest, without the processes that a pipe to head needs.
# shellcheck disable=SC2034
cut_first_line() {
  q_newline='
'
  q_first_line=${1%%"$q_newline"*} q_later_lines=''
  [ "$q_first_line" = "$1" ] || q_later_lines=${1#*"$q_newline"}
}

# TEXT. Prints nothing if it is empty.
print_line() { [ -z "$1" ] || printf '%s\n' "$1"; }

# TEXT FUNCTION. Calls it with each line that is not empty. A pipe would need a subshell, and bash 4 writes a
# here-document to disk.
each_line() {
  q_function=$2 q_separators=$IFS q_options=$- IFS='
'
  set -f
  # shellcheck disable=SC2086 # this splits it
  set -- $1
  IFS=$q_separators
  case $q_options in *f*) ;; *) set +f ;; esac
  eval "for q_each; do $q_function \"\$q_each\"; done"
}

# START LINES
has_line_starting() {
  q_newline='
'
  case $q_newline$2 in *"$q_newline$1"*) ;; *) false ;; esac
}

# KEY LINES. Sets $q_value as value_of would print it, without a process.
read_value() {
  q_value='' q_prefix=$1=
  ! has_line_starting "$q_prefix" "$2" || each_line "$2" note_value
}
note_value() { case $1 in "$q_prefix"*) q_value=${1#"$q_prefix"} ;; esac }

# START LINES. Sets $q_line to the first that starts with this, or fails.
read_line_starting() {
  has_line_starting "$@" || return
  q_later_lines=$2
  until cut_first_line "$q_later_lines" && has_line_starting "$1" "$q_first_line"; do :; done
  q_line=$q_first_line
}

# KEY. Prints its last value among the lines on standard input.
value_of() {
  key="$1=" awk 'index($0, ENVIRON["key"]) == 1 { value = substr($0, length(ENVIRON["key"]) + 1) } END { print value }'
}

# Numbers keep all their digits. Control characters become spaces, so a value cannot forge a line.
# Fails on truncated input.
json_flatten() (exec_json_flatten)

# The same in place of the calling shell, for a pipeline.
exec_json_flatten() {
  export LC_ALL=C
  exec awk '
    function utf8(c) {
      if (c < 128) return c < 32 ? " " : sprintf("%c", c)
      if (c < 2048) return sprintf("%c%c", 192 + int(c / 64), 128 + c % 64)
      return c >= 55296 && c < 57344 ? "?" \
        : sprintf("%c%c%c", 224 + int(c / 4096), 128 + int(c / 64) % 64, 128 + c % 64)
    }
    function decode(s,  out, at, c, i) {
      while ((at = index(s, "\\"))) {
        out = out substr(s, 1, at - 1); c = substr(s, at + 1, 1); s = substr(s, at + 2)
        if (c != "u") { out = out (c ~ /[bfnrt]/ ? " " : c); continue }
        for (c = i = 0; i++ < 4;) c = 16 * c + index("123456789abcdef", tolower(substr(s, i, 1)))
        out = out utf8(c); s = substr(s, 5)
      }
      return out s
    }
    { for (rest = $0; match(rest, /[^ \t\r:]/);) {
        rest = substr(rest, RSTART)
        if (!match(rest, /^("([^"\\]|\\.)*"|[][{},]|-?[0-9][-+.0-9eE]*|true|false|null)/)) { depth = 1; exit }
        word = substr(rest, 1, RLENGTH); rest = substr(rest, RLENGTH + 1)
        if (word == "{" || word == "[") {
          path[depth + 1] = depth ? path[depth] key[depth] "." : ""
          key[++depth] = 0
          naming = map[depth] = word == "{"
        }
        else if (word == "}" || word == "]") { depth--; naming = 0 }
        else if (word == ",") { if (!(naming = map[depth])) key[depth]++ }
        else {
          if (word ~ /^"/) word = decode(substr(word, 2, length(word) - 2)); else if (word == "null") word = ""
          if (naming) key[depth] = word; else print path[depth] key[depth] "=" word
          naming = 0
        } } }
    END { exit depth || !NR }'
}

# Block and flow collections, quotes and comments. The lines of a scalar are joined by spaces. Aliases are not resolved.
yaml_flatten() {
  awk -v q="'" '
    function trim(s) { sub(/^[ \t]+/, "", s); sub(/[ \t\r]+$/, "", s); return s }
    function scalar(s,  mark) {
      if (!match(s = trim(s), "^(" quoted ")")) return s == "~" || s == "null" ? "" : s
      mark = substr(s, 1, 1); s = substr(s, 2, RLENGTH - 2)
      if (mark == q) gsub(q q, q, s); else gsub(/\\"/, "\"", s)
      return s
    }
    function take(pattern,  word) {
      if (match(text = trim(text), "^(" quoted ")") || match(text, pattern)) {
        word = substr(text, 1, RLENGTH)
        text = trim(substr(text, RLENGTH + 1))
      }
      return scalar(word)
    }
    function flow(at,  map, n, name, before) {
      if ((text = trim(text)) !~ /^[[{]/) { print substr(at, 2) "=" take("^[^]},]+"); return }
      map = text ~ /^[{]/
      for (text = trim(substr(text, 2)); text !~ /^[]}]/ && text != before; sub(/^, */, "", text)) {
        before = text; name = map ? take("^[^:,}]+") : n++
        if (map) sub(/^:/, "", text)
        flow(at "." name)
      }
      text = trim(substr(text, 2))
    }
    function flush() {
      if (sub(/^[|>][-+0-9]*/, "", text)) print substr(path[depth], 2) "=" trim(text)
      else if (text ~ /^[[{]/) flow(path[depth])
      else if (text != "") print substr(path[depth], 2) "=" scalar(text)
      text = ""
    }
    function enter(level, name) {
      while (depth && levels[depth] >= level) depth--
      path[depth + 1] = path[depth] "." (name == "" ? items[path[depth]]++ : name); levels[++depth] = level
    }
    function uncomment(s,  out) {
      while (match(s, "(^|[[{ ,:])(" quoted ")|(^|[ \t])#")) {
        if (substr(s, RSTART + RLENGTH - 1, 1) == "#") return out substr(s, 1, RSTART - 1)
        out = out substr(s, 1, RSTART + RLENGTH - 1); s = substr(s, RSTART + RLENGTH)
      }
      return out s
    }
    BEGIN { quoted = "\"([^\"\\\\]|\\\\.)*\"|" q "([^" q "]|" q q ")*" q; depth = 0 }
    /^(---|\.\.\.|%)/ || (line = trim(uncomment($0))) == "" { next }
    { column = match($0, /[^ ]/) }
    text != "" && (column > levels[depth] || line ~ /^[]}]/) { text = text " " line; next }
    { flush()
      while (match(line, /^-( +|$)/)) { enter(column + 0.5, ""); column += RLENGTH; line = substr(line, RLENGTH + 1) }
      if (match(line, "^(" quoted ") *:") || (line !~ "^[[{\"" q "]" && match(line, /:([ \t]|$)/))) {
        name = substr(line, 1, RSTART + RLENGTH - 1)
        line = trim(substr(line, RSTART + RLENGTH))
        sub(/:[ \t]?$/, "", name)
        enter(column, scalar(name))
      }
      sub(/^[&!][^ ]* */, "", line); text = line }
    END { flush() }'
}
