# SPDX-License-Identifier: GPL-3.0-or-later
# Asking etcd's members as they ask each other.
# That needs no gateway, etcdctl or password, only $options (etcd-disk.sh).
# shellcheck shell=sh disable=SC2154,SC2015 # settings are variables

# etcd reads initial-advertise-peer-urls only at its first start, so what etcd_read_members has found comes first.
etcd_own_url() { etcd_lookup_own_url && printf '%s\n' "$value"; }

etcd_lookup_own_url() {
  etcd_lookup initial-advertise-peer-urls http://localhost:2380
  value=${own_url:-${value%%,*}}
}

# URL OPTION… With automatic TLS, the members do not verify each other.
etcd_peer() (etcd_exec_peer "$@")

# The same in place of the calling shell.
etcd_exec_peer() {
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
}

# Turns a member list in JSON into lines: ID voter|learner PEER-URL CLIENT-URL NAME. A member that has never run
# lacks the last two.
etcd_member_lines() {
  exec_json_flatten |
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
etcd_read_members() { read_once 'member_lines own_url' etcd_ask_members "$pid" "${unit:-}" "$endpoint"; }

etcd_ask_members() {
  own_url=''
  etcd_lookup_own_url
  member_lines=$(etcd_exec_peer "$value/members" 2>/dev/null | etcd_member_lines) ||
    member_lines=$(etcd_members 2>/dev/null | etcd_member_lines) ||
    member_lines=$(etcd_peer "$(etcd_urls listen-peer-urls | head -n 1)/members" 2>/dev/null | etcd_member_lines) ||
    return
  etcd_lookup name default
  q_named=0
  each_line "$member_lines" etcd_note_own_url
  [ "$q_named" = 1 ] || own_url=''
}

# LINE of a member, if its name is $value.
etcd_note_own_url() {
  q_rest=${1#* * }
  [ "${q_rest#* * }" != "$value" ] || own_url=${q_rest%% *} q_named=$((q_named + 1))
}

# Prints the peer URLs of the other voters. Needs etcd_read_members.
etcd_other_urls() { etcd_lookup_own_url && each_line "$member_lines" etcd_print_other_url; }

etcd_print_other_url() {
  q_rest=${1#* }
  case $q_rest in "voter $value "*) ;; voter*) q_rest=${q_rest#* } && printf '%s\n' "${q_rest%% *}" ;; esac
}

# URL. Sets $q_url_host.
etcd_read_host() {
  q_url_host=${1#*://}
  case ${q_url_host##*:} in *[!0-9]*) ;; *) q_url_host=${q_url_host%:*} ;; esac
  q_url_host=${q_url_host#\[}
  q_url_host=${q_url_host%\]}
}

etcd_url_host() { etcd_read_host "$1" && printf '%s\n' "$q_url_host"; }

# NAME. Sets $q_addresses to it and its addresses, between spaces.
etcd_read_addresses() {
  read_once q_output read_output getent ahosts "$1" || true
  q_addresses=" $1 "
  each_line "$q_output" etcd_note_address
}
etcd_note_address() { q_addresses="$q_addresses${1%% *} "; }

# shellcheck disable=SC2086 # addresses
etcd_addresses() { for name; do etcd_read_addresses "$name" && printf '%s\n' $q_addresses; done; }

# URL ADDRESS… Succeeds if one of these is its host.
etcd_url_has_address() {
  etcd_read_host "$1"
  etcd_read_addresses "$q_url_host"
  shift
  for q_address; do case $q_addresses in *" $q_address "*) return 0 ;; esac done
  return 1
}

# URL. Succeeds if one of the host's own addresses is in it.
etcd_is_local() {
  # shellcheck disable=SC2086 # addresses
  read_host_addresses && etcd_url_has_address "$1" $q_host_addresses
}

# URL. Succeeds if a call to it would arrive at one of listen-peer-urls.
etcd_listens_at() (
  set -f
  etcd_lookup listen-peer-urls http://localhost:2380
  IFS=$IFS,
  for listener in $value; do
    listener=${listener%/}
    [ "${listener%%:*}:${listener##*:}" = "${1%%:*}:${1##*:}" ] || continue
    etcd_read_host "$listener"
    # shellcheck disable=SC2086 # addresses
    case $q_url_host in
      '' | 0.0.0.0 | ::) ! have ip || etcd_is_local "$1" ;;
      *) etcd_read_addresses "$q_url_host" && etcd_url_has_address "$1" $q_addresses ;;
    esac && exit
  done
  exit 1
)

# URL [REVISION]. Prints the current revision, the compacted one, and the hash of the history from there to REVISION.
etcd_hash() {
  etcd_exec_peer "$1/members/hashkv" -X GET -d "{\"revision\": ${2:-0}}" 2>/dev/null |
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
    code=0 error=$(etcd_exec_peer "$url/version" 2>&1) || code=$?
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
