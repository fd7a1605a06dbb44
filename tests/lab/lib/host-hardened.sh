# SPDX-License-Identifier: GPL-3.0-or-later
# Makes lab hosts as strict as a company's. Sourced by hosts.sh.
# The last host becomes the jump host and the proxy. DIR/password holds the sudo password, and DIR/codes the one-time codes in order.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

# Prints the first HOTP codes (RFC 4226) of a key.
one_time_codes() { # key in hex
  /usr/bin/python3 - "$1" <<'PYTHON'
import hmac, sys
for counter in range(100):
    digest = hmac.digest(bytes.fromhex(sys.argv[1]), counter.to_bytes(8), "sha1")
    print(f"{(int.from_bytes(digest[digest[-1] % 16:][:4]) & 0x7FFFFFFF) % 10**6:06}")
PYTHON
}

# Three failed logins lock the account. They are counted across reboots, and a later success does not erase them.
count_failed_logins() { # host, PAM module and its options
  verb_run "$1" sh -es "$2" <<'SCRIPT'
mkdir -p /var/lib/faillock
echo 'dir = /var/lib/faillock' >/etc/security/faillock.conf
printf 'auth %s\n' 'requisite pam_faillock.so preauth' "sufficient $1" '[default=die] pam_faillock.so authfail' >/etc/pam.d/common-auth
SCRIPT
}

harden_jump_host() { # host
  local key
  key=$(openssl rand -hex 20)
  one_time_codes "$key" >"$dir/codes"
  verb_install "$1" libpam-oath tinyproxy-bin
  count_failed_logins "$1" 'pam_oath.so usersfile=/etc/users.oath window=5'
  verb_run "$1" sh -es "$key" <<'SCRIPT'
(umask 077 && echo "HOTP admin - $1" >/etc/users.oath)
printf '%s\n' 'KbdInteractiveAuthentication yes' 'AuthenticationMethods publickey,keyboard-interactive' 'MaxStartups 1' \
  'MaxSessions 0' >/etc/ssh/sshd_config.d/hardened.conf
echo '127.0.0.1 repository.test' >>/etc/hosts
echo 'server { listen 127.0.0.1:80; root /srv/repository; }' >/etc/nginx/sites-available/default
echo 'Port 3128' >/etc/tinyproxy.conf
printf '%s\n' '[Service]' 'ExecStart=tinyproxy -d -c /etc/tinyproxy.conf' '[Install]' 'WantedBy=multi-user.target' \
  >/etc/systemd/system/proxy.service
systemctl -q enable --now proxy nginx
systemctl restart ssh
SCRIPT
}

harden_node() { # host
  verb_run "$1" chpasswd <<<"admin:$(<"$dir/password")"
  count_failed_logins "$1" pam_unix.so
  verb_run "$1" sh -es "$(host_address "$hosts")" <<'SCRIPT'
printf '%s\n' 'admin ALL=(ALL) ALL' 'Defaults env_keep += "http_proxy"' >/etc/sudoers.d/admin
echo "http_proxy=http://$1:3128" >>/etc/environment
echo 'deb [trusted=yes] http://repository.test/ ./' >/etc/apt/sources.list
# dpkg runs the scripts of packages from its own folder, so no Debian host can do without that exception.
cat >/etc/systemd/system/hardening.service <<UNIT
[Unit]
Before=ssh.service
[Service]
Type=oneshot
ExecStart=mount --bind -o noexec /var /var
ExecStart=mount --bind /var/lib/dpkg /var/lib/dpkg
ExecStart=mount -o remount,bind,exec /var/lib/dpkg
ExecStart=nft "table ip hardening { chain input { type filter hook input priority 0; tcp dport 22 ip saddr != $1 drop; }; }"
[Install]
WantedBy=multi-user.target
UNIT
systemctl -q enable --now hardening
SCRIPT
  printf 'Host host-%s\n  ProxyJump host-%s\n' "$1" "$hosts" >>"$dir/ssh_config"
}

harden_host() { if (($1 == hosts)); then harden_jump_host "$1"; else harden_node "$1"; fi; }

verb_harden() { # deb files for the repository behind the proxy…
  ((${spare:-0} > 0)) || die "the jump host is missing; start the lab with --spare 1"
  openssl rand -base64 12 >"$dir/password"
  verb_repository "$@"
  on_all_hosts harden_host
}
