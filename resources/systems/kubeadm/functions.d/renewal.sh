# SPDX-License-Identifier: GPL-3.0-or-later
# Renewing the certificates of a control plane.
# shellcheck shell=sh disable=SC2154,SC2015,SC2016,SC2030,SC2031,SC2034,SC2046,SC2086 # as in functions.sh

# MANIFEST
restart_static_pod() (
  patience_seconds=360 # the kubelet's longest back-off is 5 min
  end_static_pod "$1" || exit
  eventually "$patience_seconds" static_pod_pid "$1" || die "The pod of $1 has not started again."
)

# kubeadm cannot read the cluster's configuration once the certificates have expired. It takes the names in a
# certificate from the old one.
default_configuration() { kubeadm config print init-defaults | sed "s|^certificatesDir:.*|certificatesDir: $pki|"; }

# FILE. Prints kubeadm's name for it. Fails unless this host has the key of its CA.
renewable_name() (
  name=$(printf '%s\n' "${1#"$pki"/}" | sed 's|^etcd/|etcd-|; s|.*/||; s/\.crt$//')
  case $name in
    etcd-* | apiserver-etcd-client) authority=etcd/ca ;;
    front-proxy-client) authority=front-proxy-ca ;;
    apiserver | apiserver-kubelet-client | *.conf) authority=ca ;;
    *) exit 1 ;;
  esac
  [ -e "$pki/$authority.key" ] && echo "$name"
)

# FILE… "kubeadm certs renew all" would decide by the configuration whether etcd's files are among them.
renew_by_name() (
  for file; do
    name=$(renewable_name "$file") || continue
    before=$(read_certificate "$file" -serial) || exit
    default_configuration | kubeadm certs renew "$name" --config /dev/stdin || exit
    [ "$(read_certificate "$file" -serial)" != "$before" ] || die "kubeadm has not renewed $file."
  done
)

# Prints "FILE SERIAL" for each.
leaf_serials() { for file in $(leaf_certificates); do echo "$file $(read_certificate "$file" -serial)"; done; }

renew_all() (
  old=$(leaf_serials)
  kubeadm certs renew all || exit
  renew_by_name $(leaf_serials | grep -xF "$old" | cut -d ' ' -f 1)
)

# A certificate that kubeadm cannot sign needs no renewal if it lasts almost as long as kubeadm's year.
check_all_renewable() (
  days_min=330
  left=$(for file in $(leaf_certificates); do
    ! renewable_name "$file" >/dev/null || continue
    read_certificate "$file" -checkend $((days_min * 24 * 3600)) | grep -q 'will not expire' ||
      echo "$file (valid until $(observe read_certificate "$file" -enddate | cut -d = -f 2))"
  done | joined)
  [ -z "$left" ] || die "kubeadm lacks the CA's key for $left. Have that CA issue a new certificate, and install it."
)

# file|folder. Prints the manifests of other static pods that mount a renewed file itself, or a folder with one.
manifests_mounting() (
  for manifest in /etc/kubernetes/manifests/*; do
    [ -f "$manifest" ] || continue
    ! static_pods | grep -qxF "$(basename "$manifest" .yaml)" || continue
    flatten_file "$manifest" | sed -n 's/^spec\.volumes\.[0-9]*\.hostPath\.path=//p' | while read -r path; do
      for file in $(leaf_certificates); do
        case $1:$file in "file:$path" | "folder:${path%/}"/*) printf '%s\n' "$manifest" ;; esac
      done
    done
  done | uniq
)

# Such a pod, like kube-vip, reads the file only at its start. One that mounts a whole folder may be a second etcd,
# whose quorum Quorate does not know.
restart_certificate_users() {
  manifests_mounting file | while read -r manifest; do
    ! static_pod_pid "$manifest" >/dev/null || restart_static_pod "$manifest" || exit
  done
}

check_certificate_users() (
  others=$(manifests_mounting folder | joined)
  [ -z "$others" ] || die "These static pods mount a folder with certificates, and will not be restarted: $others."
)

renew_and_restart() (
  patience_seconds=360
  save_configuration "renewal-$(date -u +%FT%H%M%S)"
  renew_all
  sync -f "$pki"
  for name in $(static_pods); do
    [ "$name" != etcd ] || etcd_can_stop
    restart_static_pod "/etc/kubernetes/manifests/$name.yaml"
    eventually "$patience_seconds" components_are_healthy
  done
  restart_certificate_users
)

# The controller manager and the scheduler present theirs as clients, and read them only when they start.
prove_certificates() (
  served_certificates | while read -r file url; do
    shown=$(timeout 5 openssl s_client -connect "${url#*//}" </dev/null 2>/dev/null |
      openssl x509 -noout -fingerprint -sha256 2>/dev/null) || true
    [ "$shown" = "$(read_certificate "$file" -fingerprint -sha256)" ] || die "$url does not serve $file."
    echo "$url serves $file, valid until $(read_certificate "$file" -enddate | cut -d = -f 2)."
  done || exit
  for name in admin controller-manager scheduler; do
    identity=/etc/kubernetes/$name.conf
    api_get "$api_url/api" -f -o /dev/null || die "The API server does not accept $identity."
    echo "The API server accepts $identity, valid until $(read_certificate "$identity" -enddate | cut -d = -f 2)."
  done
)

# A kubelet renews its own certificate only while that is valid.
renew_kubelet_certificate() (
  umask 077
  made=$(default_configuration |
    kubeadm kubeconfig user --config /dev/stdin --org system:nodes --client-name "system:node:$node_name") || exit
  pem=/var/lib/kubelet/pki/kubelet-client-$(date -u +%Y-%m-%d-%H-%M-%S).pem \
  current=/var/lib/kubelet/pki/kubelet-client-current.pem
  for part in certificate key; do printf '%s\n' "$made" | sed -n "s/.*client-$part-data: //p" | base64 -d; done >"$pem"
  ln -sf "$pem" "$current"
  sed -Ei "s#^( *client-(certificate|key))(-data)?:.*#\1: $current#" /etc/kubernetes/kubelet.conf
)

# No quorum check can pass now, so this restarts no etcd member. etcd and the API server read their certificates
# at each handshake.
renew_expired() (
  expired=$(expired_certificates)
  [ -n "$expired" ] || {
    echo "No certificate has expired on this host."
    exit
  }
  [ -z "$(external_authorities)" ] || die "The CA is external, so kubeadm cannot renew the certificates."
  save_configuration "renewal-$(date -u +%FT%H%M%S)"
  renew_by_name $(leaf_certificates)
  ! has_expired "$(kubelet_certificate)" || renew_kubelet_certificate
  service_restart # which also ends the back-off of the components that have been failing
  for name in controller-manager scheduler; do
    case $expired in */$name.conf*) end_static_pod "/etc/kubernetes/manifests/kube-$name.yaml" ;; esac
  done
  restart_certificate_users
)
