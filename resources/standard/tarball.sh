# SPDX-License-Identifier: GPL-3.0-or-later
# Replacing $program and the tools beside it from the archive $package. Nothing is unpacked or run in /var.
# shellcheck shell=sh disable=SC2154,SC2016 # settings are variables

# Prints the executable files in the archive's folder that contains the program, the program last.
tarball_members() (
  listing=$(LC_ALL=C tar --numeric-owner -tvf "$package") || die "${package##*/} is damaged or is not a tar archive."
  printf '%s\n' "$listing" | name=${program##*/} awk '
    /^-..x/ { for (i = 0; i < 5; i++) sub(/^[^ ]+ +/, ""); at = $0; sub(/[^\/]*$/, "", at)
              if ($0 == at ENVIRON["name"]) { count++; folder = at } else tools[at] = tools[at] $0 "\n" }
    END { if (count != 1) exit 1; print tools[folder] folder ENVIRON["name"] }' ||
    die "${package##*/} must contain exactly one program named ${program##*/}. Stage the release archive for this host."
)

# Prints the signature, word size, byte order and processor of a binary.
program_architecture() { od -An -v -tx1 -w20 -N20 "$1" | cut -c 1-18,55-; }

# MEMBER PATH. Writes the member beside the file to which PATH leads, as FILE.quorate-new, with the same owner and mode.
# In a folder that a user controls, it writes as that user, who could otherwise redirect root with a link.
tarball_unpack() (
  real=$(readlink -f "$2") && user=$(path_owner "${2%/*}/" "${real%/*}/") || exit
  new=$real.quorate-new
  failed=$({
    { tar -xOf "$package" -- "$1" || echo yes >&3; } | run_as "$user" sh -ec '
    rm -f "$2"; umask 077; set -C; cat >"$2"
    chown --reference="$1" "$2" 2>/dev/null || [ "$(id -u)" != 0 ]
    chmod --reference="$1" "$2"
    chcon --reference="$1" "$2" 2>/dev/null || true
    rights=$(getcap "$1" 2>/dev/null) || true
    [ -z "$rights" ] || setcap "${rights#"$1" }" "$2"
    sync "$2"' sh "$real" "$new" || echo yes
  } 3>&1)
  [ -z "$failed" ] || die "$new could not be written. Check the free space and permissions of its folder."
  [ -n "$(program_interpreter "$real")" ] || [ "$(program_architecture "$new")" = "$(program_architecture "$real")" ] ||
    die "$1 is built for another architecture than $2. Stage the archive for Linux on $(uname -m)."
)

# MEMBER. Prints the installed program that it replaces, or fails.
tarball_place() (
  for path in "${program%/*}/${1##*/}" "$(dirname "$(readlink -f "$program")")/${1##*/}"; do
    if [ -f "$path" ] && { [ "$path" = "$program" ] || ! package_owner "$path" >/dev/null; }; then
      printf '%s\n' "$path"
      exit
    fi
  done
  exit 1
)

# COMMAND… Unpacks every program that is installed here, then calls the command with each new file and the old one.
tarball_each() (
  members=$(tarball_members) || exit
  [ -f "$program" ] || die "$program does not exist. Correct the setting program."
  set -f
  IFS=$(printf '\n\t') files=
  trap 'for file in $files; do rm -f "$file.quorate-new"; done' EXIT
  for member in $members; do
    path=$(tarball_place "$member") || continue
    files=$files$IFS$(readlink -f "$path")
    tarball_unpack "$member" "$path" || exit
  done
  for file in $files; do "$@" "$file.quorate-new" "$file" || exit; done
)

tarball_check() { tarball_each true; }
tarball_replace() { mv -fT "$1" "$2" && sync "${2%/*}/" && echo "Replaced $2."; }
tarball_install() { tarball_each tarball_replace; }

# ARGUMENT… Runs the archive's program without installing it.
tarball_run() (
  members=$(tarball_members) && new=$(readlink -f "$program").quorate-new || exit
  trap 'rm -f "$new"' EXIT
  tarball_unpack "$(printf '%s\n' "$members" | tail -n 1)" "$program" && run_trusted "$new" "$@"
)
