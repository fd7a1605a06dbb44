# SPDX-License-Identifier: GPL-3.0-or-later
# Whether a service could use a file at its next start. The functions need_NAME skip empty names, and end the script
# unless their condition holds.
# shellcheck shell=sh disable=SC2015,SC2154 # readings are variables

# COMMAND… Runs it as the user $service_user, or else with the words in $unit_start, or else directly.
as_service() {
  if [ -n "${service_user-}" ]; then
    run_as "$service_user" "$@"
  elif [ -n "${unit_start-}" ]; then
    as_unit "$@"
  else
    "$@"
  fi
}

# as_service|as_unit -r|-w|-x PATH. The shell's own test asks the kernel. That of uutils overlooks further groups.
has_access() {
  case $1${service_user-}${unit_start-} in
    as_service) test "$2" "$3" ;;
    *) "$1" sh -c 'test "$@"' sh "$2" "$3" ;;
  esac
}

# FILE…
need_readable() {
  for q_path; do
    [ -n "$q_path" ] || continue
    [ -e "$q_path" ] || die "The service cannot read $q_path, because it does not exist."
    has_access as_service -r "$q_path" || die "The service cannot read $q_path. Check its owner and permissions."
  done
}

# FILE… Each has at least one certificate, and no damaged one. They may have expired.
need_certificate() {
  need_readable "$@"
  for q_path; do
    [ -z "$q_path" ] || read_once '' need_intact_certificate "$q_path"
  done
}

need_intact_certificate() {
  grep -q 'BEGIN .*CERTIFICATE' "$1" || die "$1 contains no certificate."
  ! have openssl || [ -n "$(openssl crl2pkcs7 -nocrl -certfile "$1" 2>/dev/null)" ] ||
    die "openssl cannot read a certificate in $1."
}

# FILE… Sets $q_public to the last one's public key. That is empty without openssl, or if the key has a passphrase.
need_key() {
  need_readable "$@"
  q_public=''
  for q_path; do
    [ -z "$q_path" ] || read_once q_public need_intact_key "$q_path"
  done
}

need_intact_key() {
  q_public=''
  grep -q 'END .*PRIVATE KEY' "$1" || die "$1 contains no private key."
  have openssl || return 0
  q_public=$(openssl pkey -passin pass: -pubout -in "$1" 2>/dev/null) && [ -n "$q_public" ] ||
    grep -q ENCRYPTED "$1" || die "openssl cannot read the key in $1."
}

# CERTIFICATE [KEY]. By default, the key is in the same file.
need_key_pair() {
  [ -n "$1" ] || return 0
  need_certificate "$1"
  need_key "${2:-$1}"
  [ -n "$q_public" ] || return 0
  read_once q_output read_output openssl x509 -noout -pubkey -in "$1" || true
  [ "$q_public" = "$q_output" ] || die "The key ${2:-$1} does not match the certificate $1."
}

# FILE. Prints why the loader rejects it or a library that it needs. The loader runs none of their code.
# It belongs in a substitution.
loader_complaint() {
  code=0
  said=$(as_service env ${library_path:+"LD_LIBRARY_PATH=$library_path"} ldd "$1" 2>&1) || code=$?
  case $code:$said in
    ?: | 12[67]:env*) fail_unknown "ldd did not list the libraries of $1. $said" ;;
    *'not found'*) printf '%s\n' "$said" | sed -n '/weak version/d; s/^[[:space:]]*//; s/ => / was /; /not found/p' ;;
    0:*) ;;
    *'not a dynamic executable'*) echo static ;;
    *'error while loading'*) printf '%s\n' "${said##*libraries: }" ;;
    *) echo "it or one of its libraries is damaged" ;;
  esac
}

# PID. Prints a $library_path for its plugins, which may rely on the search path of the program that loads them.
process_library_path() {
  [ -e "/proc/$1/maps" ] || return 0
  process_read_environment "$1"
  read_value LD_LIBRARY_PATH "$q_environment"
  given=$q_value awk '
    function add(folder) {
      if (folder != "" && folder !~ /^(\/usr)?\/lib(64|\/[^\/]*-linux-[^\/]*)?$/ && !seen[folder]++)
        path = path ":" folder
    }
    BEGIN { add(ENVIRON["given"]) }
    sub(/^[^\/]*/, "") && sub(/\/[^\/]*\.so\.[^\/]*$/, "") { add($0) }
    END { print substr(path, 2) }' "/proc/$1/maps" || true
}

# FILE… For libraries that a configuration names. $library_path has further folders with those that they need.
need_library() {
  need_readable "$@"
  for q_path; do
    case $q_path in '' | /nix/*) continue ;; esac
    q_said=$(loader_complaint "$q_path") || exit
    [ "$q_said" != static ] || die "The library $q_path is damaged."
    [ -z "$q_said" ] || die "The library $q_path cannot be loaded: $q_said."
  done
}

# SHELL FILE. A script may hand itself over to another language in its first lines, or carry an archive.
need_shell_syntax() {
  need_readable "$2"
  [ -s "$2" ] || die "The script $2 is empty."
  case ${1##*/} in
    bash) q_said=$("$1" -O extglob -n "$2" 2>&1) && return ;;
    sh | dash) q_said=$("$1" -n "$2" 2>&1) && return ;;
    *) return 0 ;;
  esac
  head -n 3 "$2" | grep -q 'exec.*[$]0' || [ "$(tr -cd '\0' <"$2" | wc -c)" != 0 ] ||
    die "The script $2 is damaged: $(printf '%s\n' "$q_said" | head -n 1)"
}

# PATH… Does not run them.
need_program() {
  for q_program; do
    [ -n "$q_program" ] || continue
    [ -e "$q_program" ] || die "The program $q_program does not exist."
    has_access as_service -x "$q_program" || die "The service cannot run $q_program. Check its owner and permissions."
    { q_magic=$(head -c 4 "$q_program") || true; } 2>/dev/null # bash warns of null bytes
    case $q_magic in
      '#!'*)
        program_read_interpreter "$q_program"
        q_shell=$q_interpreter
        case $q_shell in /*) [ -x "$q_shell" ] || die "$q_program needs $q_shell, which cannot be run." ;; esac
        need_shell_syntax "$q_shell" "$q_program"
        ;;
      ?ELF) need_intact_binary "$q_program" ;;
      PK* | MZ*) ;; # The kernel may have been taught to run these.
      *) die "$q_program is neither a program nor a script that names its interpreter." ;;
    esac
  done
}

# PATH. ldd calls a truncated program static, but such a one still names its loader. Nix and musl have other loaders.
need_intact_binary() {
  q_header_bytes=4096
  q_said=$(loader_complaint "$1") || exit
  [ -n "$q_said" ] && has_access as_service -r "$1" || return 0
  case $q_said:$(head -c "$q_header_bytes" "$1" | tr -cd '[:graph:]') in
    */nix/store/* | */ld-musl*) ;;
    static:*/ld-linux*) die "The program $1 is damaged." ;;
    static:*) ;;
    *) die "The program $1 cannot be loaded: $q_said." ;;
  esac
}
