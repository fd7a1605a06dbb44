#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What the host library makes of the real apt's priorities, pins and holds. apt works in a private folder, and installs nothing.
# shellcheck disable=SC2034,SC2016 # the library reads the variables
# shellcheck source=tests/library/harness.sh
. "${0%/*}/harness.sh"

if ! command -v apt-get >/dev/null; then
  echo 'apt is not installed.' >&2
  [ "${CI-}" != true ] || exit 1
  exit 77
fi

entry() { # name version [fields]
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: none\nDescription: test\n%b\n' "$1" "$2" "${3:+$3\n}"
}
installed() { mkdir -p dpkg && entry "$1" "$2" "Status: ${want:-install} ok installed${3:+\n$3}" >>dpkg/status; }
held() { (want=hold && installed "$@"); }
offer() { mkdir -p "suites/$1" && entry "$2" "$3" "Filename: x.deb\nSize: 1${4:+\n$4}" >>"suites/$1/Packages"; } # suite name version [fields]
pin() { # name version priority
  mkdir -p etc/apt/preferences.d
  printf 'Package: %s\nPin: version %s\nPin-Priority: %s\n\n' "$@" >>etc/apt/preferences.d/own
}

read_indexes() {
  mkdir -p etc/apt/preferences.d etc/apt/apt.conf.d var/lib/apt/lists/partial var/cache/apt/archives/partial dpkg/updates dpkg/info
  printf 'Dir "%s/";\nDir::State::status "%s/dpkg/status";\nAPT::Sandbox::User "%s";\n' "$work" "$work" "$(id -un)" >apt.conf
  APT_CONFIG=$work/apt.conf DPKG_ADMINDIR=$work/dpkg QUORATE_DIR=$work/state
  for suite in suites/*; do
    case $suite in
      */backports) fields='NotAutomatic: yes\nButAutomaticUpgrades: yes\n' ;;
      */experimental) fields='NotAutomatic: yes\n' ;;
      *) fields='' ;;
    esac
    printf 'Suite: %s\nDate: %s\n%bSHA256:\n %s %s Packages\n' "${suite#*/}" "$(date -Ru)" "$fields" \
      "$(sha256sum <"$suite/Packages" | cut -c 1-64)" "$(wc -c <"$suite/Packages")" >"$suite/Release"
    echo "deb [trusted=yes] file:$work/$suite ./"
  done >etc/apt/sources.list
  apt-get -qq update 2>/dev/null
}

facts() { printf '%s\n' "$said" | grep -E "^($1)=" | LC_ALL=C sort | paste -sd ,; } # keys

test_reasons() {
  installed db 3.5.15-1
  installed db-tools 3.5.15-1 'Source: db'
  offer stable db 3.5.16-1 'Phased-Update-Percentage: 30'
  offer stable db 3.5.17-1
  offer stable db 3.5.18-1
  offer stable db-tools 3.5.18-1 'Source: db'
  offer stable db 3.6.0~rc1-1
  offer backports db 3.5.20-1~bpo12+1
  offer experimental db 3.7.0-1
  pin db '3.5.17*' -1
  pin db-tools '3.5.18*' 50
  read_indexes
  succeeds list_versions db 'echo db'
  says '^component=db deb db 3.5.15-1 .* 3.5.16-1'
  equal "$(facts passed)" \
    'passed=3.5.17-1 pin,passed=3.5.18-1 pin,passed=3.5.20-1~bpo12+1 priority,passed=3.6.0~rc1-1 pre-release,passed=3.7.0-1 priority'
  succeeds list_changes_to 3.5.17-1 db
  equal "$(facts 'ready|behind')" 'behind=db-tools,ready=db 3.5.15-1 3.5.17-1'
}

test_pre_releases() {
  for version in 3.6.0~rc1-1 1.34.0~beta.0-1.1 18~beta1-1.pgdg120+1 3.6.0-0.1.rc2.el9 4.1.0b1-1 2.9~dev3-1 1:2.0~git20240101-1 7.0.0-RC1; do
    echo "db $version free" | prints "db $version pre-release" mark_pre_releases
  done
  for version in 1:10.11.13+maria~ubu2204 2.8.5-1~bpo12+1 1.26.2-1~bookworm 1.2.3~dfsg-1 1.1.1b-1 3.5.16-4+b2 \
    2.0~rc1+really1.9-1 1.2+git20240101.3a1b2-1 16.4-1PGDG.rhel9 5.0-1~precise 2.4-1.mercury; do
    echo "db $version free" | prints "db $version free" mark_pre_releases
  done
}

# Prints "NAME VERSION" for each package whose candidate is newer than the installed version.
candidates() {
  apt list --upgradable 2>/dev/null | awk -F '[/ ]' '/upgradable from/ { print $1, $3 }' | sort
}
newest_free() { printf '%s\n' "$said" | awk -v series="$1" '$3 == "free" && $2 ~ series && !seen[$1]++ { print $1, $2 }' | sort; }

# Each package gets its versions from random suites, and random pins.
test_apt_agrees() {
  awk 'BEGIN {
    srand(1)
    split("stable vendor backports experimental", suites)
    split("-1 50 100 400 600 990 1001", priorities)
    split("1.0.1 1.0.2 1.0.3 1.0.4 1.1.0 1.1.1", versions)
    for (n = 0; n < 200; n++) {
      print "installed", "p" n, versions[2]
      for (v = 1; v <= 6; v++) {
        if (rand() < 0.7) print "offer", suites[1 + int(rand() * 4)], "p" n, versions[v]
        if (rand() < 0.15) print "pin", "p" n, versions[v], priorities[1 + int(rand() * 7)]
      }
    } }' >cases
  # shellcheck disable=SC2086 # a function and its arguments
  while read -r line; do $line; done <cases
  read_indexes
  # shellcheck disable=SC2046 # names
  succeeds versions_offered $(seq -f p%g 0 199)
  [ "$(candidates | wc -l)" -gt 50 ] || fail "too few packages have an update"
  equal "$(newest_free .)" "$(candidates)"
  # Within the installed series, a free version is the one that apt would choose if there were no other series.
  mv etc/apt/preferences.d/own etc/apt/preferences.d/second
  pin '/^p/' '1.1.*' -1
  candidates >within
  [ "$(newest_free '^1[.]0' | wc -l)" -gt 30 ] || fail "too few packages have an update in their series"
  equal "$(newest_free '^1[.]0' | grep -vxFf within)" ''
}

test_holds() {
  held db 1.0-1
  held runtime 1.0-1
  offer stable db 1.1-1
  offer stable db 1.2-1 'Depends: runtime (>= 2)'
  offer stable runtime 2.0-1
  read_indexes
  succeeds list_versions db 'echo db'
  equal "$(facts passed)" ''
  succeeds list_changes_to 1.1-1 db
  equal "$(facts 'ready|lifted')" 'lifted=db,ready=db 1.0-1 1.1-1'
  refuses 'also change runtime, which is held' list_changes_to 1.2-1 db
  refuses 'also change runtime, which is held' product_changes db db
  packages=db companion_packages=runtime
  succeeds list_changes_to 1.2-1 db
  equal "$(facts lifted)" 'lifted=db,lifted=runtime'
}

test_companions() {
  for name in db db-backup db-docs db-extra engine; do installed "$name" 1.33.4-1; done
  installed db-data 1.33.4-1 'Source: db'
  installed network 1.6.0-1
  for name in db db-backup; do offer stable "$name" 1.34.3-1+b1 && offer stable "$name" 1.34.5-1; done
  offer stable db-data 1.34.3-1 'Source: db'
  offer stable db-extra 1.34.3-7
  offer stable db-extra 1.34.4-1
  for version in 1.34.1-1 1.34.2~rc1-1 1.35.0-1; do offer stable engine "$version"; done
  offer stable network 1.7.1-1
  offer backports network 1.8.0-1
  pin db '1.34.5*' 1002
  read_indexes
  packages=db companion_packages='db-* engine network absent'
  succeeds list_updates db
  equal "$(facts ready)" ''
  succeeds list_changes_to 1.34.3-1+b1 db
  equal "$(facts 'ready|behind' | sed 's/ready=//g; s/ 1.33.4-1//g')" \
    'behind=db-docs,db 1.34.3-1+b1,db-backup 1.34.3-1+b1,db-data 1.34.3-1,db-extra 1.34.3-7,engine 1.34.1-1,network 1.6.0-1 1.7.1-1'
  # Another component does not bring the product's companions along.
  succeeds list_changes_to 1.7.1-1 network
  equal "$(facts ready)" 'ready=network 1.6.0-1 1.7.1-1'
  packages='' companion_packages='' shared_packages='db* engine'
  succeeds list_updates
  equal "$(facts ready)" 'ready=network 1.6.0-1 1.7.1-1'
}

test_crio_follows_the_kubelet() {
  definition=$library/../systems/kubeadm
  mkdir library
  cat "$library"/*.sh "$definition/functions.d/crio.sh" "$definition/functions.sh" >library/all.sh
  library=$work/library packages=kubelet
  companion_packages=$(sed -n 's/.*id: companion-packages, default: \(.*\)}/\1/p' "$definition/system.yaml")
  for name in kubelet cri-o; do installed "$name" 1.33.4-1.1 && offer stable "$name" 1.33.5-1.1; done
  offer stable kubelet 1.34.3-1.1
  read_indexes
  succeeds host_updates
  equal "$(facts ready)" 'ready=cri-o 1.33.4-1.1 1.33.5-1.1'
  succeeds list_changes_to 1.34.3-1.1 kubelet
  equal "$(facts behind)" behind=cri-o
  for version in 1.34.1-1.1 1.35.0-1.1; do offer next cri-o "$version"; done
  read_indexes
  succeeds host_updates
  equal "$(facts ready)" ''
  succeeds list_changes_to 1.34.3-1.1 kubelet
  equal "$(facts ready)" 'ready=cri-o 1.33.4-1.1 1.34.1-1.1,ready=kubelet 1.33.4-1.1 1.34.3-1.1'
}

test_companions_that_are_not_staged() {
  for name in db db-backup db-client; do installed "$name" 1.0-1; done
  installed db-driver 3.3-1
  offer stable db 1.1-1
  read_indexes
  installed_by=deb packages=db companion_packages='db-*' package_dir=$work/staged
  mkdir -p staged tree/DEBIAN
  stage() { entry "$1" 1.1-1 >tree/DEBIAN/control && dpkg-deb -Znone --build tree staged >/dev/null; }
  stage db
  stage db-client
  refuses 'stay as they are: db-backup\.$' check_companions
  stage db-backup
  succeeds check_companions
}

test_renamed() {
  installed db-core-10.6 1:10.6.18-1 'Source: db-10.6'
  installed db-10.6 1:10.6.18-1 'Source: db-10.6\nDepends: db-core-10.6'
  installed plugin 1
  offer stable db-core 1:10.11.13 'Replaces: db-core-10.6\nBreaks: db-core-10.6'
  offer stable db 1:10.11.13 'Replaces: db-10.6\nBreaks: db-10.6\nDepends: db-core'
  offer stable db-core 1:11.4.2 'Replaces: db-core-10.6\nBreaks: db-core-10.6, plugin'
  offer stable db 1:11.4.2 'Replaces: db-10.6\nBreaks: db-10.6\nDepends: db-core'
  offer stable rival 1:12 'Replaces: db-core-10.6'
  read_indexes
  prints 'component=db deb db-core-10.6 1:10.6.18-1 1:10.6.18-1 1:11.4.2 1:10.11.13' list_versions db 'echo db-core-10.6'
  succeeds list_changes_to 1:10.11.13 db-core-10.6
  equal "$(facts ready)" 'ready=db - 1:10.11.13,ready=db-10.6 1:10.6.18-1 -,ready=db-core - 1:10.11.13,ready=db-core-10.6 1:10.6.18-1 -'
  refuses 'would remove plugin' list_changes_to 1:11.4.2 db-core-10.6
}

test_survey() {
  for name in fix frozen; do installed "$name" 1:1; done
  offer stable-security fix 1:2
  offer stable-security frozen 1:2
  read_indexes
  touch -d @1700000000 dpkg/info/fix.list
  q_surveys=yes
  succeeds list_updates frozen
  equal "$(facts 'installed|unclassified|advisory')" 'installed=fix 1:1 @1700000000,installed=frozen 1:1 @'
  says '^now=[1-9]' && says '^booted=[1-9]'
  rm -r suites/stable-security
  offer vendor frozen 1:2
  read_indexes
  succeeds list_updates frozen
  equal "$(facts 'held|unclassified')" 'held=frozen 1:1 1:2,unclassified=frozen'
  q_listed=yes
  prints '' list_updates
}

test_security_fixes() {
  for name in db conflicting needy obsolete plugin pinned waiting excluded fine; do installed "$name" 1; done
  held frozen 1
  for name in db pinned excluded fine; do offer stable-security "$name" 2; done
  offer stable-security frozen 2 'Depends: absent'
  offer stable-security conflicting 2 'Conflicts: obsolete'
  offer stable-security needy 2 'Depends: absent'
  offer stable-security plugin 2 'Depends: db (= 2)'
  offer stable-security waiting 2 'Depends: pinned (= 2)'
  pin pinned 1 1001
  read_indexes
  q_excluded='exc*'
  for q_security_only in '' yes; do
    succeeds list_updates db
    equal "$(facts 'ready|blocked|held' | sed 's/ 1 2 security//g')" \
      'blocked=conflicting,blocked=needy,held=db,held=excluded,held=frozen,held=pinned,held=plugin,held=waiting,ready=fine'
    equal "$(facts cause)" 'cause=conflicting It would remove obsolete,cause=needy needy: Depends: absent but it is not installable'
  done
}

test_an_excluded_package_is_no_dependency() {
  installed app 1
  offer stable app 2 'Depends: agent'
  offer stable tool 1 'Depends: agent'
  offer stable agent 1
  read_indexes
  q_excluded='age*' installed_by=deb
  refuses 'need the excluded packages agent' list_updates
  refuses 'that the cluster excludes: agent' packages_add tool
  refuses 'that the cluster excludes: agent' repository_install 2 app
}

test_galera_arbiter_is_patched() {
  mkdir library
  cat "$library"/*.sh "$library"/../systems/galera/functions.d/*.sh >library/all.sh
  echo 'unit_owner() { [ -z "$unit" ] || echo "deb $packages"; }' >>library/all.sh
  library=$work/library
  installed galera-arbitrator-4 26.4.18-1 'Source: galera-4'
  installed mariadb-server 1:10.11.8-1 'Source: mariadb'
  offer stable galera-arbitrator-4 26.4.23-1 'Source: galera-4'
  offer stable mariadb-server 1:10.11.9-1 'Source: mariadb'
  read_indexes
  kind=member unit=mariadb packages=mariadb-server installed_by=deb
  succeeds with_held_packages list_updates
  says '^held=mariadb-server '
  kind=arbiter unit=garb packages=galera-arbitrator-4
  succeeds with_held_packages list_updates
  says '^ready=galera-arbitrator-4 26.4.18-1 26.4.23-1$'
  program=$work/garbd && touch garbd && echo "$program" >dpkg/info/galera-arbitrator-4.list
  prints 4.18 read_next_release
  (planned_updates='galera-arbitrator-4 26.4.18-1 26.4.23-1 security' && prints 4.23 read_next_release)
  shared_packages='galera*'
  succeeds list_updates haproxy
  says '^held=galera-arbitrator-4 '
}

run_tests "$@"
