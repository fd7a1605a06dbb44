# SPDX-License-Identifier: GPL-3.0-or-later
# What a rollback does with the configuration files that have changed since secured.sh copied them. The operator's edits
# stay if the former version accepts them. The others are reverted, with consent.
# shellcheck shell=sh disable=SC2154 # settings are variables

# FOLDER. Prints the configuration files that were changed, removed or added since this copy was made.
configuration_changes() {
  [ -f "$1/places" ] || return 0
  {
    find "$1/configuration" -type f -printf '/%P\n'
    observe cat "$1/places" | configuration_files | grep '\.d/.*\.\(conf\|cnf\|cfg\)$' || true
    sed '/\*/!d' "$1/places" | configuration_files
  } | sort -u |
    while read -r file; do cmp -s "$1/configuration$file" "$file" 2>/dev/null || printf '%s\n' "$file"; done
}

# FOLDER. Prints those that a rollback must decide on. After its first attempt, every change is the operator's repair.
configuration_undecided() { [ -e "$1/reverted" ] || configuration_changes "$1"; }

# FILE. Succeeds if the installed package has brought it with this content.
file_is_as_packaged() {
  [ -f "$1" ] || return
  case $installed_by in
    deb) dpkg-query --show --showformat '${Conffiles}\n' | grep -qxF " $1 $(md5sum <"$1" | cut -c 1-32)" ;;
    rpm)
      rpm -qf --qf '[%{FILEDIGESTS} %{FILENAMES}\n]' -- "$1" |
        grep -qxF -e "$(sha256sum <"$1" | cut -c 1-64) $1" -e "$(md5sum <"$1" | cut -c 1-32) $1"
      ;;
    *) false ;;
  esac
}

# FOLDER. Prints the undecided files that no package has brought.
configuration_edits() {
  configuration_undecided "$1" | while read -r file; do file_is_as_packaged "$file" || printf '%s\n' "$file"; done
}

# FILES OTHERS. Prints the lines of the first that the second lacks.
lines_without() { printf '%s\n' "$1" | grep -vxF -e '' -e "$2" || true; }

# FILES. Prints one line that changes with their names and contents.
edits_checksum() { printf '%s\n' "$1" | xargs -d '\n' sha256sum -- 2>&1 | sha256sum; }

# FOLDER EDITS. Prints those that have passed the trial. Fails if there was none since the last edit.
edits_accepted() {
  [ -s "$1/accepted" ] && [ "$(head -n 1 "$1/accepted")" = "$(edits_checksum "$2")" ] && sed 1d "$1/accepted"
}

# FILES. Succeeds if the former version passes every trial of the definition with these edits, and without the others.
# $q_trials is missing if the definition has none.
edits_pass() { with_edits_kept "$1" env q_trying_edits=yes sh -c "${q_trials:-false}" </dev/null >/dev/null 2>&1; }

# Succeeds in such a trial, in which it proves nothing that the service runs with a file.
is_trying_edits() { [ -n "${q_trying_edits-}" ]; }

# FOLDER EDITS. Prints those that the former version accepts: all together, or else one after the other.
# The result is recorded, so that the action keeps exactly what the checks have tried.
edits_try() (
  singly_max=4 # each trial takes some seconds of the check's limit
  [ -n "$2" ] && ! edits_accepted "$1" "$2" || exit 0
  checksum=$(edits_checksum "$2") passed=$2 count=$(printf '%s\n' "$2" | wc -l)
  if ! edits_pass "$2"; then
    [ "$count" -gt 1 ] && [ "$count" -le "$singly_max" ] || exit 0
    passed=$(printf '%s\n' "$2" | {
      set --
      while read -r file; do ! edits_pass "$(printf '%s\n' "$@" "$file")" || set -- "$@" "$file"; done
      printf '%s\n' "$@"
    })
  fi
  record=$(mktemp "$1/accepted.XXXXXX") && printf '%s\n' "$checksum" "$passed" >"$record" &&
    mv "$record" "$1/accepted" && printf '%s\n' "$passed"
)

# The preflight check of a rollback, for the operator's own changes.
secured_check_edits() (
  kept=$(secured_folder "$target_version")
  edits=$(configuration_edits "$kept")
  files=$(lines_without "$edits" "$(edits_try "$kept" "$edits")" | paste -sd ' ')
  [ -z "$files" ] || die "The rollback reverts these files: $files"
)

# COMMAND… Runs a program that sees the configuration as a rollback to $target_version would leave it.
with_secured_configuration() (
  kept=$(secured_folder "$target_version")
  with_edits_kept "$(edits_try "$kept" "$(configuration_edits "$kept")")" "$@"
)

# FILES COMMAND… Runs a program that sees these files as they are, and the secured copies of the others.
with_edits_kept() (
  kept=$(secured_folder "$target_version")
  empty=$kept/empty
  pairs=$(lines_without "$(configuration_undecided "$kept")" "$1" | while read -r file; do
    [ -e "$file" ] || not_verified "$file will be restored, and cannot be tried before that."
    if [ -f "$kept/configuration$file" ]; then
      printf '%s\n' "$kept/configuration$file|$file"
    else
      : >"$empty" && printf '%s\n' "$empty|$file"
    fi
  done) || exit
  shift
  status=0
  with_files_replaced "$pairs" "$@" || status=$?
  [ "$status" != 1 ] || [ -z "$pairs" ] || echo "The rollback would restore the configuration from $kept/configuration."
  exit "$status"
)

# FOLDER. Prints the changed files that the action leaves as they are. Fails if it lacks the consent for the others.
configuration_to_keep() (
  [ ! -e "$1/reverted" ] || {
    configuration_changes "$1"
    exit
  }
  edits=$(configuration_edits "$1")
  passed=$(edits_accepted "$1" "$edits") || true
  files=$(lines_without "$edits" "$passed" | paste -sd ' ')
  [ -z "$files" ] || was_accepted reverted-files ||
    die "Reverting these edited files was not accepted: $files. Cancel this run, and roll back again."
  printf '%s\n' "$passed"
)

# FOLDER. Makes the files whose names it reads part of the copy, so that no restore undoes them.
configuration_adopt() (
  former=$1/configuration.before-upgrade
  while read -r file; do
    [ -n "$file" ] || continue
    [ -e "$former" ] || { cp -aT "$1/configuration" "$former.new" && mv -T "$former.new" "$former"; } || exit
    if [ -f "$file" ]; then
      (cd / && cp -a --parents --remove-destination -t "$1/configuration" "${file#/}") || exit
    else
      rm -f "$1/configuration$file"
    fi
    echo "$file was edited since the upgrade began, and stays as it is. The former files are in $former."
  done
)

# FOLDER. Brings the secured configuration back. Whatever that replaces or removes is kept beside the folder.
configuration_restore() (
  aside=$1.replaced-$(date -u +%Y%m%dT%H%M%SZ)
  configuration_changes "$1" | while read -r file; do
    copy=$1/configuration$file name=./${file##*/}
    # A user who owns a folder on the way must not redirect root with a link.
    { mkdir -p "${file%/*}" && cd -P "${file%/*}" && [ "$PWD" = "${file%/*}" ]; } ||
      die "$file cannot be restored, because its folder has moved."
    if [ -e "$name" ]; then
      (umask 077 && mkdir -p "$aside$PWD") && cp -a "$name" "$aside$file" && sync "$aside$file" || exit
      echo "$file has changed since the upgrade began. The changed file is now $aside$file."
    fi
    if [ -f "$copy" ]; then
      cp -aT --remove-destination "$copy" "$name.quorate-new" && sync "$name.quorate-new" &&
        mv -fT "$name.quorate-new" "$name"
    else
      rm "$name"
    fi || exit
  done
)
