# SPDX-License-Identifier: GPL-3.0-or-later
# Deploys etcd on the lab's hosts in the ways that people do. Sourced by etcd.sh.
# shellcheck shell=bash disable=SC2154 # lib.sh sets the variables

# A case changes these before it calls deploy_etcd.
bin=/usr/local/bin
unit=etcd
style=environment            # or flags, file
tls=/srv/kv/tls              # empty: plain HTTP
usage=serverAuth,clientAuth  # of the server certificate
release=3.4                  # or 3.5
container=                   # not empty: a root folder of its own and no service

# Unpacks Debian 13's etcd and etcdctl into a folder like that of a release, and prints it.
release_folder() {
  local file name
  name=$folder/etcd-v$(dpkg-deb --field "$(packages etcd)" Version | sed 's/-.*//')-linux-amd64
  if [[ ! -d $name ]]; then
    for file in "$(packages etcd)" "$("$lab_script" download etcd-client/trixie)"; do dpkg-deb --extract "$file" "$folder/unpacked"; done
    mkdir "$name"
    mv "$folder"/unpacked/usr/bin/{etcd,etcdctl} "$name"
    echo etcd >"$name/README.md"
  fi
  echo "$name"
}

release_tarball() {
  local name
  name=$(release_folder)
  tar -I 'gzip -1' -C "$folder" -cf "$name.tar.gz" "${name##*/}"
  echo "$name.tar.gz"
}

make_certificate() { # certificate key name options…
  mkdir -p "${1%/*}"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -out "$1" -keyout "$2" -subj "/CN=$3" "${@:4}" 2>/dev/null
}

issue() { # certificate key name CA usage [address]
  make_certificate "$1" "$2" "$3" -CA "pki/$4.crt" -CAkey "pki/$4.key" -addext basicConstraints=CA:FALSE -addext "extendedKeyUsage=$5" \
    ${6:+-addext "subjectAltName=IP:$6"}
}

# Prints FLAG=VALUE lines. Nothing listens on loopback, and each host's files have names of their own.
member_options() { # host
  local url=http${tls:+s}://10.78.0.1 other members=
  for other in $hosts; do members+=,m$other=$url$other:2380; done
  printf '%s\n' "name=m$1" data-dir=/var/lib/etcd/data "initial-cluster=${members#,}" election-timeout=2500 \
    {listen,advertise}"-client-urls=$url$1:2379" {listen,initial-advertise}"-peer-urls=$url$1:2380"
  [[ -z $tls ]] || printf '%s\n' "cert-file=$tls/m$1.crt" "key-file=$tls/m$1.key" "trusted-ca-file=$tls/ca.crt" client-cert-auth=true \
    "peer-cert-file=$tls/peer$1.pem" "peer-key-file=$tls/peer$1.pem" "peer-trusted-ca-file=$tls/peer-ca.crt" peer-client-cert-auth=true
}

deploy_member() { # host
  local files=files-$1 arguments=
  mkdir -p "$files/tls"
  if [[ -n $tls ]]; then
    issue "$files/tls/m$1".{crt,key} "m$1" ca "$usage" "10.78.0.1$1"
    issue "pki/peer$1".{crt,key} "peer$1" peer-ca serverAuth,clientAuth "10.78.0.1$1"
    cat "pki/peer$1".{key,crt} >"$files/tls/peer$1.pem"
    issue "$files"/tls/{operator.cer,private-part} operator ca clientAuth
    lab put "$1" "$tls" "$files"/tls/* pki/{ca,peer-ca}.crt
    on "$1" "chown -R etcd $tls; chmod 700 $tls"
  fi
  case $style in
    flags) arguments=$(member_options "$1" | sed 's/^/--/; /=true$/!s/=/ /' | xargs) ;;
    environment) member_options "$1" | sed -E ':a; s/^([^=]*)-/\1_/; ta; s/^[^=]*/ETCD_\U&/' >"$files/environment" ;;
    file)
      arguments=--config-file=/srv/kv/member.yml
      member_options "$1" | sed -E 's/=/: /; s/^cert-file/client-transport-security:\n  &/; s/^peer-(cert-file)/peer-transport-security:\n  \1/
        s/^(peer-)?(key-file|trusted|client-cert)/  \2/' >"$files/member.yml" ;;
  esac
  printf '%s\n' '[Service]' Type=notify User=etcd EnvironmentFile=-/srv/kv/environment "ExecStart=$bin/etcd $arguments" \
    "[Install]" WantedBy=multi-user.target >"$files/$unit.service"
  # The image's TLS folder is a volume, which has another path on the host.
  cat >"$files/start-container" <<SCRIPT
mkdir -p /srv/image/{usr,proc,var/lib/etcd,$tls,$bin}
ln -sfn usr/lib /srv/image/lib; ln -sfn usr/lib64 /srv/image/lib64
[ ! -d $tls ] || { mv $tls /srv/volume; mv $bin/* /srv/image/$bin; }
setsid -f systemd-run -q --scope --slice kubepods unshare --mount --pid --fork sh -c \
  'mount --bind /usr /srv/image/usr; mount --bind /srv/volume /srv/image$tls; exec unshare --root /srv/image $bin/etcd $arguments' &>/var/log/container
SCRIPT
  rm -r "$files/tls"
  lab put "$1" /srv/kv "$files"/*
  on "$1" "mkdir -p /var/tmp/old $bin; cp /usr/bin/etcd /usr/bin/etcdctl /var/tmp/old
    dpkg --remove etcd-server etcd-client >/dev/null; rm -f /etc/init.d/etcd /etc/systemd/system/etcd.service; mv /var/tmp/old/* $bin"
  if [[ $release != 3.4 ]]; then
    lab put "$1" "$bin" "$(release_folder)"/etcd*
    on "$1" "chmod 755 $bin/etcd*"
  fi
  if [[ -n $container ]]; then
    on "$1" 'bash -e /srv/kv/start-container'
  else
    on "$1" "mv /srv/kv/$unit.service /etc/systemd/system; systemctl -q enable --now --no-block $unit"
  fi
}

member_version() { # host field
  local client=$folder/lab/etcd-client
  lab in curl -fsS -m 5 --noproxy '*' ${tls:+--cacert "$client/ca.crt" --cert "$client/client.crt" --key "$client/client.key"} \
    "http${tls:+s}://10.78.0.1$1:2379/version" | jq -r ".$2"
}
has_joined() { [[ $(member_version "$1" etcdcluster) == "$release".* ]]; }

deploy_etcd() { # [hosts [spare hosts]]
  local host name
  start_lab $((${1:-3} + ${2:-0}))
  hosts=$(seq "${1:-3}")
  [[ $release != 3.4 ]] || lab old-etcd
  if [[ -n $tls ]]; then
    for name in ca peer-ca; do make_certificate "pki/$name".{crt,key} "$name"; done
    issue lab/etcd-client/client.{crt,key} writer ca clientAuth
    cp pki/ca.crt lab/etcd-client
  fi
  for host in $hosts; do deploy_member "$host"; done
  for host in $hosts; do await "etcd on host-$host" has_joined "$host"; done
  echo system=etcd >>lab/settings
  note "etcd runs"
}
