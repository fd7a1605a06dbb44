# SPDX-License-Identifier: GPL-3.0-or-later
# Bash completion for quoratectl. Commands and options are read from its help; anything else completes as a file name.
_quoratectl() {
  local current=${COMP_WORDS[COMP_CWORD]} commands typed= word choices
  commands=$(LANGUAGE=en "$1" --help | sed -n 's/^  \([a-z][a-z-]*\( [a-z][a-z-]*\)\{0,1\}\) .*/\1 /p')
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    [[ $'\n'$commands != *$'\n'"$typed$word "* ]] || typed+="$word "
  done
  if [[ $current == -* ]]; then
    # shellcheck disable=SC2086
    choices=$({ "$1" --help; "$1" $typed --help; } 2>/dev/null | sed -n 's/^  \(-[a-z-]*\).*/\1/p')
  else
    choices=$(sed -n "s/^$typed\([a-z-]*\) .*/\1/p" <<<"$commands")
  fi
  mapfile -t COMPREPLY < <(compgen -W "$choices" -- "$current" | sort -u)
}
complete -o default -F _quoratectl quoratectl
