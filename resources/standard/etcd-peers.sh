# SPDX-License-Identifier: GPL-3.0-or-later
# Asking etcd's members as they ask each other.
# That needs no gateway, etcdctl or password, only $options (etcd-disk.sh).
# shellcheck shell=sh disable=SC2154,SC2015 # settings are variables

# etcd reads initial-advertise-peer-urls only at its first start, so what etcd_read_members has found comes first.
etcd_own_url() {
  etcd_lookup initial-advertise-peer-urls http://localhost:2380
  printf '%s\n' "${own_url:-${value%%,*}}"
}

# URL OPTION… With automatic TLS, the members do not verify each other.
etcd_peer() (
  url=$1 cert='' key='' ca=''
  shift
  case $url in
    https:*)
      cert=$(etcd_file peer-client-cert-file "$(etcd_option peer-cert-file)") \
      key=$(etcd_file peer-client-key-file "$(etcd_option peer-key-file)")
      ca=$(etcd_file peer-trusted-ca-file)
      if [ -z "$cert" ] && etcd_is_on peer-auto-tls; then set -- -k "$@"; fi
      ;;
  esac
  exec curl -q -fgsS --http1.1 -m "${peer_seconds:-2}" --connect-timeout 2 --noproxy '*' ${ca:+--cacert "$ca"} \
    ${cert:+--cert "$cert" --key "$key"} "$@" --url "$url"
)

# Turns a member list in JSON into lines: ID voter|learner PEER-URL CLIENT-URL NAME. A member that has never run
# lacks the last two.
etcd_member_lines() {
  json_flatten |
    awk '{ sub(/^members\./, ""); at = index($0, "="); is[tolower(substr($0, 1, at - 1))] = substr($0, at + 1) }
    END {
      for (n = 0; (n ".id") in is; n++)
        print is[n ".id"], is[n ".islearner"] == "true" ? "learner" : "voter",
          is[n ".peerurls.0"], is[n ".clienturls.0"], is[n ".name"]
      exit !n
    }'
}

# Sets $member_lines, and $own_url to the peer URL that the cluster has registered for this member.
# Needs etcd_read_process.
etcd_read_members() {
  own_url=''
  member_lines=$(etcd_peer "$(etcd_own_url)/members" 2>/dev/null | etcd_member_lines) ||
    member_lines=$(etcd_members 2>/dev/null | etcd_member_lines) ||
    member_lines=$(etcd_peer "$(etcd_urls listen-peer-urls | head -n 1)/members" 2>/dev/null | etcd_member_lines) ||
    return
  own_url=$(printf '%s\n' "$member_lines" | name=$(etcd_option name default) awk '
    { url = $3; sub(/^[^ ]* [^ ]* [^ ]* [^ ]* /, "") }
    $0 == ENVIRON["name"] { found++; own = url }
    END { if (found == 1) print own }')
}

# Prints the peer URLs of the other voters. Needs etcd_read_members.
etcd_other_urls() {
  printf '%s\n' "$member_lines" | awk -v own="$(etcd_own_url)" '$2 == "voter" && $3 != own { print $3 }'
}

etcd_url_host() { printf '%s\n' "$1" | sed 's|^[a-z]*://||; s/:[0-9]*$//; s/[][]//g'; }
etcd_addresses() {
  for name; do
    printf '%s\n' "$name"
    getent ahosts "$name" | cut -d ' ' -f 1
  done
}

# URL. Succeeds if one of the host's own addresses is in it.
etcd_is_local() {
  observe ip -o address | awk '{ sub(/\/.*/, "", $4); print $4 }' |
    grep -qxF "$(etcd_addresses "$(etcd_url_host "$1")")"
}

# URL. Succeeds if a call to it would arrive at one of listen-peer-urls.
etcd_listens_at() (
  set -f
  for listener in $(etcd_option listen-peer-urls http://localhost:2380 | tr , ' '); do
    listener=${listener%/}
    [ "${listener%%:*}:${listener##*:}" = "${1%%:*}:${1##*:}" ] || continue
    host=$(etcd_url_host "$listener")
    case $host in
      '' | 0.0.0.0 | ::) ! have ip || etcd_is_local "$1" ;;
      *) etcd_addresses "$host" | grep -qxF "$(etcd_addresses "$(etcd_url_host "$1")")" ;;
    esac && exit
  done
  exit 1
)

# URL [REVISION]. Prints the current revision, the compacted one, and the hash of the history from there to REVISION.
etcd_hash() {
  etcd_peer "$1/members/hashkv" -X GET -d "{\"revision\": ${2:-0}}" 2>/dev/null |
    awk -F '[{}":, ]+' '{ for (n = 1; n < NF; n++) is[$n] = $(n + 1) }
    END {
      if (!("hash" in is)) exit 1
      print is["revision"], (is["compact_revision"] > 0 ? is["compact_revision"] : 0), is["hash"]
    }'
}

# URL. Prints "same" or "different", or nothing if the two cannot be compared now.
# Both hash the newest revision that both have, so writes do not matter.
# shellcheck disable=SC2086 # three numbers each
etcd_compare_with() (
  peer=$1
  theirs=$(etcd_hash "$peer") && ours=$(etcd_hash "$(etcd_own_url)") || exit 0
  set -- $ours $theirs
  if [ "$1" -gt "$4" ]; then
    [ "$4" -gt "$2" ] && ours=$(etcd_hash "$(etcd_own_url)" "$4") || exit 0
  elif [ "$1" -lt "$4" ]; then
    [ "$1" -gt "$5" ] && theirs=$(etcd_hash "$peer" "$1") || exit 0
  fi
  set -- $ours $theirs
  [ "$2" = "$5" ] || exit 0
  if [ "$3" = "$6" ]; then echo same; else echo different; fi
)

# SECONDS. Prints "agrees" or "diverged", or nothing if no other voter could be compared in about that time.
etcd_compare() (
  deadline=$(($(date +%s) + $1)) peer_seconds=$(($1 / 2))
  etcd_read_members || exit 0
  urls=$(etcd_other_urls)
  [ -n "$urls" ] || {
    echo agrees
    exit
  }
  set -f
  # shellcheck disable=SC2086
  set -- $urls
  same=0 different=0
  for url; do
    case $(etcd_compare_with "$url") in same) same=$((same + 1)) ;; different) different=$((different + 1)) ;; esac
    if [ $((2 * same)) -ge $# ] || [ "$(date +%s)" -gt "$deadline" ]; then break; fi
  done
  if [ "$different" -gt "$same" ]; then echo diverged; elif [ "$same" != 0 ]; then echo agrees; fi
)

etcd_data_agrees() (
  compare_seconds=20
  etcd_read_process || etcd_unanswered "The process of etcd was not found."
  case $(etcd_compare "$compare_seconds") in
    agrees) ;;
    diverged) die "The data of this member differs from that of the other members." ;;
    *)
      # Old releases have no such hash, and a compaction can keep two from being comparable.
      etcd_read_members && [ -n "$(etcd_peer "$(etcd_own_url)/version" 2>&1)" ] ||
        etcd_unanswered "etcd gave no reply at its peer URL."
      not_verified "No other member returned a hash that could be compared."
      ;;
  esac
)

# Connects to this member as the others would.
etcd_check_own_peer() (
  etcd_read_process || die "etcd is not running."
  etcd_read_members || true # the connection below says why
  error=$(etcd_peer "$(etcd_own_url)/version" 2>&1) ||
    die "A new connection to the peer $(etcd_own_url) fails: $(printf '%s\n' "$error" | head -n 1)"
)

# Open connections outlive a certificate or a firewall rule, so this makes new ones, with the files that a
# restart would read.
etcd_check_peers() (
  etcd_is_up || etcd_unanswered # a member that hangs in its start has no connection to lose
  urls=$(etcd_read_process && etcd_read_members && etcd_other_urls) || etcd_unanswered "etcd did not list its members."
  [ -n "$urls" ] || not_applicable
  etcd_read_disk
  set -f
  reached=''
  for url in $urls; do
    code=0 error=$(etcd_peer "$url/version" 2>&1) || code=$?
    case $code in
      0) reached=${error:+yes} ;;
      35 | 51 | 52 | 55 | 56 | 60)
        die "A new connection to the peer $url fails: $(printf '%s\n' "$error" | head -n 1)"
        ;;
      58 | 77) not_verified "curl cannot use the peer certificates: $error" ;;
    esac
  done
  [ -n "$reached" ] || die "No other member accepts a new connection from this host: $error"
)
