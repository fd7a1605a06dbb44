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

run_tests "$@"
