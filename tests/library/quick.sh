#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The parts of the host library that need neither root nor systemd.
# shellcheck disable=SC2034,SC2016 # the library reads the variables
# shellcheck source=tests/library/harness.sh
. "${0%/*}/harness.sh"

test_json() {
  prints 'id=18446744073709551615
members.0.name=a "b", {c}: \
members.0.urls.0=http://x/
members.0.urls.1=é<€
members.2.up=false
none=
text=one forged=1
last=-1.5e3' json_flatten <<'JSON'
{"id":18446744073709551615,"members":[{"name":"a \"b\", {c}: \\","urls":["http:\/\/x/","\u00e9\u003c\u20AC"]},{},
  {"up": false, "empty": []}], "none" : null, "text": "one\nforged=1",
 "last":
   -1.5e3}
JSON
  echo '{"a": [1' | refuses '' json_flatten
  echo '404 page not found' | refuses '' json_flatten
  refuses '' json_flatten </dev/null
}

test_yaml() {
  prints "name=it's # one
url=https://[::1]:2379/#x
tls.cert-file=/etc/a b.crt
tls.quoted key=
hosts.0=a:1
hosts.1.name=b
hosts.1.port=2
api.listen=0.0.0.0:8008
api.list.0=x
api.list.1.y=z, w
script=name: no key
folded=a, b
deep.0.0=1" yaml_flatten <<'YAML'
---
name: 'it''s # one' # a comment
url: https://[::1]:2379/#x
tls: &anchor
    # key-file: none
    cert-file: "/etc/a b.crt"

    "quoted key": ~
    empty:
hosts:
- a:1
- name: b
  port: 2
api: {listen: 0.0.0.0:8008, none: [], # it's continued
  list: [x, {y: "z, w"}]}
script: |
  name: no key
folded: a,
  b
deep:
  - - 1
YAML
  printf 'a:\r\n  b: c\r\n' | prints a.b=c yaml_flatten
  printf '{\n"a": {"b":"c"}\n}\n' | prints a.b=c yaml_flatten
  printf 'a.b=1\naxb=2\na.b=x=\\n\na.bc=3\n' | prints 'x=\n' value_of a.b
}

test_replaced_binary() {
  mkdir 'v 1'
  cp /bin/sleep "v 1/d$$"
  ln -s 'v 1' current
  COLOUR='red
FORGED=1' "$work/current/d$$" 600 &
  children=$!
  await call process_find "d$$"
  prints $! process_find absent "d$$"
  prints "$work/current/d$$" process_program $!
  mv "v 1/d$$" "v 1/d$$.dpkg-tmp" && rm "v 1/d$$.dpkg-tmp" && cp /bin/true "v 1/d$$"
  prints "$work/current/d$$" process_program $!
  prints 'red FORGED=1' process_variable $! COLOUR
  prints '' process_variable $! FORGED
  prints "$work/a.yml" process_path $! a.yml
  succeeds process_facts $!
  says '^installed-by=tarball$'
  says '^container=$'
}

test_script() {
  echo 'read -r _ <pipe' >"s$$"
  mkfifo pipe
  sh -e "./s$$" --name=a=b -c 'x y' --names z "other$$" &
  children=$!
  await call process_find "s$$"
  prints "$work/s$$" process_program $!
  prints a=b process_option $! --name
  prints 'x y' process_option $! --config -c
  prints '' process_option $! --absent
  refuses '^$' process_find "other$$"
}

test_rollback_of_unknown_installation() {
  QUORATE_DIR=$work unit=db target_version=1.0 installed_by=''
  mkdir -p secured/db/1.0/files && touch secured/db/1.0/files/programs.tar
  refuses 'give the settings program and installed-by' secured_present
  installed_by=tarball
  succeeds secured_present
}

test_replaceable_program() {
  mkdir -p safe open/bin
  cp /bin/echo open/bin/tool
  ln -s ../open/bin safe/link
  printf '#!%s\n' "$work/open/bin/tool" >safe/script
  chmod 755 safe/script
  prints '$(a) b' run_trusted "$work/safe/link/tool" '$(a) b'
  chmod 777 open
  for path in open/bin/tool safe/link/tool safe/script; do refuses 'Several users can change .*/open\.' run_trusted "$work/$path"; done
  refuses 'not found' run_trusted "$work/absent"
}

test_programs_of_a_start() {
  printf '#!/bin/bash\nshopt -s extglob\ncase a in @(a|b)) ;; esac\n' >patterns
  printf '#!/bin/sh\n"exec" python3 "$0"\nprint(1)\n' >polyglot
  printf '#!/bin/sh\nexit\n)\0' >archive
  printf '#!/bin/sh\nif true\n' >unfinished
  printf '#!/absent/python3\n' >orphan
  LC_ALL=C sed 's/libc\.so\.6/libq.so.6/' /bin/sh >unlinked
  head -c 20000 /bin/sh >truncated
  : >empty
  chmod +x ./*
  succeeds need_program /bin/sh /sbin/ldconfig '' ./patterns ./polyglot ./archive
  refuses 'unfinished is damaged' need_program ./unfinished
  refuses 'needs /absent/python3' need_program ./orphan
  refuses 'libq.so.6 was not found' need_program ./unlinked
  refuses 'is damaged' need_program ./truncated
  refuses 'neither a program nor a script' need_program ./empty
  refuses 'is damaged' need_library ./patterns
}

test_keys_of_a_start() {
  for name in one other; do
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -out $name.crt -keyout $name.key 2>/dev/null
  done
  openssl pkey -in one.key -aes128 -passout pass:secret -out locked.key
  cat one.key one.crt other.crt >all.pem
  cat one.crt locked.key >locked.pem
  sed 2d other.crt | cat one.crt - >bundle.crt
  sed 2d one.key >short.key
  succeeds need_key_pair all.pem
  succeeds need_key_pair locked.pem
  refuses 'does not match' need_key_pair one.crt other.key
  refuses 'cannot read the key' need_key_pair one.crt short.key
  refuses 'cannot read a certificate' need_certificate one.crt bundle.crt
}

test_wrong_kind() {
  program=/opt/db package_kinds='deb tarball' installed_by=tarball package_name=db-1.2.tar.gz
  succeeds package_accept
  package_name=db_1.2_amd64.deb
  refuses 'installed from a tarball.*Stage a tarball' package_accept
  installed_by=deb
  succeeds package_accept
  installed_by=pip
  refuses 'installs only: deb tarball' package_accept
  installed_by=container
  refuses 'change its image' package_accept
  installed_by=
  refuses 'settings program and installed-by' package_accept
}

make_release() {
  mkdir bin 'old 1' 'db 2'
  for name in db dbctl; do cp /bin/false "old 1/$name"; done
  for name in db dbctl extra; do cp /bin/echo "db 2/$name"; done
  chmod 750 'old 1/db'
  ln -s '../old 1/db' bin/db
  program=$work/bin/db package=$work/db.tgz installed_by=tarball
  tar -czf db.tgz './db 2'
}
expect_release() { # program
  equal "$(echo bin/* old*/*)" 'bin/db old 1/db old 1/dbctl'
  for name in db dbctl; do cmp "$1" "old 1/$name"; done
}

test_tarball() {
  make_release
  succeeds package_check
  prints new tarball_run new
  expect_release /bin/false
  exec 3<bin/db
  succeeds package_install
  expect_release /bin/echo
  cmp /bin/false - <&3
  equal "$(readlink bin/db) $(stat -Lc %a bin/db)" '../old 1/db 750'
}

test_bad_tarball() {
  make_release
  truncate --size=-200 db.tgz
  refuses damaged package_install
  printf '\026' | dd of='db 2/db' bs=1 seek=18 conv=notrunc 2>/dev/null
  tar -czf db.tgz 'db 2'
  refuses 'another architecture' package_check
  refuses 'another architecture' package_install
  tar -czf db.tgz 'db 2/dbctl'
  refuses 'exactly one program named db' package_check
  expect_release /bin/false
}

# Without a search path, because a pulse must start no program.
pulse_finds() { # unit
  ${TEST_SHELL:-sh} -c '. "$0/../node/session.sh"; q_cgroups=$PWD PATH=/none; q_pulse_unit "$1"' "$library" "$1" 2>/dev/null | grep -qx "$children"
}
pulse_misses() { ! pulse_finds "$1"; }

test_pulse() {
  sleep 600 &
  children=$!
  for group in system.slice/db.service system.slice/system-db.slice/db@1.service; do
    mkdir -p "$group"
    echo "$children" >"$group/cgroup.procs"
  done
  pulse_finds db
  pulse_finds db@1.service
  pulse_misses other
  echo 1 >system.slice/db.service/cgroup.freeze
  pulse_misses db
  kill -STOP "$children"
  await pulse_misses db@1
  kill -CONT "$children"
  await pulse_finds db@1
  kill "$children"
  await pulse_misses db@1
}

# The library is copied, so that its hooks can be in the test's folder.
use_own_hooks() {
  mkdir -p own etc/hooks/before-node.d etc/hooks/after-node.d
  grep '^q_hook_name()' "$library/../node/session.sh" | cat "$library"/*.sh - | sed "s|/etc/quorate|$work/etc|g" >own/all.sh
  echo 'hooks_are_protected() { :; }' >>own/all.sh
  library=$work/own
}

test_broken_hooks() {
  use_own_hooks
  hook=etc/hooks/before-node.d/20-balancer
  printf '#!/bin/sh\n' >drain
  chmod +x drain
  ln -s "$work/drain" "$hook"
  ln -s absent "$hook.dpkg-old"
  succeeds check_hooks
  prints before-node.d/20-balancer each_hook q_hook_name

  chmod -x drain
  succeeds check_hooks
  prints '' each_hook q_hook_name
  refuses "will not run: $work/$hook.$" check_ignored_hooks

  rm drain
  refuses "$hook is a broken link to $work/drain" check_hooks
  prints before-node.d/20-balancer each_hook q_hook_name
  refuses '^$' check_ignored_hooks
  q_hook=before-node.d/20-balancer q_hook_last=$q_hook QUORATE_DIR=$work
  refuses 'is a broken link' hook_run

  ln -sf 20-balancer "$hook"
  refuses 'is a broken link' check_hooks
  ln -sf /dev/null "$hook"
  succeeds check_hooks
  refuses 'will not run' check_ignored_hooks

  for folder in hooks/after-node.d hooks; do
    rm -r "etc/$folder"
    ln -s absent "etc/$folder"
    refuses "etc/$folder is a broken link" check_hooks
    succeeds each_hook q_hook_name
    says "${folder#*/}\$"
  done
}

test_kernel_needs() {
  mkdir -p boot esp/EFI/debian
  truncate -s 10 boot/vmlinuz-1 boot/initrd.img-1
  truncate -s 12 boot/vmlinuz-2
  truncate -s 40 boot/initrd.img-2
  truncate -s 900 boot/initramfs-0-rescue-1.img boot/initramfs-2kdump.img esp/EFI/debian/grubx64.efi
  prints '' kernel_needs 'tool 1 0 /usr' boot
  prints 'initrd 52 0 boot' kernel_needs 'kernel added estimated' boot absent
  prints 'initrd 40 0 boot' kernel_needs 'kernel added measured' boot
  prints 'initrd 0 40 boot' kernel_needs 'kernel replaced estimated' boot
  prints 'initrd 0 12 boot' kernel_needs 'kernel displacing estimated' boot
  prints 'initrd 104 40 boot' kernel_needs "$(printf '%s\n' 'kernel added estimated' rebuild 'kernel added estimated')" boot
  prints 'initrd 0 0 esp' kernel_needs 'kernel added estimated' esp
  mkdir esp/EFI/Linux
  truncate -s 70 esp/EFI/Linux/debian-2.efi
  prints 'initrd 70 0 esp' kernel_needs 'kernel added estimated' esp
}

test_package_needs() {
  mkdir -p tree/DEBIAN tree/boot "tree$work/a b" 'a b'
  printf 'Package: tool\nVersion: 2\nArchitecture: all\nMaintainer: none\nDescription: test\n' >tree/DEBIAN/control
  truncate -s 8192 tree/boot/vmlinuz-of-a-test
  truncate -s 40000 "tree$work/a b/grows"
  truncate -s 1 'a b/grows'
  dpkg-deb --build tree tool.deb >/dev/null
  succeeds downloads_measure
  equal "$(sort needs)" "kernel added measured
tool.deb 36864 4096 $work/
tool.deb 8192 0 /boot/"
  echo damaged >other.deb
  succeeds downloads_measure
  [ ! -e needs ] || fail "the needs lack a package"
}

# shellcheck disable=SC2317,SC2154 # the library calls ip, and sets the variables
test_host_addresses() {
  ip() { printf '%s\n' '1: lo    inet 127.0.0.1/8 scope host lo' '2: inet0    inet 10.1.2.3/24 scope global inet0' \
    '3: tun0    inet6 fd00::1 peer fd00::2/128 scope global'; }
  . "$library/host.sh" && . "$library/readings.sh" && . "$library/unknown.sh" && . "$library/text.sh"
  read_host_addresses
  equal "$q_host_addresses,$q_outer_addresses" ' 127.0.0.1 10.1.2.3 fd00::1, 10.1.2.3 fd00::1'
}

test_installed_packages_are_names() {
  succeeds packages_installed
  says '^dpkg$'
}

# Debian has no dnf 5, so this stands in for it, in the layout of its tables. policy-on-host.sh has the real dnf 4.
test_advisories_of_dnf_five() {
  cat >list <<'TEXT'
Name             Type Severity                       Package              Issued
FEDORA-2026-0a1b secu Importan python3.14-libs-2:3.14.2-1.fc44.i686 2026-05-12 04:16:43
FEDORA-2026-9f8e secu                 tzdata-2026c-1.fc44.noarch 2026-05-13 01:00:00
TEXT
  cat >info <<'TEXT'
Name        : FEDORA-2026-0a1b
Title       : python3.14-3.14.2-1.fc44
Severity    : Important
Description : Unlike CVE-1999-0001, this
            : Severity: Low
Reference   :
  Title     : CVE-2026-1001 python3.14: a crash [fedora-all]
  Id        : 2400001
  Url       : https://bugs.example/CVE-1999-0002
Reference   :
  Id        : CVE-2026-1002

Name        : FEDORA-2026-9f8e
Severity    :
TEXT
  succeeds dnf_advisories sh -c 'cat "$2"'
  equal "$(echo "$said" | sort | xargs)" 'advisory=python3.14-libs:i686 2:3.14.2-1.fc44 FEDORA-2026-0a1b Important advisory=tzdata 2026c-1.fc44 FEDORA-2026-9f8e cve=FEDORA-2026-0a1b CVE-2026-1001 CVE-2026-1002'
}

test_a_locked_release_of_amazon_linux_is_not_up_to_date() {
  mkdir -p etc/dnf/vars
  echo 'PLATFORM_ID="platform:el9"' >etc/os-release
  prints '' release_lock_facts etc
  echo 'PLATFORM_ID="platform:al2023"' >etc/os-release
  succeeds release_lock_facts etc
  equal "${said%%=*}" stale
  echo latest >etc/dnf/vars/releasever
  prints '' release_lock_facts etc
}

test_no_function_is_defined_twice() {
  equal "$(sed -n 's/^\([a-z_0-9]*\)() .*/\1/p' "$library"/*.sh | sort | uniq -d)" ''
}

run_tests "$@"
