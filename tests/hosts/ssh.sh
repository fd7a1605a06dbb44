#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Hosts whose SSH access is unusual.
source "$(dirname "$0")/lib.sh"

readonly password='s3cret "$(word)'

case_oddities() {
  start_lab 1 etcd
  local deb
  deb=$(packages etcd)
  note "a banner, a noisy .bashrc, and a /tmp from which nothing can be executed"
  on 1 'echo "Authorised users only." >/etc/banner; echo "Banner /etc/banner" >/etc/ssh/sshd_config.d/banner.conf
    systemctl restart ssh
    mount -t tmpfs -o noexec tmpfs /tmp
    echo "echo Welcome; printf \"{no newline\"; echo A warning >&2" >~admin/.bashrc'
  # A shared connection in the user's configuration must not be used. Its path is too long to work.
  printf 'Host *\n  ControlMaster auto\n  ControlPath %s/%0120d\n' "$folder" 0 >>lab/ssh_config
  connect etcd
  stage "$deb"

  note "tcsh as the login shell"
  lab put 1 /var/tmp "$(packages tcsh)"
  on 1 'dpkg -i /var/tmp/tcsh_*.deb >/dev/null; chsh -s /usr/bin/tcsh admin; echo "echo Welcome" >~admin/.cshrc
    rm -r /var/lib/quorate'
  await_healthy
  stage "$deb"

  note "sudo with a password"
  lab run 1 chpasswd <<<"admin:$password"
  on 1 'echo "admin ALL=(ALL) ALL" >/etc/sudoers.d/admin; rm -r /var/lib/quorate'
  refused prompt-declined status </dev/null
  expect_output 'sudo|password'
  refused prompt-declined --password-stdin status <<<wrong
  expect_output 'sudo|password'
  ctl --password-stdin package stage "$deb" --sha256 "$(sha256 "$deb")" <<<"$password"
  ctl --password-stdin backup take --backup-folder backups --yes <<<"$password"
  [[ -n $(find backups -type f -name '*etcd-snapshot.db' -size +1k) ]] || fail "no snapshot was downloaded"
  grep -q 'ssh: .* host-1: upload ' "$home"/logs/quoratectl*.log || fail "the upload was not logged"
  ! grep -rlF s3cret "$home" backups lab/host-1/upper/var/{lib/quorate,log} || fail "the password was stored"

  note "a changed host key"
  on 1 'cd /etc/ssh; rm ssh_host_ed25519_key*; ssh-keygen -q -t ed25519 -N "" -f ssh_host_ed25519_key; systemctl restart ssh'
  cp lab/known_hosts known_hosts.before
  refused host-key-changed --password-stdin status <<<"$password"
  expect_output 'host key of host-1 has changed'
  cmp lab/known_hosts known_hosts.before
}

run_case "$@"
