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
  q_lacking=''
  for q_name; do
    case $q_name in */*) [ -x "$q_name" ] ;; *) have "$q_name" ;; esac || q_lacking="$q_lacking$q_name, "
  done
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
    read_once '' need_tool_to_run "$q_name" "$q_option"
  done
}

need_tool_to_run() {
  q_said=$(exec_trusted "$@" 2>&1 </dev/null) && [ -n "$q_said" ] ||
    die "$1 is installed, but does not run: $(printf '%s\n' "${q_said:-It prints nothing.}" | tail -n 1)"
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
mount_field() { mount_read_field "$@" && print_line "$q_value"; }

mount_read_field() {
  [ -e "$1" ] || set -- "$(existing_path "$1")" "$2"
  q_mount=''
  { while read -r q_key q_value; do [ "$q_key" != mnt_id: ] || q_mount=$q_value; done </proc/self/fdinfo/5; } \
    2>/dev/null 5<"$1" || true
  read_once q_observed read_observed findmnt -rnvo "ID,$2" || q_observed=''
  # shellcheck disable=SC2034 # for note_value
  q_value='' q_prefix="$q_mount "
  each_line "$q_observed" note_value
  [ -n "$q_value" ] || q_value=$(findmnt -rnvo "ID,$2" -T "$1" | sed -n '$s/^[0-9]* //p')
}

# FOLDER BYTES
need_space() {
  q_place=$1
  [ -e "$1" ] || q_place=$(existing_path "$1")
  set -- "$1" "$2" "$(df -Pk "$q_place" | awk 'NR == 2 { print $4 }')"
  [ -n "$3" ] || fail_unknown "The free space of $1 cannot be read."
  [ $(($3 * 1024)) -ge "$2" ] || die "$1 needs $(($2 / 1000000)) MB of free space, but has $(($3 * 1024 / 1000000)) MB."
}

# FOLDER
need_exec() {
  mount_read_field "$1" OPTIONS
  case ,$q_value, in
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
    case $(openssl x509 -noout -checkend 0 -in "$q_file") in
      *'will not expire'*) ;;
      *) die "The certificate $q_file expired on ${q_end#*=}." ;;
    esac
  done
}

# SECONDS since the service loaded the paths that it reads. A reload would apply what was edited in that time.
need_loaded() (
  [ "$1" -ge 0 ] 2>/dev/null || fail_unknown "It is not known when the configuration was loaded."
  rounding_seconds=2
  loaded=$(($(observe date +%s) - $1 + rounding_seconds))
  files=$(while read -r path; do
    # A file that was moved or linked there keeps its modification time.
    [ ! -e "$path" ] || for links in -L -P; do
      observe_list find "$links" "$path" -maxdepth 1 ! -type d -newerct "@$loaded"
    done
  done | sort -u | paste -sd ' ')
  [ -z "$files" ] || die "A reload would also apply the edits of these files: $files"
)
