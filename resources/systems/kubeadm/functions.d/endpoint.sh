# SPDX-License-Identifier: GPL-3.0-or-later
# The clients that reach the API through one of several control planes only.
# shellcheck shell=sh disable=SC2154,SC2030,SC2031 # as in functions.sh

# URL. Sets $owner to the control plane that has its only address, or else to nothing.
find_plane_at() {
  owner='' q_addresses=$(addresses_of "$1")
  while read -r q_plane q_own; do
    case " $q_own " in *" ${q_addresses:-none} "*) owner=$q_plane ;; esac
  done <"$listing/planes"
}

# WHO URL. A control plane's own components are meant to use its own API server.
refuse_other_plane() {
  find_plane_at "$2"
  [ "${owner:-$node_name}" = "$node_name" ] || die "$1 uses only $owner ($2), and is cut off while that restarts."
}

# Prints "NAMESPACE/NAME URL" for each ConfigMap and DaemonSet that gives the cluster's network an API server: that of
# kube-proxy, and those of Calico and Cilium.
network_endpoints() {
  {
    observe_list kube get configmaps -A --field-selector metadata.name=kube-proxy -o go-template='{{
      range .items}}{{.metadata.namespace}}/kube-proxy{{"\n"}}{{range .data}}{{.}}{{"\n"}}{{end}}{{end}}' |
      awk '/^[a-z0-9-]+\/kube-proxy$/ { name = $0 } $1 == "server:" { gsub(/"/, ""); print name, $2 }'
    observe_list kube get configmaps -A --field-selector metadata.name=kubernetes-services-endpoint -o go-template='{{
      range .items}}{{.metadata.namespace}}/{{.metadata.name}} {{or .data.KUBERNETES_SERVICE_HOST ""}}{{"\n"}}{{end}}'
    observe_list kube get daemonsets -A -o go-template='{{range $set := .items}}{{
      range .spec.template.spec.containers}}{{range .env}}{{if eq .name "KUBERNETES_SERVICE_HOST"}}{{
      $set.metadata.namespace}}/{{$set.metadata.name}} {{or .value ""}}{{"\n"}}{{end}}{{end}}{{end}}{{end}}'
  } | awk 'NF == 2'
}

# The cluster's endpoint is one address, as kubespray sets it without a balancer. That does no harm as long as only
# people use it, but an upgrade writes it into the configuration of kube-proxy.
check_cluster_endpoint() (
  for name in controller-manager scheduler; do
    file=/etc/kubernetes/$name.conf
    url=$(kubeconfig_field "$file" server) || fail_unknown "$file cannot be read, or names no API server."
    refuse_other_plane "The $name of $node_name" "$url"
  done
  network_endpoints | while read -r name url; do
    find_plane_at "$url"
    [ -z "$owner" ] || die "$name uses only $owner ($url), and is cut off while that restarts."
  done || exit
  for url in "$(cluster_setting controlPlaneEndpoint)" "$(kubeconfig_field /etc/kubernetes/admin.conf server)"; do
    find_plane_at "$url"
    [ -n "$owner" ] || continue
    if is_occasion upgrade-control-plane && [ "$owner:${url%%:*}" != "$node_name:https" ]; then
      die "The endpoint $url is the address of $owner alone, so clients lose the API while it restarts."
    fi
    [ "$owner" != "$node_name" ] || [ "$url" = "$api_url" ] ||
      not_verified "The endpoint $url is the address of $owner alone. No part of the cluster was found to use it," \
        "but your own clients may lose the API while it restarts."
  done
)

check_endpoint() (
  use_listing list_planes
  { read -r _ && read -r _; } <"$listing/planes" || not_applicable
  refuse_other_plane "The kubelet of $node_name" "$kubelet_server"
  ! is_control_plane || check_cluster_endpoint
)
