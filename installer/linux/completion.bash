# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Bash completion for quoratectl. Commands and options come from its command table, by way of its help, so they always match the
# installed version. The IDs of procedures and systems come from their lists. Anything else completes as a file name.
_quoratectl() {
  local program=${1/#\~\//$HOME/} current=${COMP_WORDS[COMP_CWORD]} help commands typed='' previous='' extra=help word choices
  local home=()
  COMPREPLY=()
  help=$(LANGUAGE=en "$program" help all 2>/dev/null) || return 0
  commands=$(sed -n 's/^  \([a-z][a-z-]*\( [a-z][a-z-]*\)\{0,1\}\) .*/\1 /p' <<<"$help")
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [[ $word == = ]]; then # Bash splits --name=value into three words
      continue
    elif _quoratectl_takes_value "$previous" "$help"; then
      [[ $previous != --home ]] || home=(--home "${word/#\~\//$HOME/}")
      word=
    elif [[ $typed$word == help ]]; then
      extra=all
    elif [[ $'\n'$commands == *$'\n'"$typed$word "* ]]; then
      typed+="$word "
      # shellcheck disable=SC2086 # one or two words
      help+=$'\n'$("$program" help $typed 2>/dev/null)
    fi
    previous=$word
  done
  [[ $current != = ]] || current=
  if [[ $previous == --procedure ]]; then
    choices=$(_quoratectl_ids "$program" "${home[@]}" procedures)
  elif [[ $previous == --system || $previous == --copy ]] ||
    [[ $typed == "system $previous " && $previous =~ ^(check|show|test)$ && $current != -* ]]; then
    choices=$(_quoratectl_ids "$program" "${home[@]}" system list)
  elif _quoratectl_takes_value "$previous" "$help"; then
    return 0
  elif [[ $current == -* ]]; then
    choices=$(sed -n 's/^  \(-[a-z0-9-]*\).*/\1/p' <<<"$help")
  else
    choices=$(sed -n "s/^$typed\([a-z-]*\) .*/\1/p" <<<"$commands"$'\n'"$extra ")
  fi
  mapfile -t COMPREPLY < <(compgen -W "$choices" -- "$current" | sort -u)
}

# Prints the first column of a command's table. These commands contact no host.
_quoratectl_ids() { LANGUAGE=en "$@" 2>/dev/null </dev/null | sed -n 's/^\([a-z][a-z0-9-]*\)  .*/\1/p'; }

_quoratectl_takes_value() { [[ $1 == -* && $2 == *$'\n'"  $1 "[!\ ]* ]]; } # word, help

complete -o default -F _quoratectl quoratectl
