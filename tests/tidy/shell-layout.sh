#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks that the scripts under resources have shfmt's layout, and no line over 120 columns.
# With --write, it formats them first. shfmt folds no line, so that is left to the author.
set -eu

columns_max=120

case $* in
  '' | --write) ;;
  *)
    echo "Usage: $0 [--write]" >&2
    exit 2
    ;;
esac
cd "$(dirname "$0")/../.."

# Other releases break lines elsewhere.
version=$(shfmt --version 2>/dev/null) || version=
case ${version#v} in
  3.6.*) ;;
  *)
    echo "The layout of the host scripts needs shfmt 3.6, as in Debian 12. Installed: ${version:-none}." >&2
    [ "${CI-}" != true ] || exit 1
    exit 77
    ;;
esac

# With options, shfmt ignores any .editorconfig above the repository.
layout() { shfmt --language-dialect posix --indent 2 --case-indent "$@"; }

check_layout() { # FILE
  difference=$(layout --diff "$1") && return
  # Without a difference, shfmt has named the place of a syntax error.
  [ -n "$difference" ] || return 1
  line=$(layout "$1" | diff "$1" - | sed -n '1s/[^0-9].*//p')
  printf '%s\n' "$1:$line: differs from shfmt's layout; run $0 --write" "$difference"
  return 1
}

# FILE. Without its continuation bytes, a UTF-8 character is one byte in every awk and locale.
check_width() {
  LC_ALL=C tr -d '\200-\277' <"$1" | LC_ALL=C awk -v file="$1" -v max="$columns_max" '
    length($0) > max { print file ":" NR ": has " length($0) " columns; the limit is " max; found = 1 }
    END { exit found }'
}

scripts=$(find resources -type f -name '*.sh' | sort)
if [ -z "$scripts" ]; then
  echo "There are no scripts under $PWD/resources." >&2
  exit 1
fi

status=0
while read -r script; do
  [ $# = 0 ] || layout --write "$script" || status=1
  check_layout "$script" || status=1
  check_width "$script" || status=1
done <<SCRIPTS
$scripts
SCRIPTS
exit "$status"
