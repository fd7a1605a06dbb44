# SPDX-License-Identifier: GPL-3.0-or-later
# The services that Quorate offers to connect when it knows no system on a host.
# shellcheck shell=sh disable=SC2016 # the package managers expand these

# NAME. Succeeds for a part of the operating system, an agent of the hypervisor or cloud, or a job of Quorate.
is_base_service() {
  case $1 in
    systemd-* | dbus* | user@* | *getty* | ssh | sshd | ssh@* | sshd@* | quorate-* | run-*) ;;
    cron | crond | anacron | atd | rsyslog | syslog* | auditd | polkit* | rngd | haveged | irqbalance | tuned) ;;
    chrony | chronyd | ntp | ntpd | ntpsec | NetworkManager* | networking | networkd-* | ifup@* | wicked*) ;;
    dhcpcd* | wpa_supplicant | ModemManager | avahi-daemon | firewalld | nscd | sssd* | gssproxy | rpcbind) ;;
    udisks2 | upower | accounts-daemon | acpid | multipathd | iscsid | lvm2-* | mdmonitor | smart* | uuidd) ;;
    unattended-upgrades | packagekit | snapd | fwupd | rhsmcertd | mcelog | libstoragemgmt | thermald) ;;
    qemu-guest-agent | open-vm-tools | vmtoolsd | vgauth* | cloud-* | google-*-agent | *amazon-ssm-agent) ;;
    waagent | walinuxagent | hv-*-daemon | hyperv*) ;;
    *) return 1 ;;
  esac
}

# UNIT. Prints the name and version of the package that contains the unit's file.
service_package() (
  file=$(service_property FragmentPath "$1") || exit 0
  owner=$(package_owner "$file") || exit 0
  case $owner in
    deb*) dpkg-query --show --showformat '${Package} ${Version}\n' -- "${owner#* }" ;;
    rpm*) rpm -q --qf '%{NAME} %{VERSION}\n' -- "${owner#* }" ;;
  esac | head -n 1
)

# Prints "NAME|PACKAGE VERSION|PORTS" for each running service. The ports are "?" if they cannot be read.
host_services() (
  set -f
  listed=$(systemctl list-units --full --plain --no-legend --type=service --state=running) || exit
  sockets=$(host_ports 2>/dev/null) || sockets='?'
  for id in $(printf '%s\n' "$listed" | awk '$1 ~ /\.service$/ { print $1 }'); do
    if is_base_service "${id%.service}"; then continue; fi
    ports=$(printf '%s\n' "$sockets" |
      q_id=$id awk '$0 == "?" || $2 == ENVIRON["q_id"] { sub(/.*\//, "", $1); print $1 }' | sort -nu | tr '\n' ' ')
    printf '%s|%s|%s\n' "${id%.service}" "$(service_package "$id" 2>/dev/null)" "$ports"
  done
)
