#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The operator's package policy with apt, dnf and zypper, which install here. tests/hosts/library.sh runs this as root on a lab host.
# shellcheck disable=SC2034,SC2016,SC2317 # the library reads the variables, and some functions are called by name
# shellcheck source=tests/library/harness.sh
. "${0%/*}/harness.sh"
grep -qz '^container=quorate-lab$' /proc/1/environ || fail "this changes the system, so it runs only on a lab host"
export QUORATE_DIR=/var/lib/quorate

facts() { printf '%s\n' "$said" | grep -E "^($1)=" | LC_ALL=C sort | paste -sd ,; } # keys
plan() { planned_updates=$(printf '%s\n' "$said" | sed -n 's/^ready=//p'); }

# FOLDER NAME VERSION [FIELDS], with the files in the folder "tree".
add_deb() {
  mkdir -p "$1" tree/DEBIAN
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: none\nDescription: test\n%b' "$2" "$3" "${4:+$4\n}" >tree/DEBIAN/control
  file=$1/$2_$3_all.deb
  dpkg-deb -Znone --build tree "$file" >/dev/null
  printf '%s\nFilename: ./%s\nSize: %s\nSHA256: %s\n\n' "$(cat tree/DEBIAN/control)" "${file##*/}" "$(stat -c %s "$file")" \
    "$(sha256sum <"$file" | cut -c 1-64)" >>"$1/Packages"
  rm -r tree
}
use_debs() {
  dpkg -i old/*.deb >/dev/null
  echo "deb [trusted=yes] file:$work/new ./" >/etc/apt/sources.list
  succeeds repository_refresh
}
after_unpacking() { # script
  mkdir -p tree/DEBIAN
  printf '#!/bin/sh\n%s\n' "$1" >tree/DEBIAN/postinst
  chmod 755 tree/DEBIAN/postinst
}

test_runtime() {
  mkdir -p tree/usr/bin
  cp /usr/bin/perl tree/usr/bin/engine
  add_deb old engine 1
  add_deb new engine 2
  mkdir -p tree/usr/lib/systemd/system
  printf '[Service]\nType=exec\nExecStart=/usr/bin/engine -e sleep\n' >tree/usr/lib/systemd/system/queue.service
  add_deb old queue-server 1
  add_deb new queue-server 2
  use_debs
  cp /usr/lib/systemd/system/queue.service /etc/systemd/system
  systemctl daemon-reload
  systemctl start queue
  succeeds service_facts queue
  says '^program=/usr/bin/engine$' && says '^packages=queue-server$'
  # The operator's own setting does not expose the unit's package to a patch either.
  unit=queue packages=engine
  succeeds list_updates engine
  equal "$(facts 'ready|held')" 'held=engine 1 2,held=queue-server 1 2'
  (planned_updates='queue-server 1 2' && refuses 'held back: queue-server' patch_os engine)
  succeeds list_changes_to 2 engine
  equal "$(facts ready)" 'ready=engine 1 2,ready=queue-server 1 2'
  systemctl stop queue
}

test_renamed() {
  add_deb old sql-10.6 10.6.1
  add_deb new sql 10.11.1 'Replaces: sql-10.6\nBreaks: sql-10.6'
  printf 'Package: sql\nPin: version *\nPin-Priority: -1\n' >/etc/apt/preferences.d/sql
  use_debs
  apt-mark hold sql-10.6 >/dev/null
  succeeds list_changes_to 10.11.1 sql-10.6
  plan
  succeeds updates_install
  says '^Changed: sql - 10.11.1$' && says '^Changed: sql-10.6 10.6.1 -$'
  equal "$(apt-mark showhold sql)/$(apt-mark showauto sql)" sql/
}

test_series_in_source() {
  printf '%s\n' 'deb http://a.example bookworm-backports-2.8 main' 'deb http://a.example/haproxy-2.8/ubuntu jammy main' \
    'deb http://a.example/v2.8/deb /' 'deb http://10.2.8.1/12.8 stable-2.80 main # 2.8' '# deb http://a.example/2.8/ ./' >/etc/apt/sources.list
  echo 'Suites: haproxy-2.8' >/etc/apt/sources.list.d/a.sources
  succeeds repository_ties 2.8.5-1
  rm /etc/apt/sources.list.d/a.sources
  equal "$(facts tie | sed 's|tie=/etc/apt/sources.||g')" 'list.d/a.sources:1,list:1,list:2,list:3'
}

# NAME. Begins to install version 2 of this held package in the service "job", and returns once dpkg has forgotten the hold.
begin_held_upgrade() {
  add_deb old "$1" 1
  after_unpacking "[ -e /var/tmp/$1 ] || { touch /var/tmp/$1; sleep 600; }"
  add_deb new "$1" 2
  use_debs
  apt-mark hold "$1" >/dev/null
  planned_updates="$1 1 2"
  succeeds updates_download
  systemd-run -q --collect --unit job -E planned_updates -E QUORATE_DIR \
    sh -ec "cat '$library'/*.sh >/run/library; . /run/library; updates_install"
  await test -e "/var/tmp/$1"
  equal "$(apt-mark showhold "$1")" ''
}

# The operator completes the installation, so the retry has nothing to install.
test_killed_with_hold() {
  begin_held_upgrade agent
  systemctl kill -s KILL job
  await dpkg --configure -a
  succeeds updates_install
  equal "$(apt-mark showhold agent)$(find /etc/systemd/system "$QUORATE_DIR" -name '*-holds*')" agent
}

# The installation goes on until tests/hosts/library.sh cuts the power.
test_before_power_cut() { begin_held_upgrade keeper; }

test_after_power_cut() {
  await test ! -e "$QUORATE_DIR/apt-holds"
  equal "$(apt-mark showhold keeper)$(find /etc/systemd/system -name '*-holds*')" keeper
  planned_updates='keeper 1 2'
  succeeds updates_install
  equal "$(dpkg-query --show --showformat '${Version} ${Status}' keeper)" '2 hold ok installed'
}

add_rpm() { # folder name version [field]
  printf '%s\n' "Name: $2" "Version: $3" 'Release: 1' 'Summary: test' 'License: none' 'BuildArch: noarch' "${4-}" %description %files >spec
  rpmbuild --quiet -bb -D "_rpmdir $work/$1" -D '__os_install_post %{nil}' spec
}

# FOLDER of the repositories' files. Each further argument is "ID PRIORITY [OPTION]".
use_rpms() {
  folder=$1
  shift
  mkdir -p /etc/rpm "$folder"
  echo '%_dbpath /var/lib/rpm' >/etc/rpm/macros
  rm -f "$folder"/*.repo
  rpm -qa | xargs -r rpm -e --nodeps 2>/dev/null
  rpm -i old/noarch/*.rpm 2>/dev/null
  printf '%s\n' "$@" | while read -r id priority option; do
    [ -d "$id/repodata" ] || createrepo_c -q "$id"
    printf '[%s]\nname=The %s\nbaseurl=file://%s\ngpgcheck=0\npriority=%s\n%s\n' "$id" "$id" "$work/$id" "$priority" "$option" >"$folder/$id.repo"
  done
  installed_by=rpm
  succeeds repository_refresh
}

# Every package has its own mix of three repositories. What the package manager would install is the judge.
rpm_priorities() { # folder of the repositories
  names=$(seq -f 'p%g' 0 26)
  for version in 1 2 3 4; do
    {
      printf '%s\n' 'Name: all' "Version: 1.$version" 'Release: 1' 'Summary: test' 'License: none' 'BuildArch: noarch' %description
      for name in $names; do printf '%s\n' "%package -n $name" 'Summary: test' "%description -n $name" "%files -n $name"; done
    } >spec
    rpmbuild --quiet -bb -D "_rpmdir $work/built" spec
  done
  mkdir -p old/noarch r0 r1 r2
  mv built/noarch/*-1.1-* old/noarch
  for at in $(seq 0 26); do
    mv "built/noarch/p$at-1.2"-* "r$((at % 3))"
    mv "built/noarch/p$at-1.3"-* "r$((at / 3 % 3))"
    mv "built/noarch/p$at-1.4"-* "r$((at / 9))"
  done
  add_rpm old tied 1 'Vendor: one'
  add_rpm r0 tied 2 'Vendor: two'
  use_rpms "$1" 'r0 10' 'r1 99' 'r2 120'
  succeeds updates_pending '' ''
  chosen=$(printf '%s\n' "$said" | awk 'sub(/^ready=/, "") { print $1, $3 }' | sort)
  [ "$(echo "$chosen" | wc -l)" -ge 27 ] || fail "too few packages have an update: $said"
  # shellcheck disable=SC2086 # names
  succeeds versions_offered $names tied
  equal "$(printf '%s\n' "$said" | awk '$3 == "free" && !seen[$1]++ { print $1, $2 }' | sort)" "$chosen"
  says '^p21 1.4-1 priority$' && says '^p21 1.3-1 priority$'
  marks=$said
  # What is passed over can be had by its number.
  succeeds list_changes_to 2-1 tied
  plan
  succeeds updates_install
  equal "$(rpm -q tied)" tied-2-1.noarch
  succeeds list_changes_to 1.4-1 p21
  plan
  succeeds updates_install
  equal "$(rpm -q p21)" p21-1.4-1.noarch
  said=$marks
}

# VERSION NAME… Indexes the repository "new", with an advisory for each of these packages.
publish_fixes() {
  fixed=$1
  shift
  createrepo_c -q new
  for name; do
    echo "<update type='security' status='stable' version='1'><id>FIX-$name</id><title>Fix</title><pkglist><collection>
      <package name='$name' epoch='0' version='$fixed' release='1' arch='noarch'/></collection></pkglist></update>"
  done | sed '1s/^/<updates>/; $s|$|</updates>|' >updateinfo.xml
  modifyrepo_c updateinfo.xml new/repodata
}

# The function "lock NAME…" keeps packages at their versions. Each has a source of its own, like MariaDB's.
rpm_locks() { # folder of the repositories
  for name in db-server db-backup runtime plugin needy fine; do add_rpm old "$name" 1.0; done
  for name in db-server db-backup runtime fine; do add_rpm new "$name" 1.1; done
  add_rpm new db-server 1.2 'Requires: runtime >= 1.1'
  add_rpm new plugin 1.1 'Requires: db-server >= 1.1'
  add_rpm new needy 1.1 'Requires: absent'
  publish_fixes 1.1 runtime plugin needy fine
  packages=db-server companion_packages='db-*'
  for lock in $locks; do
    unlock
    use_rpms "$1" 'new 99'
    "$lock" db-server runtime
    succeeds list_versions db 'echo db-server'
    equal "$said" 'component=db rpm db-server 1.0-1 1.2-1 1.1-1 1.0-1'
    succeeds list_updates db-server
    equal "$(facts 'ready|held|blocked' | tr , '\n' | sed -n 's/ 1.0-1 1.1-1 security//p' | xargs)" 'blocked=needy held=plugin held=runtime ready=fine'
    equal "$(facts 'ready|blocked' | sed 's/ [^,]*//g')" 'blocked=needy,ready=fine'
    says '^cause=needy .*absent'
    refuses 'also change runtime, which is held' list_changes_to 1.2-1 db-server
    (planned_updates='runtime 1.0-1 1.1-1' && refuses 'nothing was installed' patch_os db-server)
    refuses 'exclude on db-server is lifted' check_holds
    succeeds list_changes_to 1.1-1 db-server
    equal "$(facts 'ready|lifted')" 'lifted=db-server,ready=db-backup 1.0-1 1.1-1,ready=db-server 1.0-1 1.1-1'
    (plan && succeeds updates_install)
    equal "$(rpm -q db-server db-backup runtime | xargs)" 'db-server-1.1-1.noarch db-backup-1.1-1.noarch runtime-1.0-1.noarch'
    prints db-server eval 'echo db-server | locked_lines'
  done
  unlock
}

# ID TYPE SEVERITY PACKAGE EPOCH VERSION [REFERENCES]. dnf 4 crashes on a package without a file name.
advisory() {
  echo "<update type='$2' status='stable' version='1'><id>$1</id><title>Fix</title><severity>$3</severity>
    <description>Unlike CVE-1999-0001.
Severity: Low</description><references>${7-}</references><pkglist><collection>
    <package name='$4' epoch='$5' version='$6' release='1' arch='noarch'><filename>x.rpm</filename></package>
    </collection></pkglist></update>"
}

# The offered version of lib-ssl3.1 is no fix itself, but skips two. The repository "stream" has no advisories.
rpm_advisories() { # folder of the repositories, further CVEs
  add_rpm old lib-ssl3.1 1.0 'Epoch: 1'
  for version in 1.1 1.3; do add_rpm new lib-ssl3.1 "$version" 'Epoch: 1'; done
  for name in plain agent; do add_rpm old "$name" 1.0; done
  add_rpm new plain 1.1
  add_rpm stream agent 1.1
  createrepo_c -q new
  cves=$(seq -f 'CVE-2026-%g' 1001 1020)
  {
    echo '<updates>'
    advisory SA-2026:0 security Low lib-ssl3.1 1 1.0
    advisory SA-2026:1 security Critical lib-ssl3.1 1 1.1 "$(echo "$cves" | sed "s|.*|<reference type='cve' href='x' id='&'/>|")"
    advisory SA-2026:2 security Moderate lib-ssl3.1 1 1.2 "<reference type='bugzilla' href='x' id='7' title='CVE-2026-2000 x'/>"
    advisory BA-2026:3 bugfix Low plain 0 1.1
    echo '</updates>'
  } >updateinfo.xml
  modifyrepo_c updateinfo.xml new/repodata
  use_rpms "$1" 'new 99' 'stream 99'
  q_surveys=yes LANGUAGE=de
  succeeds list_updates
  equal "$(facts 'ready|unclassified|format')" \
    'format=rpm,ready=agent 1.0-1 1.1-1,ready=lib-ssl3.1 1:1.0-1 1:1.3-1 security,ready=plain 1.0-1 1.1-1,unclassified=agent'
  equal "$(facts advisory | tr CM cm)" 'advisory=lib-ssl3.1 1:1.1-1 SA-2026:1 critical,advisory=lib-ssl3.1 1:1.2-1 SA-2026:2 moderate'
  equal "$(facts cve | grep -o 'CVE-[-0-9]*' | sort | xargs)" "$(echo "$cves" "${2-}" | xargs)"
  says "^installed=plain 1.0-1 @$(rpm -q --qf '%{INSTALLTIME}' plain)\$"
}

test_dnf_advisories() { rpm_advisories /etc/yum.repos.d CVE-2026-2000; }
test_zypper_advisories() { rpm_advisories /etc/zypp/repos.d; }

test_dnf_priorities() { rpm_priorities /etc/yum.repos.d; }

# The newest version of both cannot be installed, but only that of "late" is the fix.
test_dnf_later_fix() {
  for name in early late; do add_rpm old "$name" 1.0; done
  add_rpm new early 1.2
  add_rpm new early 1.3 'Requires: absent'
  add_rpm new late 1.1
  add_rpm new late 1.2 'Requires: absent'
  publish_fixes 1.2 early late
  use_rpms /etc/yum.repos.d 'new 99'
  for q_security_only in '' yes; do
    succeeds list_updates
    equal "$(facts blocked)" 'blocked=late 1.0-1 1.2-1 security'
    says '^cause=late .*absent' && says '^ready=early 1.0-1 1.2-1 security$'
  done
  plan
  succeeds updates_install
  equal "$(rpm -q early late | xargs)" 'early-1.2-1.noarch late-1.1-1.noarch'
}

test_dnf_locks() {
  locks='exclude_everywhere exclude_in_repository versionlock'
  exclude_everywhere() { printf '[main]\nexclude=%s,\n  %s*\n' "$@" >/etc/dnf/dnf.conf; }
  exclude_in_repository() { echo "excludepkgs = '$*'" >>/etc/yum.repos.d/new.repo; }
  versionlock() { dnf -q versionlock add "$@" >/dev/null; }
  unlock() {
    mkdir -p /etc/dnf/plugins
    printf '%s\n' '[main]' enabled=1 'locklist = /etc/dnf/plugins/versionlock.list' >/etc/dnf/plugins/versionlock.conf
    : >/etc/dnf/plugins/versionlock.list
    echo '[main]' >/etc/dnf/dnf.conf
  }
  rpm_locks /etc/yum.repos.d
}

test_zypper_priorities() {
  rpm_priorities /etc/zypp/repos.d
  says '^tied 2-1 vendor$'
}

test_zypper_locks() {
  locks=add_lock
  add_lock() { zypper -q addlock "$@"; }
  unlock() { rm -f /etc/zypp/locks; }
  rpm_locks /etc/zypp/repos.d
}

run_tests "$@"
