# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # settings are variables

# Prints the State of each instance, and every Address and Peer. keepalived writes them to a file on SIGUSR1, and logs that. It also
# logs every change of state, so the file is current if nothing was logged since. The file's passwords stay on the host.
vrrp_state() (
  pid=$(service_pid "$keepalived_unit") && [ "$(cat "/proc/$pid/comm")" = keepalived ] || exit
  folder=$(process_variable "$pid" TMPDIR) tries=0
  file=/proc/$pid/root${folder:-/tmp}/keepalived.data
  if [ -z "$(find "$file" -user root -mmin -1 2>/dev/null)" ] || ! grep -q '< Interfaces >' "$file" ||
    ! journalctl -q -n 1 -o cat "_SYSTEMD_UNIT=${keepalived_unit%.service}.service" | grep -q '^Printing VRRP data'; then
    stamp=$(stat -c %y "$file" 2>/dev/null) || true
    kill -USR1 "$pid"
    until [ "$(stat -c %y "$file" 2>/dev/null)" != "$stamp" ] && grep -q '< Interfaces >' "$file"; do
      [ $((tries += 1)) -le 40 ] || die "It did not write ${folder:-/tmp}/keepalived.data."
      sleep 0.04
    done
  fi
  awk '/^ VRRP Instance = / { inside = 1 } inside && $1 == "State" { print "State=" $3; inside = 0 }
    /^   Master router = [1-9a-f]/ { print "Peer=" $4 }
    !/^     / { list = /^   Virtual IP/ ? "Address=" : /^   Unicast Peer/ ? "Peer=" : ""; next }
    list && $1 ~ /[.:]./ { sub(/\/.*/, "", $1); print list $1 }' "$file"
)

# FILE [DEPTH]. Prints it without comments, and with the files that it includes.
vrrp_configuration() (
  [ -f "$1" ] && [ "${2:-0}" -lt 8 ] && cd "$(dirname "$1")" || exit
  awk '{ sub(/[#!].*/, ""); gsub(/"/, ""); gsub(/[{}]/, "\n&\n"); print }' "./${1##*/}" | while read -r word rest; do
    case $word in
      include*) for file in $rest; do vrrp_configuration "$file" $((${2:-0} + 1)); done ;;
      *) printf '%s\n' "$word" ;;
    esac
  done
)

# Sorted, so that all nodes agree on the first. A stopped keepalived may have left those of its configuration behind.
vrrp_addresses() {
  if [ -n "$virtual_address" ]; then printf '%s\n' "$virtual_address"; return; fi
  { vrrp_state || vrrp_configuration "$config_file" | sed -n '/^virtual_ipaddress/,/^}/s/^/Address=/p'; } |
    sed -n 's/^Address=\([0-9a-fA-F]*[.:][0-9a-fA-F.:]*\).*/\1/p' | grep -iv ^fe80: | sort -uV | paste -sd ' '
}

# Prints ADDRESS=here, responds, unprobed or silent:PORT. Only the addresses of other nodes are probed, so the probe crosses the
# network as a client's request does. Any reply counts, even one that is not HTTP.
vrrp_probe() (
  set -f
  # shellcheck disable=SC2086 # one port for each address
  set -- ${port:--}
  for vip in $(vrrp_addresses); do
    case $vip in *:*) host="[$vip]" ;; *) host=$vip ;; esac
    here=$(ip -o address show to "$vip") || exit
    if [ -n "$here" ]; then echo "$vip=here"
    elif [ "$1" = - ]; then echo "$vip=unprobed"
    else
      status=0
      curl -gs -m 1.5 --noproxy '*' -o /dev/null "http://$host:$1/" || status=$?
      case $status in 0 | 1 | 8 | 52 | 56) echo "$vip=responds" ;; *) echo "$vip=silent:$1" ;; esac
    fi &
    [ $# = 1 ] || shift
  done
  wait
)

vrrp_handed_over() {
  vrrp_probe | awk -F = '$2 == "here" { print "This node still has the address " $1 "."; bad = 1 }
    $2 ~ /^silent/ { print "No other node answers at " $1 "."; bad = 1 } $2 == "responds" { good = 1 } END { exit bad || !good }'
}

# nginx may be a backend of a stopped HAProxy.
proxy_find() {
  process_find haproxy || { { [ -n "$unit" ] || ! systemctl -q is-enabled haproxy 2>/dev/null; } && process_find nginx; }
}

# PROGRAM. A deb file's revision counts, because security updates change nothing else. Only HAProxy reports it.
proxy_version() (
  version=$(run_trusted "$1" -v 2>&1 | sed -n 's/^HA-\{0,1\}Proxy version \([^ ]*\).*/\1/p; s/^nginx version: [^/]*\/\([^ ]*\).*/\1/p')
  case ${installed_by:-deb}:${program##*/} in
    deb:nginx*)
      [ "$(stat -Lc %d:%i "$1")" != "$(stat -Lc %d:%i "$program")" ] ||
        version=$(dpkg-query --show --showformat '${Version}' -- "${packages%% *}") ;;
    deb:*) ;;
    *) version=${version%%-*} ;;
  esac
  printf '%s\n' "${version#*:}"
)

# PID. Prints USE=FILE for each certificate, and tls=ADDRESS for each listener that serves one.
haproxy_certificates() {
  process_arguments "$1" | awk 'last == "-f" || rest; { last = $0 } $0 == "--" { rest = 1 }' | while read -r path; do
    if [ -d "$path" ]; then awk 1 "$path"/*.cfg; else awk 1 <"$path"; fi
  done | awk '
    function show(use, base, path) { if (path ~ /^[^#@]/) print use "=" (path ~ /^\// ? "" : base "/") path }
    { sub(/#.*/, ""); gsub(/["\047]/, "") }
    $1 == "crt-base" { certificates = $2 } $1 == "ca-base" { authorities = $2 }
    $1 == "bind" && /[ \t]ssl([ \t]|$)/ && !/accept-proxy/ { print "tls=" $2 }
    { for (i = 2; i < NF; i++)
        if ($i == "crt") show($1 ~ /server/ ? "client" : "server", certificates, $(i + 1))
        else if ($i ~ /^ca-(verify-)?file$/) show("CA", authorities, $(i + 1))
        else if ($i == "crt-list") while ((getline line <$(i + 1)) > 0) { split(line, word); show("server", certificates, word[1]) } }' |
    while IFS='=' read -r use path; do
      if [ -d "$path" ]; then printf '%s\n' "${path%/}"/*; else printf '%s\n' "$path"; fi | sed -E "/\.(key|ocsp|issuer|sctl)$/d; s/^/$use=/"
    done
}

# The same for nginx, whose process title is all that is left of its arguments.
nginx_certificates() (
  file=$(tr '\0' ' ' <"/proc/$1/cmdline" | sed -n 's/.* -c \([^ ]*\).*/\1/p')
  run_trusted "/proc/$1/exe" -qT ${file:+-c "$file"} | sed '1s/^# configuration file/base/; s/#.*//' | tr ';{}' '[\n*]' | tr -d "\"'" | awk '
    NR == 1 { base = $2; sub(/[^\/]*$/, "", base) }
    $1 == "listen" && /[ \t]ssl([ \t]|$)/ && !/proxy_protocol/ { print "tls=" $2 }
    $1 ~ /ssl_([a-z]+_)?certificate$/ && $2 !~ /[$:]/ {
      print ($1 ~ /client|trusted/ ? "CA" : $1 ~ /^ssl/ ? "server" : "client") "=" ($2 ~ /^\// ? "" : base) $2 }'
)
