#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Prints a compressed man page that holds the help of a program. Usage: man-page.sh PROGRAM VERSION PACKAGE
set -eu
export LC_ALL=C.UTF-8 LANGUAGE=en
name=${1##*/}
PATH=${1%/*}:$PATH

verbatim() { # heading command…
  printf '%s\n.nf\n' "$1"
  shift
  text=$("$@")
  printf '%s\n.fi\n' "$(printf '%s\n' "$text" | grep -v '^For global options, ' | fold -s -w 110 |
    sed 's/\\/\\e/g; s/-/\\-/g; s/^/\\\&/')"
}

case $name in
  quorate) purpose='console for clustered appliances' ;;
  quoratectl) purpose='inspect and upgrade clusters from the command line' ;;
  *) purpose='run a practice cluster on this computer' ;;
esac
page=$(
  printf '.TH %s 1 "" "Quorate %s"\n.SH NAME\n%s \\- %s\n' "$(echo "$name" | tr '[:lower:]' '[:upper:]')" "$2" "$name" "$purpose"
  verbatim '.SH DESCRIPTION' "$name" --help
  if [ "$name" = quoratectl ]; then
    verbatim '.SH "ALL COMMANDS AND GLOBAL OPTIONS"' "$name" help all
    echo '.SH COMMANDS'
    "$name" help all | sed -n '/^Commands/,/^$/s/^  \([a-z][a-z-]*\( [a-z][a-z-]*\)\{0,1\}\) .*/\1/p' | while read -r command; do
      # shellcheck disable=SC2086
      verbatim ".SS $command" "$name" $command --help
    done
  fi
  printf '.SH "SEE ALSO"\nThe manual is in share/doc/%s, and in the Help menu of\n.BR quorate (1).\n' "$3"
)
printf '%s\n' "$page" | gzip -9n
