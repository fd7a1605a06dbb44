# SPDX-License-Identifier: GPL-3.0-or-later
# The root file system that all lab hosts share, and the packages that tests upgrade to. Sourced by hosts.sh.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

# Increase a number when its recipe changes, so that an old cache is not used.
readonly root=$cache/hosts-root-r2
readonly debs=$cache/hosts-packages-r1

readonly root_packages=(
  systemd-sysv dbus libpam-systemd mount openssh-server sudo procps iproute2 nftables curl jq python3 supervisor
  nginx-light haproxy keepalived redis-server redis-sentinel postgresql patroni python3-etcd python3-consul
  etcd-server etcd-client openssl rpm gpg gpg-agent gpgv
)

verb_check() {
  local name
  ((EUID == 0)) || die "the host lab needs root"
  [[ $(cat /etc/debian_version 2>/dev/null) == 12* ]] || die "the host lab needs Debian 12"
  for name in mmdebstrap ip ssh ssh-keygen openssl nsenter pgrep /usr/bin/python3; do
    command -v "$name" >/dev/null || die "the host lab needs '$name', which is not installed"
  done
  unshare --net --mount --pid --cgroup --fork true 2>/dev/null || die "this machine does not allow new namespaces"
  [[ -w $(own_cgroup) ]] || die "the host lab needs a writable cgroup v2 hierarchy"
  can_mount_overlay || die "the host lab cannot mount an overlay in ${TMPDIR:-/tmp}; set TMPDIR to a folder on a disk"
}

can_mount_overlay() {
  local trial status=0
  trial=$(mktemp -d)
  mkdir "$trial"/{lower,upper,scratch}
  unshare --mount mount -t overlay overlay -o "lowerdir=$trial/lower,upperdir=$trial/upper,workdir=$trial/scratch" \
    "$trial/lower" 2>/dev/null || status=1
  rm -rf "$trial"
  return "$status"
}

# Prints "URI SUITE" for each of Debian's own repositories that this machine uses.
debian_repositories() {
  # shellcheck disable=SC2016
  apt-get indextargets --format '$(REPO_URI)|$(CODENAME)|$(COMPONENT)|$(ORIGIN)' 'Created-By: Packages' |
    awk -F '|' '$4 == "Debian" && $3 == "main" { print $1, $2 }' | sort -u
}

source_line() { echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $1 $2 main"; }

# Writes bookworm.list with the machine's repositories, and trixie.list with Debian 13 from the same mirror.
write_sources() { # folder
  local uri suite
  [[ -n $(debian_repositories) ]] || apt-get -qq update
  while read -r uri suite; do
    source_line "$uri" "$suite" >>"$1/bookworm.list"
    [[ $suite != bookworm ]] || source_line "$uri" trixie >"$1/trixie.list"
  done < <(debian_repositories)
  [[ -s $1/trixie.list ]] || die "apt knows no repository of Debian 12"
}

build_root() { # work folder
  local new=$1/root
  say "building the hosts' root file system in $root"
  apt-config dump | grep -i '^Acquire::https\?::' >"$1/proxy.conf" || true
  mmdebstrap --quiet --variant=apt --aptopt="$1/proxy.conf" --include="${root_packages[*]}" bookworm "$new" "$1/bookworm.list"
  # Only sshd starts by itself. Masking the other services would keep tests from starting them.
  find "$new/etc/systemd/system" -type l -path '*.wants/*' ! -name ssh.service -delete
  chroot "$new" useradd -m -u 1000 -s /bin/bash -p '*' admin
  echo 'admin ALL=(ALL) NOPASSWD: ALL' >"$new/etc/sudoers.d/admin"
  chmod 440 "$new/etc/sudoers.d/admin"
  rm -rf "$new"/etc/ssh/ssh_host_* "$new"/var/lib/dbus/machine-id "$new"/var/lib/etcd/* \
    "$new"/etc/apt/sources.list "$new"/etc/apt/sources.list.d/* "$new"/etc/apt/apt.conf.d/99mmdebstrap
  : >"$new/etc/resolv.conf"
  mv "$new" "$root"
}

# Runs an apt program on one release, with private package lists and the machine's other settings.
release_apt() { # work folder, release, program, arguments…
  mkdir -p "$1/$2/partial"
  "$3" -qq -o Dir::Etc::sourcelist="$1/$2.list" -o Dir::Etc::sourceparts=/dev/null -o Dir::State::lists="$1/$2" \
    -o Dir::State::status=/dev/null -o Dir::Cache="$1/$2-cache" -o Dir::Etc::preferencesparts=/dev/null \
    -o APT::Sandbox::User=root "${@:4}"
}

download_set() { # work folder, set, release, packages…
  mkdir -p "$1/debs/$2"
  (cd "$1/debs/$2" && release_apt "$1" "$3" apt-get download "${@:4}")
}

# Packages are selected by release, because Debian replaces its revisions.
download_packages() { # work folder
  local release oldest
  say "downloading packages into $debs"
  for release in bookworm trixie; do
    mkdir -p "$1/$release-cache"
    release_apt "$1" "$release" apt-get update
  done
  oldest=$(release_apt "$1" bookworm apt-cache madison haproxy | awk 'END { print $3 }')
  download_set "$1" etcd trixie etcd-server
  download_set "$1" etcd-old bookworm etcd-server
  download_set "$1" patroni trixie patroni python3-ydiff python3-cdiff
  download_set "$1" haproxy bookworm haproxy
  download_set "$1" haproxy-old bookworm "haproxy=$oldest"
  download_set "$1" tcsh bookworm tcsh
  mv "$1/debs" "$debs"
}

verb_build() {
  [[ ! -d $root || ! -d $debs ]] || return 0
  verb_check
  mkdir -p "$cache"
  (
    flock 9
    work=$(mktemp -d "$cache/hosts-work.XXXXXX")
    trap 'rm -rf --one-file-system "$work"' EXIT
    chmod 755 "$work"
    write_sources "$work"
    [[ -d $root ]] || build_root "$work"
    [[ -d $debs ]] || download_packages "$work"
  ) 9>"$cache/hosts.lock"
}

# Prints the files of Debian 12 packages and of the dependencies that the hosts lack. NAME=oldest selects the oldest version,
# and NAME/trixie the file of Debian 13 without its dependencies.
verb_download() { # packages…
  local set work=$cache/hosts-indexes
  set=$debs/$(echo "${root##*/} $*" | sha256sum | cut -c 1-12)
  verb_build
  [[ -d $set ]] || (
    flock 9
    [[ ! -d $set ]] || exit 0
    mkdir -p "$work"/{bookworm,trixie}-cache
    rm -rf "$work"/*.list "$work/debs"
    mkdir -p "$work/debs/new/partial"
    write_sources "$work"
    wanted=()
    release_apt "$work" bookworm apt-get update
    [[ $* != */trixie* ]] || release_apt "$work" trixie apt-get update
    for name; do
      case $name in
        */trixie) download_set "$work" new trixie "${name%/*}" ;;
        *=oldest) wanted+=("${name%=*}=$(release_apt "$work" bookworm apt-cache madison "${name%=*}" | awk 'END { print $3 }')") ;;
        *) wanted+=("$name") ;;
      esac
    done
    release_apt "$work" bookworm apt-get -y --download-only --no-install-recommends --reinstall --allow-downgrades -o Debug::NoLocking=1 \
      -o Dir::State::status="$root/var/lib/dpkg/status" -o Dir::Cache::archives="$work/debs/new" install "${wanted[@]}"
    mv "$work/debs/new" "$set"
  ) 9>"$cache/hosts.lock" >&2
  printf '%s\n' "$set"/*.deb
}

verb_install() { # host packages…
  local files
  files=$("$self" download "${@:2}")
  mapfile -t files <<<"$files"
  verb_run "$1" env DEBIAN_FRONTEND=noninteractive apt-get -qy --allow-downgrades -o Dpkg::Options::=--force-unsafe-io \
    install "${files[@]/#"$cache"//mnt}" </dev/null >"$dir/host-$1/install.log" 2>&1 || die "$(tail "$dir/host-$1/install.log")"
}

verb_packages() { # set
  verb_build
  [[ -n ${1:-} && -d $debs/$1 ]] || die "there is no package set '${1:-}'"
  printf '%s\n' "$debs/$1"/*.deb
}
