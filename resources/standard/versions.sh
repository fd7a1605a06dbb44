# SPDX-License-Identifier: GPL-3.0-or-later
# The versions that a host's repositories offer, and the way to one of them. core/domain/Updates.cpp reads the output.
# Settings are variables, and lists are split on purpose.
# shellcheck shell=sh disable=SC2154,SC2016,SC2086,SC2046,SC2034,SC2030,SC2031

# Prints the package of $program.
main_package() (
  package_is_known "$installed_by" || exit
  case $installed_by in
    deb | rpm) ;;
    *) die "$program was not installed from a deb or rpm file, so no repository can upgrade it." ;;
  esac
  [ -n "$packages" ] || die "No package is named. Give the setting packages."
  printf '%s\n' "${packages%% *}"
)

# PATH. Prints the name of its package.
package_of() (
  origin=$(package_owner "$1") || die "$1 was not installed from a deb or rpm file, so no repository can upgrade it."
  printf '%s\n' "${origin#* }"
)

# NAME… Prints "NAME VERSION" for each version in the index, except those that a pin forbids.
versions_offered() (
  export LC_ALL=C
  case $(package_manager) in
    apt)
      apt_has_index && observe apt-cache policy "$@" | awk '/^[^ ]/ { name = $1; sub(/:.*/, "", name) }
      /^ (\*\*\*|   ) [^ ]/ && $NF > 0 { print name, $(NF - 1) }'
      ;;
    dnf)
      dnf -q --cacheonly --setopt='*.skip_if_unavailable=0' $(dnf_unlocked) repoquery \
        --available --qf '%{name} %{evr}\n' "$@"
      ;;
    zypper) zypper_run --no-refresh search -sx -t package "$@" | awk -F ' *[|] *' '$3 == "package" { print $2, $4 }' ;;
  esac
)

# COMPONENT SCRIPT, which prints the name of its package.
list_versions() (
  if line=$({
    name=$(eval "$2") && offered=$(versions_offered "$name") || exit
    if [ "$(package_manager)" = apt ]; then
      dpkg-query --show --showformat 'deb ${Package} ${Version}' -- "$name"
    else
      rpm -q --qf 'rpm %{NAME} %{EVR}' -- "$name"
    fi || exit
    printf '%s\n' "$offered" | awk -v name="$name" '$1 == name { sub(/^0:/, "", $2); printf " %s", $2 }'
  } 2>&1); then
    mark=''
  else
    mark='- '
  fi
  printf 'component=%s %s%s\n' "$1" "$mark" "$(printf '%s\n' "$line" | tail -n 1)"
  [ -n "$mark" ] || repository_ties "$(printf '%s\n' "$line" | tail -n 1 | cut -d ' ' -f 3)"
)

# VERSION. Prints tie=FILE:LINE for each repository URL with its series. The URL itself may contain a password.
repository_ties() (
  series=$(printf '%s\n' "${1#*:}" | sed -n 's/^\([0-9]*\)\.\([0-9]*\).*/\1\\.\2/p' | grep .) || exit 0
  grep -HnsE "^[^#]*:/[^ #]*/v?$series/" /etc/apt/sources.list /etc/apt/sources.list.d/*.list \
    /etc/apt/sources.list.d/*.sources /etc/yum.repos.d/*.repo /etc/zypp/repos.d/*.repo |
    cut -d : -f 1,2 | sed 's/^/tie=/'
)

# VERSION NAME… The updates that bring these packages and their families to that version, with what they depend on.
list_changes_to() (
  wanted=$1 q_unlocked=yes
  shift
  family=$(package_family "$@" | cut -d ' ' -f 1 | grep .) || die "The package $* is not installed."
  installed=$(packages_installed) && offered=$(versions_offered $family) || exit
  due=$(printf '%s\n' "$installed" = "$offered" |
    awk -v wanted="$wanted" '$0 == "=" { offers = 1 } !offers { has[$1] = $2 $3; next }
    { sub(/^0:/, "", $2) } $2 "" == wanted && has[$1] != wanted && !seen[$1]++ { print $1, "-", wanted }')
  changes=$([ -z "$due" ] || updates_pending "$(updates_arguments "$due")" '' 2>&1) ||
    die "$(printf '%s\n' "$changes" | tail -n 3 | tr -s '\n ' ' ')"
  # The package manager sees nothing to do for a version that is half installed.
  changes=$(printf '%s\n' "$changes" "$installed" |
    awk -v names=" $(echo "$family" | xargs) " -v wanted="$wanted" '/^ready=/ { print }
    $3 == "partly" && $2 "" == wanted && index(names, " " $1 " ") { print "ready=" $1, $2, $2 }')
  printf '%s\n' "$changes" "$installed" | awk -v name="$1" -v wanted="$wanted" '
    ($1 == "ready=" name && $3 "" == wanted) || ($1 == name && $2 "" == wanted) { found = 1 } END { exit !found }' ||
    die "The package manager cannot install $1 $wanted. Try it on the host to see why."
  for name in ${shared_packages-}; do
    ! echo "$family" | grep -qxFe "$name" || continue
    case $changes in
      *"ready=$name "*) die "This would also change $name, which another cluster on this host runs." ;;
    esac
  done
  printf '%s\n' "$changes"
  printf '%s\n' "$installed" | sed 's/^/installed=/'
)

# Downloads the planned packages. The rollback needs the present version of each dependency among them.
version_download() {
  secured_extend $(printf '%s\n' "${planned_updates-}" | cut -d ' ' -f 1) && updates_download
}

# PATH COMMAND… For a further component: runs a check with $program set to the downloaded version of this program.
try_downloaded() (
  [ -n "${planned_updates-}" ] || exit 0
  program=$1 target_version=downloaded package='' status=0
  shift
  installed_by=$(program_origin "$program" | cut -d ' ' -f 1)
  said=$(with_next_program "$@" 2>&1) || status=$?
  case $status in
    0 | 214) ;;
    213) echo "The new version was not tried. $said" ;;
    *) die "$said" ;;
  esac
)

check_holds() (
  [ "$installed_by" = deb ] || not_applicable
  held=$(observe dpkg-query --show --showformat '${db:Status-Want} ${Package}\n' | sed -n 's/^hold //p' | grep .) ||
    not_applicable
  held=$({
    package_family $packages
    printf '%s\n' "${planned_updates-}"
  } | cut -d ' ' -f 1 | sort -u | grep -xFe "$held" | xargs)
  [ -z "$held" ] || die "apt holds $held. The upgrade overrides the hold, and then sets it again."
)
