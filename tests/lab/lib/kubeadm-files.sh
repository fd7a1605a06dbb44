# SPDX-License-Identifier: GPL-3.0-or-later
# Packs conda-forge's Kubernetes into deb repositories and container images. Sourced by hosts.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

# Increase the number when the recipe changes. The hosts see this folder below /mnt.
readonly kubeadm_files=$cache/kubeadm-r1 kubernetes_versions=(1.33.4 1.34.3)

pack_deb() { # work folder, version, name
  local tree=$1/deb repository=$1/files/v${2%.*}/deb
  local units=$tree/usr/lib/systemd/system file=$repository/$3_$2-1.1_amd64.deb
  mkdir -p "$tree"/{DEBIAN,usr/bin} "$units/kubelet.service.d" "$repository"
  install -m 755 "$1/$2/bin/$3" "$tree/usr/bin/"
  printf 'Package: %s\nVersion: %s-1.1\nArchitecture: amd64\nMaintainer: Lab\nDescription: Kubernetes\n' "$3" "$2" >"$tree/DEBIAN/control"
  [[ $3 != kubelet ]] || printf '%s\n' '[Unit]' After=containerd.service StartLimitIntervalSec=0 '[Service]' ExecStart=/usr/bin/kubelet \
    Restart=always RestartSec=3 '[Install]' WantedBy=multi-user.target >"$units/kubelet.service"
  [[ $3 != kubeadm ]] || cat >"$units/kubelet.service.d/10-kubeadm.conf" <<'UNIT'
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \
  --config=/var/lib/kubelet/config.yaml $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
UNIT
  dpkg-deb -Znone --build "$tree" "$file" >/dev/null
  index_debs "$file" >>"$repository/Packages"
  rm -r "$tree"
}

# Moves a file into the registry under its digest, and prints its descriptor.
store_blob() { # work folder, file, type
  local digest
  digest=sha256:$(sha256sum <"$2" | cut -c 1-64)
  printf '{"mediaType":"application/vnd.oci.image.%s","digest":"%s","size":%s}' "$3" "$digest" "$(stat -c %s "$2")"
  mv "$2" "$1/files/registry/$digest"
}

pack_image() { # work folder, name:tag, command as JSON, programs…
  local tree=$1/image manifest=$1/files/registry/$2 layer config
  mkdir -p "$tree"/{usr/local/bin,tmp} "${manifest%/*}"
  cp -L "${@:4}" "$tree/usr/local/bin/"
  # conda-forge's programs need the loader even where ldd calls them static.
  { ldd "${@:4}" /bin/true 2>/dev/null || true; } | grep -o '[[:space:]]/[^ ]*' | sort -u | xargs cp -L --parents -t "$tree"
  tar -C "$tree" -cf "$1/blob" .
  layer=$(store_blob "$1" "$1/blob" layer.v1.tar)
  jq -c --argjson command "$3" '{architecture: "amd64", os: "linux", config: {Env: ["PATH=/usr/local/bin"], Entrypoint: $command},
    rootfs: {type: "layers", diff_ids: [.digest]}}' <<<"$layer" >"$1/blob"
  config=$(store_blob "$1" "$1/blob" config.v1+json)
  echo "{\"schemaVersion\":2,\"config\":$config,\"layers\":[$layer]}" | tee "$manifest" >"$1/blob"
  store_blob "$1" "$1/blob" manifest.v1+json >/dev/null
  rm -r "$tree"
}

pack_kubernetes() { # work folder
  local version name file etcd
  for version in "${kubernetes_versions[@]}"; do
    micromamba create -qy -p "$1/$version" --override-channels -c conda-forge kubernetes-{server,client}="$version" >&2 ||
      die "conda-forge did not supply Kubernetes $version"
    for name in kube{adm,let,ctl}; do pack_deb "$1" "$version" "$name"; done
    for name in kube-{apiserver,controller-manager,scheduler}; do pack_image "$1" "$name:v$version" "[\"$name\"]" "$1/$version/bin/$name"; done
  done
  for file in $("$self" download etcd-{server,client}/sid busybox-static/trixie); do dpkg-deb --extract "$file" "$1/debian"; done
  etcd=$("$1/debian/usr/bin/etcd" --version | sed -n 's/^etcd Version: //p')
  echo "$etcd" >"$1/files/etcd-version"
  pack_image "$1" "etcd:$etcd" '["etcd"]' "$1"/debian/usr/bin/etcd*
  # As process 1, sleep would ignore SIGTERM and hold up every shutdown. kubeadm's test Job passes -v, and expects it to end.
  for version in 3.10 3.10.1; do
    pack_image "$1" "pause:$version" '["busybox","sh","-c","trap exit TERM; [ $# = 1 ] || sleep 2147483647 & wait","pause"]' "$1/debian/usr/bin/busybox"
  done
}

verb_build-kubeadm() {
  [[ ! -d $kubeadm_files ]] || return 0
  command -v micromamba >/dev/null || die "the kubeadm lab needs micromamba, to get Kubernetes from conda-forge"
  verb_build
  (
    flock 9
    [[ ! -d $kubeadm_files ]] || exit 0
    umask 022
    work=$(mktemp -d "$cache/hosts-work.XXXXXX")
    trap 'rm -rf --one-file-system "$work"' EXIT
    pack_kubernetes "$work"
    mv "$work/files" "$kubeadm_files"
  ) 9>"$cache/kubeadm.lock"
}
