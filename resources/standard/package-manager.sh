# SPDX-License-Identifier: GPL-3.0-or-later
# apt, dnf and zypper, without questions.
# shellcheck shell=sh disable=SC2154,SC2016,SC2119,SC2120,SC2030,SC2031 # settings are variables

uses_apt() { [ "${installed_by-}" != rpm ] && [ -s /var/lib/dpkg/status ] && have apt-get; }

package_manager() {
  if uses_apt; then
    echo apt
  elif have dnf; then
    echo dnf
  elif have zypper; then
    echo zypper
  else
    die "This host has none of apt, dnf and zypper."
  fi
}

# COMMAND… Runs it with the proxy variables of a login, which sudo and systemd drop. Those that are set stay.
with_proxy() (
  login=$(
    sed 's/^[[:space:]]*\(export  *\)\{0,1\}//; s/=["'\'']\(.*\)["'\''].*/=\1/' /etc/environment 2>/dev/null
    timeout 10 sh -c '. /etc/profile >/dev/null; env' </dev/null 2>/dev/null
  ) || true
  for name in http_proxy https_proxy ftp_proxy all_proxy no_proxy \
    HTTP_PROXY HTTPS_PROXY FTP_PROXY ALL_PROXY NO_PROXY; do
    case $login in *"$name="*) ;; *) continue ;; esac
    value=$(printenv "$name" || printf '%s\n' "$login" | value_of "$name")
    [ -z "$value" ] || export "$name=$value"
  done
  "$@"
)

# apt itself waits for only one of its locks.
package_wait() (
  limit=${lock_seconds:-300} waited=0
  while holder=$(lslocks -rno COMMAND,PID,PATH 2>/dev/null |
    awk '$3 ~ /\/((dpkg|apt\/lists|apt\/archives)\/lock(-frontend)?|\.rpm\.lock)$/ {
      print $1 " (process " $2 ")"
      exit
    }' | grep .); do
    [ "$waited" -lt "$limit" ] ||
      die "$holder still holds the package manager's lock after $limit s. Try again when it has finished."
    [ "$waited" != 0 ] || echo "Waiting for $holder to release the package manager's lock."
    waited=$((waited + 1))
    sleep 1
  done
)

apt_run() (
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 LC_ALL=C
  [ "$1" = --print-uris ] || package_wait || exit
  with_proxy apt-get -q -y -o DPkg::Lock::Timeout="${lock_seconds:-300}" -o Dpkg::Use-Pty=0 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
)

# With --print-uris, this only resolves the dependencies. --simulate rejects some orders that dpkg can install.
# Nothing is removed but the packages in $q_replaced, whose successors have other names.
apt_files() (
  links=''
  trap '[ -z "$links" ] || rm -rf "$links"' EXIT
  set -- "$@" --allow-downgrades --allow-change-held-packages -o Dir::Etc::sourcelist=/dev/null \
    -o Dir::Etc::sourceparts=/dev/null -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= install
  for file in "$package_dir"/*.deb; do
    # apt takes what follows a colon, such as that of an epoch, for an architecture.
    # It then installs nothing, and succeeds.
    case $file in
      *:*) links=${links:-$(mktemp -d)} && ln -s "$file" "$links/$#.deb" && file=$links/$#.deb || exit ;;
    esac
    set -- "$@" "$file"
  done
  [ -n "${q_replaced-}" ] || {
    apt_run "$@" --no-remove
    exit
  }
  for name in $q_replaced; do set -- "$@" "$name-"; done
  removals=$(apt_run --print-uris "$@" | sed -n 's/.* \([0-9]*\) to remove .*/\1/p')
  [ "${removals:-0}" -le "$(echo "$q_replaced" | wc -w)" ] || die "apt would remove more packages than $q_replaced."
  apt_run "$@"
)

# apt skips a file whose version is already installed, and its --reinstall fails on a package that is half configured.
apt_install_files() (
  format='${Package} ${Version}'
  for file in "$package_dir"/*.deb; do
    new=$(dpkg-deb --showformat "$format" --show "$file") || exit
    [ "$(dpkg-query --showformat "$format" --show "${new% *}" 2>/dev/null)" != "$new" ] ||
      DEBIAN_FRONTEND=noninteractive dpkg --unpack "$file" || exit
  done
  apt_files
)

dnf_run() { package_wait && with_proxy dnf -y --setopt='*.skip_if_unavailable=0' "$@"; }

# 102 means that a reboot is needed.
zypper_run() {
  package_wait && { with_proxy env ZYPP_LOCK_TIMEOUT="${lock_seconds:-300}" zypper -n "$@" || [ $? = 102 ]; }
}

packages_installed() { installed_versions | awk '$3 != "partly" { print $1 } END { exit !NR }'; }

# NAME… Installs further packages and what they require. apt may remove nothing for them.
packages_add() {
  [ -z "${q_excluded-}" ] || refuse_excluded "$(repository_changes "$(package_manager)" "$@")" || return
  case $(package_manager) in
    apt) apt_run install --no-install-recommends --no-remove "$@" ;;
    dnf) dnf_run install "$@" ;;
    zypper) zypper_run install --no-recommends "$@" ;;
    *) return 1 ;;
  esac
}

# apt only warns about a repository that it cannot reach, and older versions have no option to change that.
repository_refresh() (
  manager=$(package_manager) && package_wait || exit
  case $manager in
    apt)
      { apt_run -o APT::Update::Error-Mode=any update 2>&1 || echo 'E: apt-get update failed.'; } |
        awk '{ print } /^E: |^W: (Failed to fetch|Some index files)/ { failed = 1 } END { exit failed }'
      ;;
    dnf) dnf_run --refresh makecache ;;
    zypper) zypper_run refresh ;;
  esac ||
    die "The package index could not be refreshed, so nothing was installed. Check this host's repositories and proxy."
)

# MANAGER PACKAGE… Prints the names of all packages that their installation would change. dnf and zypper list them in
# indented lines, among other words. If they cannot be resolved, the installation itself says why.
repository_changes() (
  manager=$1
  shift
  case $manager in
    apt)
      apt_run --simulate --allow-change-held-packages install "$@" | awk '$1 == "Inst" { sub(/:.*/, "", $2); print $2 }'
      ;;
    dnf) with_proxy dnf --assumeno install "$@" | sed -n 's/^ //p' ;;
    zypper) zypper_run install --dry-run "$@" | sed -n 's/^ //p' ;;
  esac 2>/dev/null | tr -s ' ' '\n' | sed -n '/^[A-Za-z0-9][-+._A-Za-z0-9]*$/p' | sort -u
)

# NAMES, a line each. Fails if one of them matches a pattern in $q_excluded.
refuse_excluded() (
  unwanted=$(echo "$1" | excluded_lines | xargs)
  [ -z "$unwanted" ] || die "This would install packages that the cluster excludes: $unwanted. Nothing was installed."
)

# DOWNLOAD-ONLY VERSION NAME…
repository_get() (
  only=$1 wanted=$2
  shift 2
  case $installed_by in
    deb | rpm) ;;
    *) die "$program was not installed from a deb or rpm file, so no repository can upgrade it." ;;
  esac
  [ $# -gt 0 ] || die "No package is named. Give the setting packages."
  manager=$(package_manager) || exit
  for name; do
    shift
    if [ "$manager" = dnf ]; then set -- "$@" "$name-$wanted"; else set -- "$@" "$name=$wanted"; fi
  done
  # Before anything is installed, while the former version of each dependency can still be copied.
  changed=$(repository_changes "$manager" "$@") && refuse_excluded "$changed" || exit
  # shellcheck disable=SC2086 # names have no spaces
  secured_extend $changed || [ -z "$only" ] || exit
  case $manager in
    apt) apt_keep_holds apt_run --no-remove --allow-change-held-packages ${only:+--download-only} install "$@" ;;
    dnf) dnf_run install ${only:+--downloadonly} "$@" ;;
    zypper) zypper_run install ${only:+--download-only} "$@" ;;
  esac
)

repository_download() { repository_refresh && repository_get yes "$@"; }
repository_install() { repository_get '' "$@"; }
