#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Debian hosts with systemd and sshd on one machine, for tests of everything that Quorate does over SSH.
# See README.md, and `hosts.sh help` for the commands.
set -euo pipefail

self=$(readlink -f "$0")
here=${self%/*}
cache=${QUORATE_LAB_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-lab}
source "$here/lib/common.sh"
source "$here/lib/host-image.sh"
source "$here/lib/host-machine.sh"
source "$here/lib/host-systems.sh"
source "$here/lib/host-saved-disk.sh"
source "$here/lib/host-hardened.sh"
source "$here/lib/kubeadm-files.sh"
source "$here/lib/kubeadm-cluster.sh"

usage() {
  cat <<'HELP'
Preparation (root on Debian 12; the results are cached in $QUORATE_LAB_CACHE, by default ~/.cache/quorate-lab)
  QUORATE_LAB_PROFILE              selects the hosts for build, download and up: debian-12 (the default) or newest
  hosts.sh check                   succeed if this machine can run a lab; otherwise print the reason
  hosts.sh build                   build the hosts' root file system and download the packages (2 minutes, once)
  hosts.sh build-kubeadm           pack conda-forge's Kubernetes as debs and images (needs micromamba; `setup DIR kubeadm` does this)
  hosts.sh packages SET            print the paths of a set of packages, the main one first:
                                   etcd (3.5), etcd-old (3.4), haproxy, haproxy-old, patroni (4), tcsh
  hosts.sh download PACKAGE…       print the paths of other Debian packages and their dependencies (NAME, NAME=oldest, NAME/trixie, NAME/sid)

A lab (DIR holds its disks, its SSH key and DIR/ssh_config)
  hosts.sh up DIR [N] [--owner PID]   boot host-1 … host-N (default 3) at 10.78.0.11 …; shut down when PID ends
                  [--spare N]      boot N more hosts, which setup, repository and load ignore
                  [--for SYSTEM]   boot from a saved disk that already has the packages which `setup DIR SYSTEM` installs
  QUORATE_LAB_DISK                 for up: a size such as 1G. The disks are then in memory, can be filled, and are lost at down.
  hosts.sh setup DIR SYSTEM        configure, enable and start etcd, galera, keepalived (2 hosts) or patroni; wait until healthy
  hosts.sh setup DIR patroni 15 [debian|pgdg]   on the profile newest: PostgreSQL 15, with a repository that offers 17, in those folders
  hosts.sh setup DIR kubeadm [NAME]   the same for Kubernetes: three control planes, then workers, as the nodes NAME-1 … (default: host)
  hosts.sh setup DIR ID [ARG…]     the same for the stand-in in stand-ins/ID; its setup.sh describes the arguments
  hosts.sh in DIR COMMAND…         run a program of this machine on the lab's network; no other can reach the hosts
  hosts.sh run DIR I COMMAND…      run a command on host I as root, without SSH
  hosts.sh put DIR I FOLDER FILE…  copy files to host I
  hosts.sh install DIR I PACKAGE…  install what `download` prints on host I
  hosts.sh old-etcd DIR            install Debian 12's etcd 3.4 on every host that has another; `setup DIR etcd` does this
  hosts.sh harden DIR              require a password for sudo, with pam_faillock; mount /var noexec; allow SSH and apt only
                                   through the last host, a jump host with one-time codes and a proxy
  hosts.sh repository DIR FILE…    make these deb files the only apt repository of every host
  hosts.sh down DIR                shut down; the disks stay in DIR for the next `up`

Faults
  hosts.sh off|on DIR I            cut or restore the power
  hosts.sh cut|unplug|mend DIR I   drop all packets silently; take the link down; undo either

Load (after `setup`)
  hosts.sh load DIR                start a writer, and a watcher of the system's availability rule
  hosts.sh verdict DIR             stop both; fail if an acknowledged write is lost or the rule was broken
                   [--outage SECONDS]   allow a planned outage of that length, and no longer pause of the writes
  hosts.sh leader DIR              print the number of the leader, primary or owner of the virtual address

Example (the user is admin, with sudo and no password)
  hosts.sh up /tmp/lab && hosts.sh setup /tmp/lab etcd
  hosts.sh in /tmp/lab ssh -F /tmp/lab/ssh_config host-1 etcdctl member list
  hosts.sh in /tmp/lab quoratectl connect --system etcd --ssh-config /tmp/lab/ssh_config --environment test host-{1,2,3}
  hosts.sh down /tmp/lab
HELP
}

main() {
  local verb=${1:-help}
  shift || true
  select_profile "${QUORATE_LAB_PROFILE:-debian-12}"
  case $verb in
    help | -h | --help) usage ;;
    check | build | build-kubeadm | packages | download) "verb_$verb" "$@" ;;
    up | down | setup | in | run | put | install | old-etcd | harden | repository | off | on | cut | unplug | mend | load | verdict | leader | machine | boot | software)
      (($# > 0)) || die "$verb needs the lab's folder"
      dir=$(readlink -m "$1")
      lab=qh-$(printf %s "$dir" | sha256sum | cut -c 1-8)
      shift
      [[ $verb == up && ! -e $dir/settings ]] || recall
      select_profile "${profile:-$QUORATE_LAB_PROFILE}"
      case $verb in run | put | install | off | on | cut | unplug | mend) require_host "${1:-}" ;; esac
      case $verb in setup | repository | load | leader) hosts=$((hosts - ${spare:-0})) ;; esac
      "verb_$verb" "$@" ;;
    *)
      usage >&2
      exit 2 ;;
  esac
}
main "$@"; exit
