# SPDX-License-Identifier: GPL-3.0-or-later
# Installs what Quorate has staged for the $replacement. Each folder pair-N has the paths `file` and `key`, the label
# `use`, the listeners `served`, chain.pem and key.pem. Each ca-N has `file`, both.pem and final.pem. Old files are kept
# as old-file and old-key.
# shellcheck shell=sh disable=SC2154,SC2030,SC2031,SC2015 # parameters are variables

certificates_enter() {
  replacement=${replacement-}
  case $replacement in '' | *[!0-9A-Za-z_]*) die "\"$replacement\" is not the ID of a replacement." ;; esac
  cd "$QUORATE_DIR/certificates/$replacement" 2>/dev/null ||
    die "No certificates are staged on this host. Cancel the run and import them again."
  umask 077
}

# PATH. Prints the file at the end of its links. realpath would leave a container's /proc/PID/root.
pem_target() (
  path=$1 links_max=40
  while link=$(readlink "$path") && [ $((links_max -= 1)) -gt 0 ]; do
    case $link in
      */.quorate-swap/*) break ;;
      /*) path=${path%"${path#/proc/*/root}"}$link ;;
      *) path=${path%/*}/$link ;;
    esac
  done
  printf '%s\n' "$path"
)

# pair|ca COMMAND… Runs it in each such folder, with $file and $key, until it fails.
# A file without a separate key is its own $key.
certificates_each() (
  prefix=$1
  shift
  for entry in "$PWD/$prefix"-*; do
    [ -d "$entry" ] || continue
    cd "$entry" && file=$(pem_target "$(cat file)") && key=$file || exit
    # shellcheck disable=SC3013 # dash, bash and BusyBox have it
    [ ! -e key ] || [ "$(cat key)" -ef "$file" ] || key=$(pem_target "$(cat key)")
    "$@" || exit
  done
)

# PATH NAME. Writes standard input to .quorate-swap/NAME beside it, with its owner, mode, ACL and label.
pem_stage() (
  [ -d "${1%/*}/.quorate-swap" ] || mkdir -m 755 "${1%/*}/.quorate-swap" || exit
  cd "${1%/*}/.quorate-swap" && [ "$(stat -c %u .)" = "$(id -u)" ] &&
    cat >"$2" && cp --attributes-only --preserve=all "$1" "$2" || exit
  # The cp of uutils silently skips a source under /proc/PID/root.
  chown --reference="$1" "$2" && chmod --reference="$1" "$2" && touch "$2" && sync "$2" .
)

# TARGET PATH. Replaces it with a link in one step.
pem_link() {
  ln -s "${1#/proc/*/root}" "${2%/*}/.quorate-swap/link" && mv -T "${2%/*}/.quorate-swap/link" "$2" && sync "${2%/*}"
}

# LINK LINK. Renames one link to a folder over another. The mv of uutils refuses that, and its ln -f is not atomic.
pem_switch() (
  reason=$(mv -T "$1" "$2" 2>&1) || perl -e 'rename $ARGV[0], $ARGV[1] or exit 1' -- "$1" "$2" 2>/dev/null ||
    die "$reason"
)

# Turns $file and $key into plain files again, at the end of a swap or after an interrupted one.
pem_settle() (
  side=$(readlink "${file%/*}/.quorate-swap/current") || true
  [ ! -L "$file" ] || mv -T "${file%/*}/.quorate-swap/file.$side" "$file" || exit
  [ ! -L "$key" ] || mv -T "${key%/*}/.quorate-swap/key.$side" "$key" || exit
  sync "${file%/*}" "${key%/*}" && rm -rf "${file%/*}/.quorate-swap" "${key%/*}/.quorate-swap"
)

# CERTIFICATE [KEY]. Puts their contents into $file and $key. Two files cannot be renamed at once, so both briefly
# become links through one further link, which is then switched. Wherever this is interrupted, the two match.
# shellcheck disable=SC2094 # pem_stage writes another file
pem_swap() (
  swap=${file%/*}/.quorate-swap
  pem_settle && pem_stage "$file" file.new <"$1" || exit
  if [ "$key" = "$file" ]; then
    mv -T "$swap/file.new" "$file" && pem_settle
    exit
  fi
  pem_stage "$key" key.new <"$2" && pem_stage "$file" file.old <"$file" && pem_stage "$key" key.old <"$key" || exit
  # Relative links also work from outside a container.
  if [ "${key%/*}" = "${file%/*}" ]; then
    keys=.. switch=./.quorate-swap
  else
    keys=${key%/*}/.quorate-swap switch=$swap
  fi
  for side in old new; do
    mkdir -m 755 "$swap/$side" && ln -s "../file.$side" "$swap/$side/file" &&
      ln -s "${keys#/proc/*/root}/key.$side" "$swap/$side/key" || exit
  done
  ln -s old "$swap/current" && ln -s new "$swap/next" &&
    sync "$swap/old" "$swap/new" "$swap" "${file%/*}" "${key%/*}" &&
    pem_link ./.quorate-swap/current/file "$file" && pem_link "$switch/current/key" "$key" &&
    pem_switch "$swap/next" "$swap/current" && sync "$swap" && pem_settle
)

pem_replaceable() {
  pem_settle || return
  grep -qs 'BEGIN CERTIFICATE' "$file" || die "$file is missing or contains no PEM certificate."
  [ ! -e key ] || grep -qs 'PRIVATE KEY-----' "$key" || die "$key is missing or contains no PEM key."
  ! grep -q 'BEGIN ENCRYPTED\|^Proc-Type:.*ENCRYPTED' "$key" ||
    die "$key is encrypted, and Quorate would install an unencrypted key. Replace it yourself."
  for path in "$file" "$key"; do
    [ -w "${path%/*}" ] && ! lsattr "$path" 2>/dev/null | grep -q '^[^ ]*[ia]' ||
      die "$path cannot be replaced: it is immutable, or its folder is read-only."
  done
}

pem_keep() {
  pem_replaceable || return
  [ ! -e old-file ] || return 0
  [ ! -e key ] || { cat "$key" >old-key && sync old-key; } || return
  cat "$file" >keeping && sync keeping && mv keeping old-file && sync .
}

# HAProxy reads DH parameters from the certificate's file, so they stay.
pem_install() {
  {
    awk 1 chain.pem && { [ "$key" != "$file" ] || awk 1 key.pem; } &&
      sed -n '/BEGIN DH PARAMETERS/,/END DH PARAMETERS/p' old-file
  } >new-file &&
    pem_retire_ocsp && pem_swap new-file key.pem
}

# HAProxy staples the OCSP response that lies beside a certificate.
# With another certificate, it ignores that or refuses to load.
pem_retire_ocsp() {
  [ -s "$(cat file).ocsp" ] && ! cmp -s old-file new-file || return 0
  cp -p "$(cat file).ocsp" old-ocsp && sync old-ocsp && rm "$(cat file).ocsp"
}

pem_report_ocsp() {
  [ -e old-ocsp ] || return 0
  task="OCSP stapling is off until you fetch a new $(cat file).ocsp and reload. Then delete $PWD/old-ocsp"
  cleanup_task "$PWD/old-ocsp" "$task"
  echo "$task."
}

pem_restore() {
  pem_settle && { { cmp -s old-file "$file" && cmp -s old-key "$key"; } || pem_swap old-file old-key; } || return
  [ ! -e old-ocsp ] || mv old-ocsp "$(cat file).ocsp"
}

pem_fingerprint() { openssl x509 -noout -fingerprint -sha256 2>/dev/null | cut -d = -f 2 | grep .; }

# HOST PORT STARTTLS|- NAME|- [SIGNATURE-ALGORITHMS]. Prints the fingerprint of what this host serves there.
# A virtual address that is on another host would answer with that host's certificate.
tls_fingerprint() (
  handshake_seconds=3 protocol=${3#-} name=${4#-}
  ! ip -o route get "$1" 2>/dev/null | grep -qv ^local || [ "${file#/proc/}" != "$file" ] || exit
  case $1 in *:*) host=[$1] ;; *) host=$1 ;; esac
  timeout "$handshake_seconds" openssl s_client -connect "$host:$2" ${protocol:+-starttls "$protocol"} \
    ${name:+-servername "$name"} ${5:+-sigalgs "$5"} </dev/null 2>/dev/null | pem_fingerprint
)

# shellcheck disable=SC2086 # four words
pem_note_listeners() {
  grep . served | while read -r listener; do
    ! tls_fingerprint $listener >/dev/null || printf '%s\n' "$listener"
  done >>answered
}

# Every listener serves the new certificate, unless it did not answer before either.
# One may have both an RSA and an ECDSA certificate.
# shellcheck disable=SC2086 # four words
pem_is_served() {
  wanted=$(pem_fingerprint <chain.pem) || die "The staged certificate for $file cannot be read."
  [ "$(pem_fingerprint <"$file")" = "$wanted" ] || die "Something else has overwritten $file."
  grep -q . served || {
    echo "$file has the new certificate. This host has no listener at which to verify it."
    return
  }
  grep . served | while read -r listener; do
    set -- $listener
    if ! found=$(tls_fingerprint "$@"); then
      ! grep -qsxFe "$listener" answered || die "$1 port $2 no longer completes a TLS handshake."
      echo "Not verified: this host does not answer at $1 port $2."
      continue
    fi
    [ "$found" = "$wanted" ] || [ "$(tls_fingerprint "$@" RSA-PSS+SHA256:RSA+SHA256)" = "$wanted" ] ||
      [ "$(tls_fingerprint "$@" ECDSA+SHA256:ECDSA+SHA384:ECDSA+SHA512)" = "$wanted" ] ||
      die "$1 port $2 does not serve the new certificate from $file."
    echo "$1 port $2 serves the new certificate (SHA-256 $wanted)."
  done
}

certificates_served() (certificates_enter && certificates_each pair pem_is_served)

certificates_prepare() (
  certificates_enter
  need_tools openssl timeout
  certificates_each pair pem_replaceable && certificates_each ca pem_replaceable
)

# CHECK… Only those that passed before the replacement count.
certificates_work() {
  for check; do
    ! grep -qxFe "$check" passed || said=$($check 2>&1 >/dev/null) || die "${said:-$check failed.}"
  done
  certificates_served
}

# RELOAD CHECK… Patroni overlooks a new certificate if its configuration has changed too, so there is a second reload.
certificates_activate() (
  reload=$1
  shift
  certificates_each pair pem_install || exit
  for _ in first second; do
    ($reload) || exit
    deadline=$(($(date +%s) + ${proof_seconds:-10}))
    until said=$(certificates_work "$@" 2>&1); do
      [ "$(date +%s)" -lt "$deadline" ] || continue 2
      sleep 0.5
    done
    printf '%s\n' "$said"
    exit
  done
  die "$said"
)

# RELOAD CHECK… Each is a command. This can be repeated after a failure or a crash.
certificates_replace() (
  reload=$1
  shift
  certificates_enter
  [ -n "$(find . -name 'pair-*')" ] || {
    echo "This host has no certificate to replace."
    exit
  }
  [ ! -e installed ] || {
    certificates_discard && certificates_served
    exit
  }
  certificates_each pair test -s key.pem ||
    die "The new keys were removed from this host. Cancel the run and import the certificates again."
  certificates_each pair pem_keep && certificates_each pair pem_note_listeners || exit
  for check; do ! ($check) >/dev/null 2>&1 || printf '%s\n' "$check"; done >>passed
  sync passed
  if said=$(certificates_activate "$reload" "$@" 2>&1); then
    printf '%s\n' "The old files are kept in $PWD." "$said"
    certificates_each pair pem_report_ocsp
    touch installed && sync . && certificates_discard
    exit
  fi
  printf '%s\n' "$said" | sed '$d'
  said=$(printf '%s\n' "$said" | tail -n 1)
  certificates_each pair pem_restore ||
    die "The old files could not be restored. Copy them from $PWD. The replacement failed: $said"
  rm -f passed pair-*/old-file pair-*/old-key pair-*/new-file pair-*/answered
  ($reload) || die "The old files were restored, but the service did not reload them. The replacement failed: $said"
  die "The old files were restored, because the replacement failed: $said"
)

certificates_discard() (
  (certificates_enter) 2>/dev/null || exit 0
  certificates_enter
  rm -f pair-*/key.pem pair-*/new-file && certificates_each pair pem_settle
)

# both|final. Writes the CA files for the first or the last pass of a CA change.
certificates_trust() (certificates_enter && certificates_each ca pem_keep && certificates_each ca pem_swap "$1.pem")
