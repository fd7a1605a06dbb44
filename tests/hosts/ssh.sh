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
  ctl --password-stdin backup create --backup-folder backups --yes <<<"$password"
  [[ -n $(find backups -type f -name '*etcd-snapshot.db' -size +1k) ]] || fail "no snapshot was downloaded"
  grep -q 'ssh: .* host-1: upload ' "$home"/logs/quoratectl*.log || fail "the upload was not logged"
  expect_no_match "the password was stored" -rlF s3cret "$home" backups lab/host-1/upper/var/{lib/quorate,log}

  note "a changed host key"
  on 1 'cd /etc/ssh; rm ssh_host_ed25519_key*; ssh-keygen -q -t ed25519 -N "" -f ssh_host_ed25519_key; systemctl restart ssh'
  cp lab/known_hosts known_hosts.before
  refused host-key-changed --password-stdin status <<<"$password"
  expect_output 'host key of host-1 has changed'
  cmp lab/known_hosts known_hosts.before
}

# ---------------------------------------------------------------------------------------------------- company hosts

# Three etcd members behind the jump host host-4.
start_hardened() { # deb files for the repository…
  hosts=$(seq 3)
  lab up 3 --spare 1 --owner $$
  printf '%s\n' "${ssh_options[@]}" >>lab/ssh_config
  lab setup etcd
  lab harden "$@"
  cp lab/password passwords
  mkdir tmp
  export TMPDIR=$folder/tmp
  note "the lab is up"
}

readonly operator=$source_dir/tests/hosts/type-answers.py

# Runs quoratectl in a terminal. The operator takes $typing seconds for each answer.
typed() {
  local status=0
  note "quoratectl $*"
  lab in "$operator" "${typing:-0}" passwords lab/codes "$quoratectl" --home "$home" "$@" >"$output" || status=$?
  cut -c 1-300 "$output" | tail -n 25 | sed 's/^/        /'
  record_crash "$status" "$*"
}
connect_typed() { typed connect --system etcd --ssh-config "$folder/lab/ssh_config" --environment test host-{1,2,3}; }

# Starts `status --watch` in a terminal; kill_watch ends it with SIGKILL.
start_watch() {
  "$lab_script" in "$folder/lab" "$operator" "${typing:-0}" passwords lab/codes "$quoratectl" --home "$home" --json status --watch \
    >driver.log &
  driver=$!
}
kill_watch() {
  kill "$driver"
  exits 137 reap_driver >/dev/null
  await "ssh to end" has_no_ssh
}
watch_shows() { grep '^{' driver.log | tail -n 1 | jq -en --argjson count "$1" '[input.nodes[] | select(.state == "ready")] | length == $count'; }
has_no_ssh() {
  local status=0
  pgrep -af -- "-F $folder/lab/ssh_config|-S $folder/tmp" || status=$?
  ((status == 1))
}
has_no_socket() { find tmp -mindepth 1 -type d >sockets && [[ ! -s sockets ]]; }

expect_prompts() { # codes passwords
  expect_equal "prompts for codes and for sudo passwords" \
    "$(awk '/One-time/ { ++codes } /^sudo password/ { ++passwords } END { print codes + 0, passwords + 0 }' "$output")" "$*"
}

has_no_login() { on "$1" '! pgrep -f "^sudo |^sshd(-session)?: admin"'; }

# Compares the failed logins on all hosts since the last call.
expect_failed_logins() {
  local host count=0
  for host in $hosts 4; do
    await "the logins on host-$host to end" has_no_login "$host"
    count=$((count + $(on "$host" 'faillock --dir /var/lib/faillock --user admin; rm -f /var/lib/faillock/*' | awk '/ V$/' | wc -l)))
  done
  expect_equal "failed logins" "$count" "$1"
}

configure_sshd() { # hosts lines…
  on_each "$1" "printf '%s\n' $(printf '%q ' "${@:2}") >/etc/ssh/sshd_config.d/hardened.conf
    systemctl reset-failed ssh; systemctl restart ssh"
}

# `status` with the password on standard input shows the reason for host-3, and the other hosts as ready.
expect_third_refuses() { # pattern
  ctl --password-stdin status <lab/password || true
  expect_equal "the states" "$(awk '/^host-[1-3]  / { print $2 }' "$output" | xargs)" 'Ready Ready Unknown'
  expect_output "$1"
}

case_hardened_upgrade() {
  local deb
  deb=$(packages etcd)
  start_hardened
  on 1 'cp /bin/true /var/lib/true; ! /var/lib/true 2>/dev/null' || fail "/var allows programs"
  connect_typed
  expect_prompts 1 1
  lab load
  typed package stage "$deb" --sha256 "$(sha256 "$deb")"
  expect_prompts 1 1
  typed plan --procedure etcd-upgrade --package "$deb" --param stabilisation="$stabilisation" -o plan.yaml
  typed upgrade --plan plan.yaml --yes
  expect_prompts 1 1
  expect_etcd_version 3.5
  [[ -n $(find . -path ./lab -prune -o -name '*etcd-snapshot.db' -size +1k -print) ]] || fail "no snapshot was downloaded"
  expect_unharmed
  expect_failed_logins 0
  await "ssh to end" has_no_ssh
  has_no_socket || fail "a control socket was left behind"
  expect_no_match "the password was stored" -rlFf lab/password "$home" lab/host-*/upper/var/log
}

# Updates come through the proxy, and every host reboots.
case_hardened_patch_os() {
  local host
  start_hardened "$(update_of supervisor 99)"
  # A service makes the hardened mounts, so only a boot shows that they come back.
  for host in $hosts; do
    lab off "$host"
    lab on "$host"
  done
  trace reboot systemctl reboot
  connect_typed
  typed plan --procedure etcd-patch-os --param stabilisation="$stabilisation" -o plan.yaml
  typed upgrade --plan plan.yaml --yes
  expect_prompts 1 1
  expect_once_each reboot
  on_each "$hosts" 'dpkg-query -W supervisor | grep -w 99'
  expect_failed_logins 0
}

case_sudo() {
  start_hardened
  configure_sshd 4 'MaxStartups 10'
  connect_typed

  note "from cron"
  for _ in 1 2 3; do refused prompt-declined status </dev/null; done
  expect_failed_logins 0

  note "a wrong password"
  refused prompt-declined --password-stdin status <<<wrong
  expect_failed_logins 1
  { echo wrong && cat lab/password; } >passwords
  typed status
  expect_prompts 0 2
  expect_failed_logins 1

  note "one host has another password, and the first is the slowest"
  lab run 3 chpasswd <<<admin:other
  on 1 'echo "sleep 0.5" >~admin/.bashrc'
  expect_third_refuses 'host-3 rejected'
  expect_failed_logins 1
  lab run 3 chpasswd <<<"admin:$(<lab/password)"
  on 1 'rm ~admin/.bashrc'

  note "sudo for named commands only"
  for rule in 'NOPASSWD: /usr/bin/systemctl' /usr/bin/systemctl; do
    on 3 "echo 'admin ALL=(ALL) $rule' >/etc/sudoers.d/admin"
    expect_third_refuses 'may not run sh with sudo on host-3'
  done
  on 3 "echo 'admin ALL=(ALL) NOPASSWD: /usr/bin/systemctl' >/etc/sudoers.d/admin"
  exits 1 typed connect --system etcd --ssh-config "$folder/lab/ssh_config" --environment test host-3
  expect_output 'may not run sh'
  expect_prompts 0 0
  on 3 "echo 'admin ALL=(ALL) ALL' >/etc/sudoers.d/admin"

  note "an expired password, and an expired account"
  on 3 'chage -d 0 admin'
  expect_third_refuses 'password on host-3 has expired'
  on 3 'chage -d -1 -E 1 admin'
  expect_third_refuses 'account on host-3 has expired'
  on 3 'chage -E -1 admin'

  note "a second factor"
  lab install 3 libpam-oath tinyproxy-bin
  on 4 'cat /etc/users.oath' | lab run 3 tee /etc/users.oath >/dev/null
  on 3 'sed -i "s|sufficient pam_unix.so|[success=ok default=1] pam_unix.so\nauth sufficient pam_oath.so usersfile=/etc/users.oath|" /etc/pam.d/common-auth'
  typed status
  expect_prompts 1 1
  expect_no_match "the request for a code was taken for a rejection" 'Authentication failed' "$output"
  expect_third_refuses 'host-3 prompted .*One-time'
  expect_failed_logins 0

  note "a locked account"
  on 3 'echo "deny = 1" >>/etc/security/faillock.conf; echo wrong | runuser -u admin -- sudo -S true 2>/dev/null || true'
  expect_third_refuses 'sudo failed on host-3.*locked'
}

# sudo-rs does not prompt again after a failure that pam_faillock has counted, and it counts a refused -n too.
case_sudo_rs() {
  start_hardened
  configure_sshd 4 'MaxStartups 10'
  on 1 'sudo -V 2>&1 | grep ^sudo-rs'
  connect_typed
  for _ in 1 2 3; do refused prompt-declined status </dev/null; done
  expect_failed_logins 0
  refused sudo-denied --password-stdin status <<<wrong
  expect_output 'Check the password'
  expect_failed_logins 1
  ctl --password-stdin status <lab/password
  on 3 "echo 'admin ALL=(ALL) NOPASSWD: /usr/bin/systemctl' >/etc/sudoers.d/admin"
  expect_third_refuses 'may not run sh with sudo on host-3'
  expect_failed_logins 0
}

case_passwords() {
  start_hardened
  configure_sshd 4 'MaxStartups 10'
  connect_typed
  on 1 'ln -sf bash /bin/sh' # as on Red Hat
  for method in password keyboard-interactive; do
    note "SSH with $method"
    configure_sshd "$hosts" 'KbdInteractiveAuthentication yes' "AuthenticationMethods $method"
    refused prompt-declined status </dev/null
    typing=$patience start_watch
    await "a prompt" grep -q 'Signing in' driver.log
    kill_watch
    expect_failed_logins 0
    refused prompt-declined --password-stdin status <<<wrong
    expect_failed_logins 1
    ctl --password-stdin status <lab/password
  done
  on 3 'chage -d 0 admin'
  expect_third_refuses 'password on host-3 has expired'
  expect_failed_logins 0

  note "a denial with LogLevel QUIET"
  printf 'Host *\n  LogLevel QUIET\n' >>lab/ssh_config
  configure_sshd 3 'AuthenticationMethods publickey' 'AuthorizedKeysFile none'
  expect_third_refuses 'host-3 denied the SSH login'
}

case_jump_host() {
  start_hardened
  on_each "$hosts" 'echo "admin ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/admin'
  note "typing takes longer than connecting may"
  typing=12 connect_typed
  expect_prompts 1 0
  refused prompt-declined status </dev/null

  note "a silent host does not cost another code, and kill -9 leaves nothing behind"
  lab cut 3
  start_watch
  await "host-3 to time out" grep -q 'host-3 through the jump host' driver.log
  lab mend 3
  await "three nodes" watch_shows 3
  expect_equal "the mode of the socket's folder" "$(find tmp -mindepth 1 -type d -printf %m)" 700
  kill_watch
  expect_prompts 1 0
  await "the socket to be removed" has_no_socket

  note "ProxyCommand"
  cp lab/ssh_config with-jump
  sed -i "s|ProxyJump host-4|ProxyCommand ssh -F $folder/lab/ssh_config -q -W %h:%p host-4|" lab/ssh_config
  typed status
  expect_prompts 1 0

  note "without sharing, as on Windows"
  sed -i 's|ProxyCommand ssh|ProxyCommand env ssh|' lab/ssh_config
  typing=11 typed status
  expect_prompts 3 0

  note "the user's own shared connection serves several commands"
  printf 'Host host-4\n  ControlMaster auto\n  ControlPath %s/own\n  ControlPersist 60\n' "$folder" | cat with-jump - >lab/ssh_config
  typed status
  expect_prompts 1 0
  ctl status </dev/null
  ssh -F lab/ssh_config -O exit host-4
  cp with-jump lab/ssh_config
  expect_failed_logins 0

  note "somebody else's login fills MaxStartups for a moment"
  configure_sshd 4 'MaxStartups 1'
  on 4 'systemd-run -q --unit other bash -c "exec 3<>/dev/tcp/127.0.0.1/22; read -r <&3; touch /run/busy; exec cat <&3"'
  await "the other login" on 4 'test -e /run/busy'
  ctl_start status
  # shellcheck disable=SC2016
  await "a dropped connection" on 4 'journalctl _PID="$(cat /run/sshd.pid)" | grep -i "drop connection.*MaxStartups"'
  on 4 'systemctl stop other'
  ctl_wait
}

run_case "$@"
