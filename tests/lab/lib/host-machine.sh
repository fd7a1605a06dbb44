# SPDX-License-Identifier: GPL-3.0-or-later
# Power, network and disks of lab hosts. Sourced by hosts.sh; $dir is the lab's folder and $lab its network namespace.
# shellcheck shell=bash disable=SC2154 # hosts.sh sets the variables

# A host must not set the machine's clock or touch the modules, devices and log of its kernel.
readonly dropped_capabilities=-sys_time,-sys_module,-sys_rawio,-syslog,-wake_alarm,-mknod

all_hosts() { seq "$hosts"; }
host_address() { echo "10.78.0.$((10 + $1))"; }
require_host() { [[ $1 =~ ^[0-9]+$ && $1 -ge 1 && $1 -le $hosts ]] || die "there is no host '$1'"; }
own_cgroup() { echo "$(findmnt -nf -t cgroup2 -o TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)"; }

await() { # seconds what command…
  local limit=$((SECONDS + $1))
  until "${@:3}" >/dev/null 2>&1; do
    ((SECONDS < limit)) || die "timed out after $1 s waiting for $2"
    sleep 0.2
  done
}

# Runs a function for every host at the same time and fails if any call fails.
on_all_hosts() { # function arguments…
  local i pid pids=()
  for i in $(all_hosts); do
    "$1" "$i" "${@:2}" &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid"; done
}

# Writes the files in which a host differs from the shared root.
make_disk() { # host
  local disk=$dir/host-$1/upper i
  local admin=$disk/home/admin
  [[ ! -d $disk ]] || return 0
  [[ -z ${QUORATE_LAB_DISK:-} ]] || mount --mkdir -t tmpfs -o "size=$QUORATE_LAB_DISK,mode=755" tmpfs "$dir/host-$1"
  mkdir -p "$disk/etc/ssh" "$admin/.ssh" "$dir/host-$1"/{work,merged}
  echo "host-$1" >"$disk/etc/hostname"
  tr -d - </proc/sys/kernel/random/uuid >"$disk/etc/machine-id"
  {
    echo '127.0.0.1 localhost'
    for i in $(all_hosts); do echo "10.78.0.$((10 + i)) host-$i"; done
  } >"$disk/etc/hosts"
  ssh-keygen -q -t ed25519 -N '' -C '' -f "$disk/etc/ssh/ssh_host_ed25519_key"
  echo "host-$1,$(host_address "$1") $(<"$disk/etc/ssh/ssh_host_ed25519_key.pub")" >>"$dir/known_hosts"
  cp "$dir/key.pub" "$admin/.ssh/authorized_keys"
  chown -R 1000:1000 "$admin"
  chmod 700 "$admin/.ssh"
  cat >>"$dir/ssh_config" <<CONFIG
Host host-$1
  HostName $(host_address "$1")
  User admin
  IdentityFile "$dir/key"
  IdentitiesOnly yes
  UserKnownHostsFile "$dir/known_hosts"
CONFIG
}

# Boots a host again and again until it is switched off. The kernel reports a reboot of a PID namespace as SIGHUP.
verb_machine() { # host
  local place=$dir/host-$1 status=129 cgroup
  cgroup=$(<"$place/cgroup")
  while ((status == 129)); do
    # The network namespace outlives a boot, but virtual addresses and firewall rules must not.
    ip -n "$lab-$1" address flush dev eth0
    ip -n "$lab-$1" address add "$(host_address "$1")/24" dev eth0
    ip netns exec "$lab-$1" chroot "$root" nft flush ruleset || true
    ip -n "$lab" link set "v$1" up
    find "$cgroup" -mindepth 1 -depth -type d -delete
    status=0
    (
      echo "$BASHPID" >"$cgroup/cgroup.procs"
      exec nsenter --net="/run/netns/$lab-$1" unshare --mount --pid --uts --ipc --cgroup --fork --kill-child "$self" boot "$dir" "$1"
    ) || status=$?
    ip -n "$lab" link set "v$1" down
    sleep 1
  done
  rm -f "$place/pid"
}

# Becomes PID 1 of a host. /sys and /proc/sys are read-only, so that systemd leaves the machine's kernel alone.
verb_boot() { # host
  local place=$dir/host-$1 device
  # A power cut here loses no unsynced write anyway, so the disk is volatile: it ignores fsync.
  rm -rf "$place/work/work/incompat/volatile"
  mount -t overlay overlay -o "volatile,lowerdir=${saved_disk:+$saved_disk:}$root,upperdir=$place/upper,workdir=$place/work" "$place/merged"
  cd "$place/merged" || exit
  mount -t proc proc proc
  mount --bind proc/sys proc/sys
  mount --bind proc/sys/net proc/sys/net
  mount -o remount,bind,ro proc/sys
  mount -t sysfs -o ro sysfs sys
  mount -t cgroup2 cgroup2 sys/fs/cgroup
  mount -t tmpfs -o mode=755 tmpfs run
  mount -t tmpfs -o mode=755 tmpfs dev
  mkdir dev/{pts,shm}
  for device in null zero full random urandom tty; do cp -a "/dev/$device" dev/; done
  mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
  ln -s pts/ptmx dev/ptmx
  cat /proc/sys/kernel/random/uuid >run/boot_id
  mount --bind run/boot_id proc/sys/kernel/random/boot_id
  mount --bind -o ro "$cache" mnt # for large programs, such as those of Kubernetes
  mkdir -p .machine
  pivot_root . .machine
  cd /
  hash -r
  umount -l /.machine
  mount --make-rshared /
  # Not through the host's env: that of uutils would stay PID 1 itself.
  exec -c setpriv --bounding-set "$dropped_capabilities" /bin/sh -c 'container=quorate-lab exec /sbin/init'
}

# Sets $init to the ID of the host's systemd, the grandchild of verb_machine. Tests ask all the time, so this starts no program.
find_init() { # host
  local name
  read -r init <"$dir/host-$1/pid" &&
    read -rd ' ' init <"/proc/$init/task/$init/children" &&
    read -rd ' ' init <"/proc/$init/task/$init/children" &&
    read -r name <"/proc/$init/comm" && [[ $name == systemd ]]
}

verb_run() { # host command…
  local init
  find_init "$1" 2>/dev/null || {
    say "host-$1 is not running"
    return 1
  }
  env -i HOME=/root PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    nsenter -t "$init" -m -p -u -i -n -C -r -w setpriv --bounding-set "$dropped_capabilities" "${@:2}"
}

verb_put() { # host folder files…
  local file
  for file in "${@:3}"; do
    # shellcheck disable=SC2016
    verb_run "$1" sh -c 'mkdir -p "$1" && cat >"$1/$2"' sh "$2" "${file##*/}" <"$file"
  done
}

verb_in() { exec nsenter --net="/run/netns/$lab" "$@"; }

# Succeeds if the file holds the ID of a process that belongs to this lab.
is_ours() { [[ -f $1 ]] && grep -qszxF "$dir" "/proc/$(<"$1")/cmdline"; }

power_on() { # host
  local place=$dir/host-$1
  ! is_ours "$place/pid" || return 0
  echo "$(own_cgroup)/$lab-$1" >"$place/cgroup"
  mkdir -p "$(<"$place/cgroup")"
  setsid "$self" machine "$dir" "$1" >>"$place/console.log" 2>&1 </dev/null &
  echo $! >"$place/pid"
  disown
}

await_boot() { await 120 "host-$1 to boot (see $dir/host-$1/console.log)" verb_run "$1" systemctl -q is-active multi-user.target; }

verb_on() {
  power_on "$1"
  await_boot "$1"
}

is_empty_cgroup() { ! grep -qs 'populated 1' "$1/cgroup.events"; }

# The link goes down first, so that no peer sees a connection being closed.
verb_off() {
  local place=$dir/host-$1
  ip -n "$lab" link set "v$1" down 2>/dev/null || true
  ip -n "$lab-$1" address flush dev eth0 2>/dev/null || true
  ! is_ours "$place/pid" || kill -9 -- "-$(<"$place/pid")" || true
  rm -f "$place/pid"
  [[ -f $place/cgroup ]] || return 0
  await 60 "the processes of host-$1 to end" is_empty_cgroup "$(<"$place/cgroup")"
  find "$(<"$place/cgroup")" -depth -type d -delete 2>/dev/null || true
  rm -f "$place/cgroup"
}

verb_cut() { ip -n "$lab" link set "v$1" nomaster; }
verb_unplug() { ip -n "$lab" link set "v$1" down; }
verb_mend() { ip -n "$lab" link set "v$1" master br0 up; }

verb_up() {
  local count=3 extra=0 owner='' software='' i
  while (($# > 0)); do
    case $1 in
      --owner) owner=$2; shift 2 ;;
      --spare) extra=$2; shift 2 ;;
      --for) software=$2; shift 2 ;;
      *) count=$1; shift ;;
    esac
  done
  [[ $count =~ ^[1-9][0-9]?$ && $count -le 80 ]] || die "the number of hosts must be between 1 and 80, not '$count'"
  [[ ! -e /run/netns/$lab ]] || die "the lab in $dir is already up"
  verb_build
  umask 022
  mkdir -p "$dir"
  if [[ ! -e $dir/settings ]]; then
    remember hosts $((count + extra))
    remember spare "$extra"
    remember profile "$QUORATE_LAB_PROFILE"
    use_saved_disk "$software"
  fi
  [[ -f $dir/key ]] || ssh-keygen -q -t ed25519 -N '' -C '' -f "$dir/key"
  trap '(($? == 0)) || verb_down' EXIT
  if [[ -n $owner ]]; then
    # shellcheck disable=SC2016
    setsid bash -c 'tail --pid="$1" -f /dev/null; rm -f "$3/reaper"; exec "$2" down "$3"' reaper "$owner" "$self" "$dir" \
      </dev/null >/dev/null 2>&1 &
    echo $! >"$dir/reaper"
  fi
  ip netns add "$lab"
  ip -n "$lab" -batch - <<NETWORK
link set lo up
link add br0 type bridge
address add 10.78.0.1/24 dev br0
link set br0 address 02:00:0a:4e:00:01 up
NETWORK
  for i in $(all_hosts); do
    ip netns add "$lab-$i"
    ip -n "$lab" link add "v$i" master br0 type veth peer name eth0 netns "$lab-$i"
    ip -n "$lab-$i" link set lo up
    ip -n "$lab-$i" link set eth0 up
    make_disk "$i"
    power_on "$i"
  done
  [[ ${system:-} != kubeadm ]] || start_api_balancer
  for i in $(all_hosts); do await_boot "$i"; done
}

verb_down() {
  local i name
  for name in load.pid balancer.pid reaper; do
    ! is_ours "$dir/$name" || kill -9 -- "-$(<"$dir/$name")" 2>/dev/null || true
    rm -f "$dir/$name"
  done
  on_all_hosts verb_off
  for i in $(all_hosts); do
    ip netns del "$lab-$i" 2>/dev/null || true
    ! mountpoint -q "$dir/host-$i" || umount -l "$dir/host-$i"
  done
  ip netns del "$lab" 2>/dev/null || true
}
