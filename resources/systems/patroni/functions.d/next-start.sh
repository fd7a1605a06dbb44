# SPDX-License-Identifier: GPL-3.0-or-later
# Whether Patroni and PostgreSQL would start with what is on disk.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015 # settings are variables, and the library reads others

patroni_check_tools() {
  patroni_needs_database
  need_tools curl "$(program_beside "$program" patronictl || echo patronictl)" \
    "$bin/pg_ctl" "$bin/pg_controldata" "$bin/pg_isready"
  runnable=$(cd / && exec_as "$owner" find -L "$bin/pg_ctl" "$bin/pg_controldata" "$bin/pg_isready" -executable) || true
  for tool in pg_ctl pg_controldata pg_isready; do
    has_line_starting "$bin/$tool" "$runnable" || die "PostgreSQL's user cannot run $bin/$tool."
  done
}

# After patroni_read. Changes $config_file, $configuration and $data to those of the next start, if the unit tells them.
patroni_read_next() {
  service_user=''
  if ! unit_read_start "${program##*/}"; then
    service_user=${owner-}
    return
  fi
  unit_read_user
  if read_line_starting / "$next_arguments"; then file=$q_line; else file=$config_file; fi
  [ -e "$file" ] || [ "$file" = "$config_file" ] || die "$unit would start with $file, which does not exist."
  config_file=$file
  [ -e "$config_file" ] || return 0
  configuration=$(
    patroni_configuration $$ "$config_file"
    patroni_variables_as_keys "$next_environment"
  )
  patroni_lookup_file postgresql.data_dir && data=$option
  process_read_environment "$pid"
  has_line_starting PATRONI_ "$q_environment" || return 0
  # The unit usually marks its environment file as optional.
  for key in $(patroni_variables_as_keys "$q_environment" | sed -En '
    s/^(etcd3?|consul|zookeeper)\.(host|url).*/\1/p
    s/^(name|namespace|scope|(restapi|postgresql|replication|superuser|etcd3?)\.[a-z_]*)=..*/\1/p'); do
    printf '%s\n' "$configuration" | sed 's/^postgresql\.authentication\.//; s/^restapi\.authentication/restapi/' |
      grep -q "^${key}[.=]" ||
      die "Patroni runs with $key from its environment, but neither the unit nor $config_file sets that any more."
  done
}

patroni_note_store_tls() { case $1 in etcd.*=*https* | etcd3.*=*https* | consul.*=*https*) store_tls=yes ;; esac }

# The validator opens none of these. libpq needs its CA only to verify the server, and also accepts DER keys.
patroni_check_files() {
  patroni_lookup_file restapi.certfile && served=$option
  patroni_lookup_file restapi.keyfile && need_key_pair "$served" "$option"
  patroni_lookup_file restapi.cafile && need_certificate "$option"
  store_tls=''
  each_line "$configuration" patroni_note_store_tls
  if [ -n "$store_tls" ]; then
    need_key_pair "$(patroni_file etcd.cert etcd3.cert consul.cert)" "$(patroni_file etcd.key etcd3.key consul.key)"
    need_certificate "$(patroni_file etcd.cacert etcd3.cacert consul.cacert)"
  fi
  for role in replication superuser; do
    login=postgresql.authentication.$role
    patroni_lookup "$role.sslmode" "$login.sslmode" || true
    case $option in
      disable) continue ;;
      verify-*) need_certificate "$(patroni_option "$role.sslrootcert" "$login.sslrootcert" | grep ^/)" ;;
    esac
    patroni_lookup "$role.sslkey" "$login.sslkey" || continue
    case $option in
      /*.der | /*.pk8) need_readable "$option" ;;
      /*) need_key_pair "$(postgres_file "$role.sslcert" "$login.sslcert")" "$option" ;;
      *) continue ;;
    esac
    [ ! -e "$option" ] || postgres_need_private "$option"
  done
  patroni_lookup_file postgresql.pgpass && file=$option
  if [ -z "$file" ]; then
    read_once q_output read_output getent passwd "${owner:-0}" || true
    file=${q_output%:*}
    file=${file##*:}/pgpass
  fi
  [ ! -e "$file" ] || has_access as_service -w "$file" || die "Patroni cannot write to $file."
}

# COMMAND…, which runs a program as Patroni's user. Prints "loaded" once the modules are, which Patroni loads only when
# it starts in earnest. Then it prints the version, "validating" and the validator's findings, and ends with its status.
# Each start of Python loads most of the modules again, so one does all of this where that changes nothing: the user
# does not depend on who owns the program, and its first line gives Python no options.
patroni_try_program() {
  python=$(program_interpreter "$program") together=''
  case $python in
    /*python*) if read -r first_line <"$program" && [ "$1:$first_line" = "run_as:#!$python" ]; then together=yes; fi ;;
    *) python='' ;;
  esac
  if [ -n "$python" ]; then patroni_load_modules "$@"; else echo loaded; fi || return
  [ -z "$together" ] || return 0
  "$@" "$program" --version && echo validating && "$@" "$program" --validate-config "$config_file"
}

patroni_load_modules() {
  store=$(patroni_store_name)
  "$@" "$python" -Buc "import os, runpy, sys
program, configuration, together = sys.argv[1:]
sys.path[0] = os.path.dirname(os.path.realpath(program))
import patroni.api, patroni.dcs${store:+.$store}, patroni.ha, patroni.log, patroni.postgresql, patroni.watchdog.linux
def run(*arguments):
    sys.argv = [program, *arguments]
    runpy.run_path(program, run_name='__main__')
print('loaded')
if not together:
    sys.exit()
try:
    run('--version')
except SystemExit as end:
    if end.code:
        raise
    print('validating')
    run('--validate-config', configuration)" "$program" "$config_file" "$together"
}

# NAME=VALUE
patroni_export_variable() { case $1 in PATRONI_*) export "${1?}" ;; esac }

# Patroni's validator is stricter than its start: it objects to the ports that Patroni itself has open, for example. So
# its findings count only if the configuration has changed since the start. Older versions also overlook what the
# variables define.
patroni_validate() (
  [ "$pid" = $$ ] || patroni_export
  each_line "${next_environment-}" patroni_export_variable
  service_lookup User || true
  user=$q_property
  cd "/proc/$pid/cwd" || exit
  if [ -n "$user" ]; then set -- run_as "$user"; else set -- run_trusted; fi
  newline='
'
  code=0
  said=$newline$(patroni_try_program "$@" 2>&1) || code=$?
  has_line_starting "loaded$newline" "$said$newline" ||
    die "Patroni cannot load its modules:" \
      "$(printf '%s\n' "${said#?}" | grep -v '^    ' | tail -n 2 | paste -sd ' ')"
  # The validator says nothing about a valid configuration, so the version shows that the program works.
  case $said in
    *"${newline}loaded$newline"?*"${newline}validating"*) said=${said#*"${newline}validating"} ;;
    *) fail_unknown "$program did not report its version. ${said##*"$newline"}" ;;
  esac
  [ "$code" != 0 ] || exit 0
  [ -n "$said" ] || fail_unknown "$program failed without a message."
  case $said in
    *Traceback* | *FATAL*)
      die "Patroni cannot start with $config_file:" \
        "$(printf '%s\n' "$said" | tail -n 4 | grep -v '^    \|^  File' | paste -sd ' ')"
      ;;
  esac
  if [ "$pid" != $$ ] && ! is_trying_edits; then
    service_lookup ExecMainStartTimestamp || true
    started=${q_property#* }
    [ -n "$(find -L "$config_file" -newermt "${started% *}.999")" ] || exit 0
  fi
  ! printf '%s\n' "$said" |
    grep -vE 'already in use|is not reachable|must not contain|^bootstrap\.|authentication\.rewind|Warning|^ |^$' |
    while read -r key finding; do
      case $finding in
        'is not defined'*)
          ! process_environment "$pid" | grep -qi "^PATRONI_${key#postgresql.authentication.}[_=]" || continue
          ;;
      esac
      printf '%s\n' "$key $finding"
    done |
    sed -E 's/^([^ ]*(password|authentication|token)[^ ]*) .* (is not|didn)/\1 \3/' | grep .
)

# PostgreSQL loads libraries, keys and pg_hba.conf only when it starts, or keeps the old ones if a reload fails.
postgres_validate() (
  service_user=$owner
  case $(stat -Lc %a "$data") in *7[05]0) ;; *) die "PostgreSQL refuses $data unless its mode is 0700 or 0750." ;; esac
  for name in pg_notify pg_replslot pg_tblspc pg_twophase pg_wal; do
    [ -d "$data/$name" ] || die "PostgreSQL does not start without the folder $data/$name. Restore it."
  done
  postgres_read_setting shared_preload_libraries || {
    need_program "$bin/postgres" # A program that crashes does not name the cause.
    exit 1
  }
  libraries=$q_output
  postgres_read_setting ssl && [ -n "$q_output" ] || fail_unknown "PostgreSQL did not report its setting ssl."
  if [ "$q_output" = on ]; then
    cd "$data" || exit
    certificate=$(postgres_setting ssl_cert_file) secret=$(postgres_setting ssl_key_file)
    need_key_pair "$certificate" "$secret"
    need_certificate "$(postgres_setting ssl_ca_file)"
    revoked=$(postgres_setting ssl_crl_file)
    need_readable "$revoked"
    [ -z "$revoked" ] || ! have openssl || openssl crl -noout -in "$revoked" 2>/dev/null ||
      die "openssl cannot read the revocation list $revoked."
    postgres_need_private "$secret"
    certificates_valid "$certificate" || exit
  fi
  path=$(postgres_exec_query "select replace(current_setting('dynamic_library_path'), '\$libdir', setting)
    from pg_config where name = 'PKGLIBDIR'") || path=''
  [ -n "$path" ] || postgres_unanswered "PostgreSQL cannot be asked about its libraries and pg_hba.conf."
  read -r postmaster <"$data/postmaster.pid" || postmaster=''
  library_path=$(process_library_path "$postmaster")
  patroni_lookup postgresql.parameters.shared_preload_libraries || true
  for name in ${libraries:+$(words_of "$libraries")} ${option:+$(words_of "$option")}; do
    name=${name#?libdir/}
    postgres_need_library "$name" || die "The library $name in shared_preload_libraries is not installed."
  done
  postgres_need_library libpqwalreceiver || die "The library libpqwalreceiver, which a replica needs, is not installed."
  errors=$(postgres_exec_query "select 'Line ' || line_number || ' of pg_hba.conf: ' || error from pg_hba_file_rules
    where error is not null and type is null") || exit
  [ -z "$errors" ] || die "$errors"
  patroni_check_parameter_paths || exit
  postgres_try_access_rules
)

# These reach postgresql.conf only when Patroni reloads or starts. It creates a missing folder for the socket if it can.
patroni_check_parameter_paths() (
  set -f
  section=postgresql.parameters
  patroni_lookup "$section.unix_socket_directories" || true
  for place in ${option:+$(words_of "$option")}; do
    case $place in /*) ;; *) continue ;; esac
    has_access as_service -w "$(existing_path "$place")" ||
      die "PostgreSQL cannot create its socket in $place, which $config_file names."
  done
  ! patroni_lookup "$section.hba_file" || need_readable "$(postgres_file "$section.hba_file")"
  patroni_lookup "$section.ssl" || option=$(postgres_setting ssl)
  case $option in [oO][nN] | [tTyY1]*) ;; *) exit 0 ;; esac
  need_certificate "$(postgres_file "$section.ssl_cert_file")" "$(postgres_file "$section.ssl_ca_file")"
  need_key "$(postgres_file "$section.ssl_key_file")"
)

# Patroni writes pg_hba.conf from its own file at the next start. Only a starting server reads such rules, so new ones
# are given to one without data or a port, which then ends for want of a write-ahead log.
postgres_try_access_rules() (
  trial_seconds=20
  ! patroni_lookup postgresql.parameters.hba_file && has_line_starting postgresql.pg_hba. "$configuration" || exit 0
  rules=$(printf '%s\n' "$configuration" | file=$folder/pg_hba.conf awk '
    BEGIN { while ((getline line <ENVIRON["file"]) > 0) present[line] }
    sub(/^postgresql\.pg_hba\.[0-9]*=/, "") && NF && !/^include|(^|[ ,])@/ && !($0 in present)')
  [ -n "$rules" ] || exit 0
  trial=$(mktemp -d /dev/shm/quorate-hba.XXXXXX) || fail_unknown "No temporary folder can be created."
  trap 'rm -rf "$trial"' EXIT
  mkdir "$trial/global" "$trial/pg_notify" "$trial/pg_tblspc"
  for file in PG_VERSION global/pg_control; do run_as "$owner" cat "$data/$file" >"$trial/$file"; done
  printf '%s\n' "$rules" 'local all all reject' >"$trial/pg_hba.conf"
  printf '%s\n' "listen_addresses=''" "unix_socket_directories='$trial'" shared_buffers=1MB huge_pages=off \
    lc_messages=C >"$trial/postgresql.conf"
  chown -R "$owner" "$trial"
  cd / || exit
  said=$(run_as "$owner" timeout "$trial_seconds" "$bin/postgres" -D "$trial" 2>&1) || true
  case $said in
    *'FATAL:  could not load'*pg_hba.conf*)
      die "PostgreSQL rejects postgresql.pg_hba in $config_file:" \
        "$(printf '%s\n' "$said" | grep -B 2 CONTEXT: | grep -v 'SSL is disabled' | sed -n 's/.*LOG:  //p' |
          tail -n 1)."
      ;;
    *'required WAL directory'*) ;;
    *) not_verified "The new rules under postgresql.pg_hba in $config_file could not be tried." ;;
  esac
)

# LIST [SEPARATORS]. It belongs in a substitution.
words_of() {
  IFS=${2:-,\"}
  set -f
  # shellcheck disable=SC2086 # this splits it
  printf '%s\n' $1
}

# NAME. Fails if it is not on $path, and ends the script if it cannot be loaded.
postgres_need_library() {
  for place in '' $(words_of "$path" :); do
    [ -f "$place/${1%.so}.so" ] || continue
    need_library "$place/${1%.so}.so"
    return
  done
  return 1
}

# KEY-FILE. The server and libpq have the same rule.
postgres_need_private() {
  case $(stat -Lc %u:%a "$1") in
    *:?00 | 0:?40) ;;
    *) die "PostgreSQL refuses the key $1, because others have access to it." ;;
  esac
}
