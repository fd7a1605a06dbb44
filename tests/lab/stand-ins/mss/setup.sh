# SPDX-License-Identifier: GPL-3.0-or-later
# A stand-in for Management and Security Server 14.0.1. Each host runs a real etcd, kube-apiserver and nginx. There is no
# kubelet and no controller: node-status.py reports the nodes' state in their place, nginx serves a log for any pod, and no pod runs.
# Arguments: `linux` or `vm` (an appliance: SSH is off, root may log in), then how many hosts are members (default all).
# The other hosts are clusters of one; with 0, MSS is not installed yet.
# DIR gets a kubeconfig and the installer install-mss-14.1.0.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

kubeconfig() { # address
  cat <<CONFIG
apiVersion: v1
kind: Config
clusters:
- name: default
  cluster: {server: "https://$1:6443", certificate-authority-data: $(base64 -w0 "$dir/ca.crt")}
users:
- name: default
  user: {token: $token}
contexts:
- name: default
  context: {cluster: default, user: default}
current-context: default
CONFIG
}

# The product's version is that of its rpm package.
build_packages() {
  verb_run 1 sh -es <<'SCRIPT'
cd /var/tmp
cat >mss.spec <<'SPEC'
%global __os_install_post %{nil}
Name: mss
Version: %{product}
Release: 1
Summary: Stand-in for MSS
License: GPL-3.0-or-later
BuildArch: noarch
AutoReq: no
%description
%install
printf '%%s\n' '#!/bin/sh' 'systemctl disable -q --now csp csp-etcd nginx' 'rm -r /opt/opentext' >uninstall
install -D uninstall %{buildroot}/opt/opentext/csp/uninstall-mss.sh
%files
/opt/opentext/csp/uninstall-mss.sh
SPEC
for version in 14.0.1 14.1.0; do rpmbuild --quiet -bb -D '_topdir /var/tmp' -D "product $version" mss.spec; done
SCRIPT
  cp "$dir"/host-1/upper/var/tmp/RPMS/noarch/*.rpm "$dir"
  { cat "$stand_in/install.sh" && base64 "$dir/mss-14.1.0-1.noarch.rpm"; } >"$dir/install-mss-14.1.0.sh"
}

write_units() { # host
  local address members='' i
  address=$(host_address "$1")
  for i in $(if (($1 <= size)); then seq "$size"; else echo "$1"; fi); do members+=,host-$i=http://$(host_address "$i"):2380; done
  echo "ETCD_INITIAL_CLUSTER=${members#,}" | write_file "$1" /etc/csp/cluster
  write_file "$1" /etc/systemd/system/csp-etcd.service <<UNIT
[Unit]
PartOf=csp.service
[Service]
EnvironmentFile=/etc/csp/cluster
ExecStart=etcd --name host-$1 --data-dir /var/opt/opentext/csp/etcd --heartbeat-interval 300 --election-timeout 3000 \\
  --listen-peer-urls http://$address:2380 --initial-advertise-peer-urls http://$address:2380 \\
  --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$address:2379
UNIT
  write_file "$1" /etc/systemd/system/csp.service <<UNIT
[Unit]
Wants=csp-etcd.service
After=csp-etcd.service
[Service]
ExecStart=sh -c '/opt/stand-in/node-status.py $address & exec "\$\$@"' sh $programs/kube-apiserver \\
  --advertise-address=$address --etcd-servers=http://127.0.0.1:2379 --token-auth-file=/etc/csp/tokens.csv \\
  --tls-cert-file=/etc/csp/server.crt --tls-private-key-file=/etc/csp/server.key --authorization-mode=RBAC \\
  --service-account-issuer=https://kubernetes.default.svc --service-account-key-file=/etc/csp/accounts.key \\
  --service-account-signing-key-file=/etc/csp/accounts.key --service-cluster-ip-range=10.43.0.0/16 \\
  --endpoint-reconciler-type=none --enable-priority-and-fairness=false --watch-cache=false
Environment=GOGC=300
KillSignal=SIGKILL
Restart=always
RestartSec=3
[Install]
WantedBy=multi-user.target
UNIT
}

start_node() { # host linux|vm
  issue_certificate "$1" /etc/csp
  verb_put "$1" /opt/stand-in "$stand_in"/{node-status.py,functions.sh}
  verb_put "$1" /usr/local/bin "$stand_in"/{cspctl,appliance-console}
  verb_put "$1" /var/tmp "$dir"/mss-*.rpm
  verb_put "$1" /etc/csp "$dir/accounts.key"
  kubeconfig 127.0.0.1 | write_file "$1" /etc/csp/kubeconfig
  write_units "$1"
  write_file "$1" /etc/nginx/sites-available/default <<'CONFIG'
server {
  listen 443 ssl;
  listen 9443 ssl;
  ssl_certificate /etc/csp/server.crt;
  ssl_certificate_key /etc/csp/server.key;
  location = /ping { if (!-e /var/opt/opentext/csp/state/serving) { return 503; } return 200; }
  location /state/ { root /var/opt/opentext/csp; }
  location / { return 200 "Stand-in for the console\n"; }
}
server {
  listen 10250 ssl;
  ssl_certificate /etc/csp/server.crt;
  ssl_certificate_key /etc/csp/server.key;
  location /containerLogs/ { return 200 "$time_iso8601 Started on $hostname\n"; }
}
CONFIG
  verb_run "$1" sh -es "$2" "$programs" "$token" "$size" <<'SCRIPT'
chmod 755 /opt/stand-in/node-status.py /usr/local/bin/cspctl /usr/local/bin/appliance-console
mkdir -p /etc/rpm /opt/opentext/csp/bin /var/opt/opentext/csp/state
echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
echo "$3,admin,1,system:masters" >/etc/csp/tokens.csv
ln -s "$2/kubectl" /opt/opentext/csp/bin/
# It works only in bash, and only from its own folder.
printf '%s\n' '[[ -x ./kubectl ]] && export PATH=$PWD:$PATH KUBECONFIG=/etc/csp/kubeconfig' >/opt/opentext/csp/bin/env.sh
cd /var/opt/opentext/csp/state
echo mss >products
echo 14.0.1 >version
echo 1 >updates
openssl rand -hex 16 >token
touch serving
if [ "$1" = vm ]; then
  install -D -m 600 ~admin/.ssh/authorized_keys ~root/.ssh/authorized_keys
  systemctl disable -q --now ssh
fi
[ "$4" != 0 ] || exec mv /opt/opentext/csp /opt/stand-in/
touch /etc/csp/vendor-key
rpm --quiet -i /var/tmp/mss-14.0.1-1.noarch.rpm
systemctl enable -q --now nginx csp
SCRIPT
}

setup_stand_in() { # linux|vm [members]
  local i built
  [[ ${1:-} =~ ^(linux|vm)$ ]] || die "the stand-in for MSS needs the argument linux or vm"
  built=$("$here/build-kube.sh" --check) || die "the stand-in for MSS needs Kubernetes; build it with ./dev lab"
  programs=/mnt/${built##*/}
  size=${2:-$hosts}
  token=$(openssl rand -hex 16)
  kubeconfig "$(host_address 1)" >"$dir/kubeconfig"
  [[ $1 == linux ]] || sed -i 's/^  User admin$/  User root/' "$dir/ssh_config"
  openssl ecparam -genkey -name prime256v1 -noout -out "$dir/accounts.key"
  build_packages
  # The first node is hardened.
  verb_run 1 sh -ec 'mkdir -m 700 /var/lib/quorate; mount -o bind,noexec /var/lib/quorate /var/lib/quorate'
  on_all_hosts start_node "$1"
  ((size > 0)) || return 0
  for i in $(all_hosts); do await 180 "MSS on host-$i" test -e "$dir/host-$i/upper/var/tmp/has-been-ready"; done
}
