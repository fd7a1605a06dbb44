#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds kube-apiserver, kube-controller-manager, kube-scheduler and kubemark (hollow kubelets) from Debian's source
# package into a cache outside the tree and prints the folder; kubectl of the same version, for benchmarks, is unpacked
# beside them and not installed. About 5 minutes on 2 cores; a second call has nothing to do. Needs root on Debian 12
# with the packages that ./dev calls lab_packages. Apt's own configuration is not touched: lists and sources of its own
# live below the cache while it builds. Where micromamba is installed, the three servers are conda-forge's current ones,
# and only kubemark, which nobody packages, is compiled. Debian 13's etcd is unpacked there too, as etcd-3.5.
#   build-kube.sh            build what is missing, print the folder
#   build-kube.sh --check    print the folder and succeed only if everything is there
set -euo pipefail

readonly kube_version=1.20.2
# Counts up when this recipe changes, so that an old cache is not taken for a new one.
readonly recipe=5
readonly prebuilt_version='>=1.33,<1.35'
readonly programs=(kube-apiserver kube-controller-manager kube-scheduler kubemark)

cache=${QUORATE_LAB_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-lab}
bin=$cache/kube-r$recipe

say() { printf 'build-kube: %s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

complete() {
  local name
  for name in "${programs[@]}" kubectl etcd-3.5; do
    [[ -x $bin/$name ]] || return 1
  done
}

# Downloads a binary package and unpacks it into $work/NAME without installing it.
unpack() {
  mkdir "$work/$1"
  (cd "$work/$1" && apt-get -q -o APT::Sandbox::User=root download "$1" && dpkg-deb --extract ./*.deb .)
}

# The reflect2 that Kubernetes 1.20 brings iterates over maps as Go did before 1.18; with a later Go it overwrites
# memory that is not its own, and API servers fall at random. Debian has the release that knows both.
mend_reflect2() { # source tree
  local package=golang-github-modern-go-reflect2-dev place=github.com/modern-go/reflect2
  unpack "$package"
  rm -r "$1/vendor/$place"
  cp -r "$work/$package/usr/share/gocode/src/$place" "$1/vendor/$place"
  rm -f "$1/vendor/$place"/*_test.go
}

# All hollow kubelets of a machine name the socket of their noted-down runtime alike, below /tmp. One that starts while
# another replaces that socket finds none and ends, or speaks to the other's runtime. Each gets its own, in its TMPDIR.
part_sockets() { # source tree
  local file=$1/pkg/kubelet/cri/remote/fake/endpoint.go
  grep -q '^package fake$' "$file" || { say "the fake runtime's endpoint is not where it was: $file"; return 1; }
  cat >"$file" <<'GO'
package fake

import (
	"os"
	"path/filepath"
)

// GenerateEndpoint returns the socket of this process's own runtime.
func GenerateEndpoint() (string, error) {
	return "unix://" + filepath.Join(os.TempDir(), "runtime.sock"), nil
}
GO
}

# Fails where they cannot be had; then they are compiled.
fetch_servers() {
  command -v micromamba >/dev/null &&
    timeout 300 micromamba create -q -y -r "$work/mamba" -p "$work/servers" --override-channels -c conda-forge --no-deps \
      "kubernetes-server$prebuilt_version" &&
    cp "$work"/servers/bin/kube-{apiserver,controller-manager,scheduler} "$work/bin/"
}

# Of what `make` generates from the API's types only their description is not in the source package.
generate_less() { # source tree, what is still generated
  local file=$1/Makefile.generated_files
  grep -q '^generated_files: .*gen_openapi' "$file" || { say "the list of what is generated has changed: $file"; return 1; }
  sed -i "s/^generated_files: .*/generated_files: $2/" "$file"
}

compile() {
  local tree=$work/src/k8s.io/kubernetes
  local missing=("${programs[@]}") generated=gen_openapi flags=-dwarf=false
  mkdir -p "$work/src/k8s.io" "$work/bin"
  if fetch_servers; then
    missing=(kubemark) generated= flags+=" -N -l" # a hollow kubelet has little to do: it needs no optimising
  fi
  mv "$work"/source/kubernetes-1.20* "$tree"
  mend_reflect2 "$tree"
  part_sockets "$tree"
  generate_less "$tree" "$generated"
  cat >"$work/version" <<VERSION
KUBE_GIT_COMMIT=0000000000000000000000000000000000000000
KUBE_GIT_TREE_STATE=clean
KUBE_GIT_VERSION=v$kube_version
KUBE_GIT_MAJOR=1
KUBE_GIT_MINOR=20
VERSION
  # Nothing of the caller's Go settings, home or build flags may leak in. The override puts kubemark into the same Go
  # build as the others, which halves the time; without debug information and with a compiler that seldom collects its
  # garbage it takes a quarter less.
  (cd "$tree" && env -i PATH="/usr/lib/go-1.19/bin:/usr/sbin:/usr/bin:/sbin:/bin" HOME="$work" GOPATH="$work" LANG=C \
    TMPDIR="$work" CGO_ENABLED=0 KUBE_STATIC_OVERRIDES=kubemark KUBE_GIT_VERSION_FILE="$work/version" \
    GOGC=800 GOGCFLAGS="all=$flags" \
    make WHAT="${missing[*]/#/cmd/}")
  local arch name
  arch=$(dpkg --print-architecture)
  for name in "${missing[@]}"; do
    cp "$tree/_output/local/bin/linux/$arch/$name" "$work/bin/"
  done
  "$work/bin/kube-apiserver" --version
}

# Debian's own, which must not be installed where another kubectl is.
unpack_client() {
  unpack kubernetes-client
  cp "$work/kubernetes-client/usr/bin/kubectl" "$work/bin/"
}

# The first release that can serve gRPC alone on its client port, as k3s and RKE2 have it do.
unpack_etcd() {
  source "$(dirname "$(readlink -f "$0")")/lib/host-image.sh"
  mkdir -p "$work"/{bin,etcd/trixie-cache}
  write_sources "$work/etcd"
  release_apt "$work/etcd" trixie apt-get update
  download_set "$work/etcd" etcd trixie etcd-server
  dpkg-deb --extract "$work"/etcd/debs/etcd/*.deb "$work/etcd/files"
  cp "$work/etcd/files/usr/bin/etcd" "$work/bin/etcd-3.5"
}

if complete; then
  echo "$bin"
  exit 0
fi
[[ ${1:-} != --check ]] || { say "not built yet: $bin"; exit 1; }
((EUID == 0)) || { say "needs root"; exit 1; }

mkdir -p "$cache"
exec 8>"$cache/lock"
flock 8
if ! complete; then
  work=$(mktemp -d "$cache/build.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  say "building Kubernetes $kube_version from Debian's source package, log in $cache/build.log"
  # In the background, because `set -e` does not hold on the left of `||`.
  ("$(dirname "$0")/../../installer/debian-source.sh" "$work/source" kubernetes; unpack_etcd & compile; unpack_client; wait $!) >"$cache/build.log" 2>&1 &
  wait $! || { tail -n 15 "$cache/build.log" >&2; exit 1; }
  rm -rf "$bin"
  mv "$work/bin" "$bin"
fi
echo "$bin"
