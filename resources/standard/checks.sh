# SPDX-License-Identifier: GPL-3.0-or-later
# For preflight checks. Each of these ends the script unless its condition holds.
# shellcheck shell=sh disable=SC2015

# core/system/HostChecks.h has the same exit statuses.
not_verified() {
  printf '%s\n' "$*" >&2
  exit 213
}
not_applicable() { exit 214; }

# NAME… A program whose file exists may still lack a library or a module, so those that are known to be
# harmless are run.
need_tools() {
  q_lacking=$(for name; do
    case $name in */*) [ -x "$name" ] ;; *) have "$name" ;; esac || printf '%s, ' "$name"
  done)
  [ -z "$q_lacking" ] || die "Not installed: ${q_lacking%, }."
  for q_name; do
    case ${q_name##*/} in
      curl | tar | gzip | rsync | rpm | dpkg | apt-get | mariadb* | mariabackup | psql | pg_*) q_option=--version ;;
      ip | ss | socat) q_option=-V ;;
      nginx) q_option=-v ;;
      openssl) q_option=version ;;
      patronictl | supervisorctl) q_option=--help ;;
      *) continue ;;
    esac
    q_said=$(run_trusted "$q_name" "$q_option" 2>&1 </dev/null) && [ -n "$q_said" ] ||
      die "$q_name is installed, but does not run: $(printf '%s\n' "${q_said:-It prints nothing.}" | tail -n 1)"
  done
}

# COMMAND… Fails if this check would block, and not if it cannot be verified or does not apply.
need_check() {
  q_status=0
  q_said=$("$@" 2>&1) || q_status=$?
  case $q_status in
    0 | 213 | 214) ;;
    216) fail_unknown "$q_said" ;;
    *) die "$q_said" ;;
  esac
}

# PATH. Prints it, or the nearest folder above it that exists.
existing_path() { if [ -e "$1" ]; then printf '%s\n' "$1"; else existing_path "$(dirname -- "$1")"; fi; }

# PATH COLUMN. findmnt also lists mounts that another one hides, so this asks the kernel which one is in use.
mount_field() (
  at=$(existing_path "$1")
  used=$(sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/0 2>/dev/null <"$at") || true
  { observe findmnt -rnvo "ID,$2" | grep "^$used " || findmnt -rnvo "ID,$2" -T "$at"; } | sed -n '$s/^[0-9]* //p'
)

# FOLDER BYTES
need_space() {
  set -- "$1" "$2" "$(df -Pk "$(existing_path "$1")" | awk 'NR == 2 { print $4 }')"
  [ -n "$3" ] || fail_unknown "The free space of $1 cannot be read."
  [ $(($3 * 1024)) -ge "$2" ] || die "$1 needs $(($2 / 1000000)) MB of free space, but has $(($3 * 1024 / 1000000)) MB."
}

# FOLDER
need_exec() {
  case ,$(mount_field "$1" OPTIONS), in
    *,noexec,*) die "$1 is on a file system that is mounted with noexec, so programs cannot run there." ;;
  esac
}

# FILE… The first certificate in each has not expired. Empty names are skipped.
certificates_valid() {
  for q_file; do
    [ -n "$q_file" ] || continue
    [ -f "$q_file" ] || die "The certificate $q_file does not exist."
    have openssl || not_verified "openssl is not installed, so $q_file was not read."
    q_end=$(openssl x509 -noout -enddate -in "$q_file" 2>/dev/null) ||
      die "$q_file is not readable or contains no PEM certificate."
    openssl x509 -noout -checkend 0 -in "$q_file" | grep -q 'will not expire' ||
      die "The certificate $q_file expired on ${q_end#*=}."
  done
}
