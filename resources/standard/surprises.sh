# SPDX-License-Identifier: GPL-3.0-or-later
# Notes on what can change a host although nobody asks for it: settings that end at a reboot, and automatic updates.
# shellcheck shell=sh disable=SC2016,SC2015

# RUNNING SAVED. Prints the first few lines that only the first text has.
lines_not_saved() (
  shown_max=5
  printf '%s\n' "$1" | grep . | grep -vxFe "$2" | head -n "$shown_max" | paste -sd ';' | sed 's/;/; /g'
)

# [--permanent]. Prints "ZONE KIND VALUE" lines.
# Interfaces are left out, because the network manager assigns them at boot.
firewalld_rules() {
  observe firewall-cmd "$@" --list-all-zones | awk '
    /^[^ \t]/ { zone = $1; next }
    $1 == "rule" { $1 = $1; print zone, $0; next }
    $1 ~ /^(services|ports|protocols|sources|source-ports|masquerade):$/ {
      for (n = 2; n <= NF; n++) print zone, $1, $n
    }'
  observe_list firewall-cmd "$@" --direct --get-all-rules
}

# Prints the rules of the input chains in a listing of nft, and of the chains that these call.
nftables_input_rules() {
  awk '
    { sub(/^[ \t]+/, ""); gsub(/counter packets [0-9]+ bytes [0-9]+/, "counter") }
    $1 == "table" { table = $2 " " $3 }
    $1 == "chain" { chain = table " " $2 }
    / hook input / { input[chain] }
    /(jump|goto) [^ ]+$/ && chain in input { input[table " " $NF] }
    /(^| )accept( |$)/ && !/ hook / { rules[chain] = rules[chain] chain ": " $0 "\n" }
    END { for (chain in input) printf "%s", rules[chain] }'
}

# Only what admits packets matters: without a rule that drops them, a node still reaches its peers.
check_permanent_firewall() (
  has_systemd || not_applicable
  if systemctl -q is-active firewalld.service; then
    running=$(firewalld_rules)
    saved=$(firewalld_rules --permanent)
  elif systemctl -q is-enabled nftables.service 2>/dev/null; then
    file=$(service_property ExecStart nftables.service |
      sed -n 's/.*argv.* -f \([^ ]*\) .*/\1/p; s/.*include "\([^"]*\)".*/\1/p')
    unshare --net true 2>/dev/null ||
      not_verified "This host does not allow a private network, in which $file could be loaded."
    # nft prints rules in its own words, so the file is loaded where it has no effect.
    saved=$(observe_list unshare --net sh -ec 'nft -f "$1"; nft list ruleset' sh "$file")
    tables=$(printf '%s\n' "$saved" | sed -n 's/^table \(.*\) {$/\1/p')
    running=$(printf '%s\n' "$tables" | grep . | while read -r family name; do
      observe_list nft list ruleset "$family" | sed -n "/^table $family $name {/,/^}/p"
    done | nftables_input_rules)
    saved=$(printf '%s\n' "$saved" | nftables_input_rules)
  elif have iptables-save &&
    file=$(grep -ls '^\*filter' /etc/iptables/rules.v4 /etc/sysconfig/iptables | grep -m 1 .); then
    running=$(observe_list iptables-save -t filter | grep '^-A INPUT .*-j ACCEPT' || true)
    saved=$(sed 's/^\[[0-9:]*\] //' "$file")
  else
    not_applicable
  fi
  lost=$(lines_not_saved "$running" "$saved")
  [ -z "$lost" ] || die "These firewall rules are not permanent, and end at the reboot: $lost."
)

check_permanent_selinux() (
  [ -e /etc/selinux/config ] && have getenforce || not_applicable
  running=$(observe getenforce | tr '[:upper:]' '[:lower:]')
  saved=$(observe sed -n 's/^SELINUX=//p' /etc/selinux/config | tr -d '"' | tr '[:upper:]' '[:lower:]')
  [ "$running" != disabled ] || not_applicable
  [ "$running" = "$saved" ] || die "SELinux is $running now, but will be $saved after the reboot."
  have semanage || not_verified "semanage is not installed, so SELinux's booleans were not compared."
  changed=$(observe semanage boolean -l -n | tr -d '(,)' | awk '$2 != $3 { print $1 }' | paste -sd ' ')
  [ -z "$changed" ] || die "These SELinux booleans are not permanent, and change at the reboot: $changed."
)

check_automatic_updates() (
  has_systemd || not_applicable
  timers='dnf-automatic-install.timer'
  ! grep -qsiE '^apply_updates *= *(yes|true|1)' /etc/dnf/automatic.conf ||
    timers="$timers dnf-automatic.timer dnf5-automatic.timer"
  if have unattended-upgrade; then
    case $(observe apt-config dump | sed -n 's/^APT::Periodic::Unattended-Upgrade "\(.*\)";/\1/p') in
      '' | 0) ;;
      *) timers="$timers apt-daily-upgrade.timer" ;;
    esac
  fi
  for timer in $timers; do
    systemctl -q is-active -- "$timer" || continue
    ! have needrestart ||
      die "$timer installs updates by itself, and needrestart may then restart this member during the run."
    die "$timer installs updates by itself, which may restart this member during the run."
  done
)
