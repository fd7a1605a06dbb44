# SPDX-License-Identifier: GPL-3.0-or-later
# Installing the staged package in the way in which $program was installed.
# shellcheck shell=sh disable=SC2154 # settings are variables

# PATH. Prints "deb NAME" or "rpm NAME". A package may list /bin/x for what is now /usr/bin/x.
package_owner() { print_once package_find_owner "$1"; }

package_find_owner() {
  q_real=$(readlink -f "$1") || return
  for q_listed in "$q_real" "${q_real#/usr}"; do
    [ "$q_listed" = "$q_real" ] || [ "$(readlink -f "$q_listed")" = "$q_real" ] || continue
    { q_owners=$(dpkg-query --search "$q_listed") || true; } 2>/dev/null
    q_owner=''
    each_line "$q_owners" note_deb_owner
    if [ -n "$q_owner" ]; then
      echo "deb $q_owner"
      return
    fi
    if q_owner=$(rpm -qf --qf '%{NAME} ' "$q_listed" 2>/dev/null); then
      echo "rpm ${q_owner%% *}"
      return
    fi
  done
  return 1
}
note_deb_owner() { case $1 in *'diversion '*) ;; *[:,]*) q_owner=${q_owner:-${1%%[:,]*}} ;; esac }

# PATH. Prints how the program was installed, a space, and its package.
program_origin() {
  package_owner "$1" || case $1:$(program_interpreter "$1" 2>/dev/null) in
    :*) echo ' ' ;;
    /snap/*) echo 'snap ' ;;
    /nix/store/*) echo 'nix ' ;;
    *:*python*) echo 'pip ' ;;
    *:) echo 'tarball ' ;;
    *) echo 'script ' ;;
  esac
}

# KIND PROGRAM. Sets $q_obstacle to the reason why such an installation cannot be upgraded, or empties it.
package_read_obstacle() {
  q_obstacle=''
  case $1 in
    rpm) have dnf || have zypper || q_obstacle="Installing rpm files needs dnf or zypper, and this host has neither." ;;
    tarball) have tar || q_obstacle="Installing a tarball needs tar, which this host lacks." ;;
  esac
  case " ${package_kinds:-$1} " in
    *" $1 "*) ;;
    *) q_obstacle="$2 is a $1 installation, but this system definition installs only: $package_kinds." ;;
  esac
  case $1 in
    container)
      q_obstacle="${2##*/} runs in a container. To upgrade it, change its image with the tool that deployed it."
      ;;
    '')
      q_obstacle="It is not known how the program was installed."
      q_obstacle="$q_obstacle Start its service, or give the settings program and installed-by."
      ;;
  esac
}

# KIND PROGRAM. Fails with that reason.
package_supports() (
  package_read_obstacle "$@"
  [ -z "$q_obstacle" ] || die "$q_obstacle"
)

# KIND
package_is_known() { [ -n "$1" ] || package_supports '' ''; }

package_accept() (
  package_supports "$installed_by" "$program" || exit
  case $installed_by:$package_name in
    deb:*.deb | rpm:*.rpm | pip:*.whl | tarball:*.tar | tarball:*.tar.* | tarball:*.tgz) exit 0 ;;
    pip:*) wanted='a wheel' ;;
    rpm:*) wanted='an rpm file' ;;
    deb:*) wanted='a deb file' ;;
    *) wanted="a $installed_by" ;;
  esac
  die "$program was installed from $wanted, so $package_name cannot upgrade it. Stage $wanted."
)

# A package's name may change with its version, so it is enough that it contains the program.
package_has_program() (
  for file in "$package_dir"/*."$installed_by"; do
    if [ "$installed_by" = deb ]; then
      name=$(dpkg-deb --field "$file" Package)
    else
      name=$(rpm -qp --qf '%{NAME}' "$file")
    fi || exit
    case " $packages " in *" $name "*) exit 0 ;; esac
  done
  for file in "$package_dir"/*."$installed_by"; do
    if [ "$installed_by" = deb ]; then dpkg-deb --fsys-tarfile "$file" | tar -t | cut -c 2-; else rpm -qlp "$file"; fi
  done | grep -xF -e "$program" >/dev/null || die "This is not the package $packages, and it does not contain $program."
)

# A dry run. Like the installation, it uses no repository, so every node gets the same files.
package_check() (
  case $installed_by in deb | rpm) package_has_program || exit ;; esac
  case $installed_by in
    deb) apt_files --print-uris ;;
    rpm) rpm -U --test --oldpackage --replacepkgs "$package_dir"/*.rpm ;;
    pip) pip_files --dry-run ;;
    *)
      tarball_check
      exit
      ;;
  esac || die "The dry run failed, and nothing was changed."
)

package_install() (
  if [ -z "${package-}${package_dir-}" ] && [ -n "${planned_updates+set}" ]; then
    updates_install
  else
    package_install_files
  fi
)

package_install_files() (
  package_supports "$installed_by" "$program" || exit
  trial_forget
  case $installed_by in
    deb) apt_keep_holds apt_install_files ;;
    rpm)
      if have dnf; then
        # shellcheck disable=SC2046 # these are options
        dnf_run --disablerepo='*' $(dnf_unlocked) install "$package_dir"/*.rpm
      else
        zypper_unlocked --no-remote --no-cd --no-refresh install --oldpackage --allow-unsigned-rpm "$package_dir"/*.rpm
      fi
      ;;
    pip) pip_files ;;
    *) tarball_install ;;
  esac
)

# OPTION… pip installed the program in this environment before, even if the distribution discourages that.
pip_files() (
  export PIP_BREAK_SYSTEM_PACKAGES=1
  python=$(command -v -- "$(program_interpreter "$program")") || die "The interpreter of $program was not found."
  user=$(path_owner "$program" "$python") || exit
  run_as "$user" "$python" -m pip install --no-index --find-links "$package_dir" "$@" "$package"
)
