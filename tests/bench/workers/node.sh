# SPDX-License-Identifier: GPL-3.0-or-later
# Stand-ins for a node's systemd, packages and kubelet. They are functions in the shell that Quorate holds, because hundreds of
# hosts share this machine. On a worker they also answer for every check and action. A control plane runs those for real.
# shellcheck shell=dash disable=SC2154,SC2016,SC3033 # Quorate sets the variables

read_version() { read -r installed <"$HOST/version"; }

systemctl() {
  read_version
  case $* in
    *LoadState,ActiveState*) printf '%s\n' LoadState=loaded ActiveState=active SubState=running "InvocationID=stand-in-$installed" ;;
  esac
}

df() { printf '%s\n' 'Filesystem 1024-blocks Used Available Capacity Mounted on' 'stand-in 50000000 10000000 40000000 20% /'; }

dpkg_query() {
  read_version
  case $1 in
    --search) echo "${2##*/}: $2" ;;
    *) echo "$installed-1.1" ;;
  esac
}
alias dpkg-query=dpkg_query

list_packages() {
  read_version
  echo "component=kubernetes deb kubelet $installed-1.1 $STAND_IN_OFFERED-1.1"
  for name in kubeadm kubectl kubelet; do
    echo "installed=$name $installed-1.1"
    [ "$installed" = "$STAND_IN_OFFERED" ] || echo "ready=$name $installed-1.1 $STAND_IN_OFFERED-1.1"
  done
}

# Quorate runs each check and each query of packages under timeout, with the script as the last argument.
timeout() {
  for script; do :; done
  case $STAND_IN_NODE:$script in
    *'list_versions kubernetes'* | *'list_changes_to "$version"'*) list_packages ;;
    plane-*) command timeout "$@" ;;
    *'host_inventory() ('*) printf 'stand-in-%s.service\n' a b c d e f g h i j k l m n o p q r s t ;;
    *) echo "A stand-in has answered." ;;
  esac
}

# The new kubelet reports its version to the API server.
restart_kubelet() {
  /usr/bin/curl -fsS --cacert /etc/kubernetes/pki/ca.crt --cert /var/lib/kubelet/client.pem -X PATCH \
    -H 'Content-Type: application/merge-patch+json' -d '{"status": {"nodeInfo": {"kubeletVersion": "v'"$STAND_IN_OFFERED"'"}}}' \
    -o "$HOST/node.new" "https://192.0.2.10:6443/api/v1/nodes/$STAND_IN_NODE/status?pretty=false" || return
  mv "$HOST/node.new" "$HOST/node.json"
  echo "$STAND_IN_OFFERED" >"$HOST/version.new"
  mv "$HOST/version.new" "$HOST/version"
}

case $STAND_IN_NODE in plane-*) return ;; esac

# MARKER. The definition's poll runs once for each version, and later polls get its answers again. Otherwise the polls of
# all workers would fill this machine. The stand-in for ssh puts this call in front of the poll's commands.
replay_poll() {
  read_version
  marker=$1 answers=$HOST/answers.$installed
  [ ! -e "$answers" ] || exec sed "s/@MARKER@/$marker/g" "$answers"
  exec 6>&1 >"$answers.new" 3>&1
  trap 'sed "s/$marker/@MARKER@/g" "$answers.new" >"$answers"; cat "$answers.new" >&6' EXIT
}

# Quorate's job.sh is real, and gets these functions too.
setsid() {
  [ "$1" = nohup ] || exec setsid "$@"
  shift 2
  exec setsid dash -c '. "$STAND_INS/node.sh"; . "$0"' "$@"
}

sh() { # -e SCRIPT
  echo "A stand-in has done this."
  ! grep -q '^install_kubelet' "$2" || restart_kubelet
}
