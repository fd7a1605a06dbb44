# SPDX-License-Identifier: GPL-3.0-or-later
# Keeping the installed version on the node, and going back to it. The folder of a version holds:
#   files          its packages, or an archive of its programs. The operator may put packages here too.
#   names, state   what the upgrade replaces, and the version or checksum of each
#   places         the files, folders and patterns of its configuration
#   configuration  a copy of them
#   added          the packages that the upgrade brings
#   accepted       the operator's later edits with which this version has passed its trial
#   reverted       exists once a rollback has put the configuration back
# shellcheck shell=sh disable=SC2154,SC2046,SC2016,SC2119,SC2120 # settings are variables; names are words

# VERSION. Its revisions all report that number, so their copies are named after the revision that replaces them.
secured_folder() {
  set -- "${1#*:}" "${new_revision-}"
  case ${2#*:} in "$1"[-+~.]*) set -- "before-${2#*:}" ;; esac
  printf '%s\n' "$QUORATE_DIR/secured/${unit%.service}/$1"
}

# Keeps the discovered settings beside the folders of the versions.
secured_keep_findings() (
  file=$(secured_folder "findings.${service_units%% *}")
  mkdir -p "${file%/*}" && umask 077 && printf %s "${discovered-}" >"$file.new" && sync "$file.new" &&
    mv "$file.new" "$file"
)

# Prints those of the latest upgrade. $unit limits the search.
secured_findings() {
  [ -d "$QUORATE_DIR/secured" ] || return 0
  file=$(find "$QUORATE_DIR/secured/${unit%.service}" -maxdepth 2 -name "findings.${service_units%% *}" \
    -printf '%T@ %p\n' 2>/dev/null |
    sort -rn | sed 's/^[^ ]* //; q')
  [ -z "$file" ] || cat "$file"
}

# Prints the installed packages, Python distributions or programs that the upgrade may replace.
secured_names() (
  case $installed_by in
    deb | rpm)
      # shellcheck disable=SC2086
      secured_state $(package_family $packages | cut -d ' ' -f 1) $(staged_names) | cut -d ' ' -f 1 | sort -u
      ;;
    pip) pip_installed names $(staged_names | sort -u) ;;
    *)
      {
        [ ! -f "${package-}" ] || tarball_members
        echo "$program"
      } | while read -r member; do
        tarball_place "$member" || true
      done | sort -u
      ;;
  esac
)

# NAME… Prints a line for each that is installed.
secured_state() {
  [ $# -gt 0 ] || return 0
  case $installed_by in
    deb)
      dpkg-query --show --showformat '${Package} ${Version} ${db:Status-Status}\n' -- "$@" |
        grep -v 'not-installed$\|config-files$'
      ;;
    rpm) rpm -q --qf '%{NAME} %{VERSION}-%{RELEASE} installed\n' -- "$@" | grep -v 'not installed$' ;;
    pip) pip_installed versions "$@" ;;
    *) sha256sum -- "$@" ;;
  esac 2>/dev/null || true
}

# FOLDER. Succeeds if an installation has begun since this copy was made, which must then stay as it is.
secured_is_needed() { [ -s "$1/state" ] && [ "$(secured_state $(cat "$1/names"))" != "$(cat "$1/state")" ]; }

# NAME… Fails with the reason if the running version cannot be secured. Changes nothing.
secured_possible() (
  reserve=200000000 # bytes that stay free for the upgrade
  case $installed_by in
    deb | rpm | pip | tarball) ;;
    *) die "Quorate cannot copy a program that was installed in this way." ;;
  esac
  have tar || [ "$installed_by" = rpm ] || die "tar is not installed."
  # shellcheck disable=SC3013 # every shell has -ef
  if pid=$(service_pid) && [ -r "/proc/$pid/exe" ] && ! [ "/proc/$pid/exe" -ef "$program" ] &&
    [ "$(process_executable "$pid")" = "$(readlink -f "$program")" ] &&
    [ "$(sha256sum <"/proc/$pid/exe")" != "$(sha256sum <"$program")" ]; then
    die "$program has already been replaced."
  fi
  if [ -n "$packages" ] && [ -n "$target_version" ]; then
    wanted=${new_revision:-$target_version}
    case $(secured_state "${packages%% *}") in
      *[\ :]"${wanted#*:}"[-\ ]*) die "The package of $wanted is already installed." ;;
    esac
  fi
  [ $# -gt 0 ] || [ -z "$packages" ] || fail_unknown "The package manager does not list $packages."
  [ $# -gt 0 ] || return 0
  bytes=$(case $installed_by in
    deb) dpkg-query --show --showformat '${Installed-Size}000\n' -- "$@" ;;
    rpm) rpm -q --qf '%{SIZE}\n' -- "$@" ;;
    tarball) stat -Lc %s -- "$@" ;;
  esac | awk '{ sum += $1 } END { printf "%.0f", sum }')
  if [ -d "$QUORATE_DIR" ]; then place=$QUORATE_DIR; else place=${QUORATE_DIR%/*}; fi
  need_space "$place" $((2 * bytes + reserve))
  [ "$installed_by" != rpm ] || for name; do rpm_obtainable "$name" || exit; done
)

# The preflight check of an upgrade.
secured_forecast() (
  for kept in "$(secured_folder '')"*; do
    if [ "$(cat "$kept/target" 2>/dev/null)" = "${new_revision:-${target_version:-none}}" ] &&
      secured_is_needed "$kept"; then
      exit 0
    fi
  done
  reason=$(secured_possible $(secured_names) 2>&1) ||
    die "The installed version cannot be secured, so this node cannot be rolled back. $reason"
)

# NAME… Prints the files, folders and patterns that configure the service.
configuration_places() (
  {
    name=$(service_property Id)
    printf '%s\n' "/etc/systemd/system/$name" "/etc/systemd/system/$name.d" "/etc/${program##*/}" \
      "/etc/${name%.service}"
    service_property DropInPaths | tr ' ' '\n'
    service_property EnvironmentFiles | sed 's/ (ignore_errors=[a-z]*)//'
    if pid=$(service_pid); then
      {
        process_arguments "$pid"
        process_environment "$pid" | grep -i '^[^=]*conf[^=]*='
      } | sed 's/^[^/]*=//' | while read -r path; do
        case $path in /etc/*) echo "$path" ;; *.log | *.pid) ;; /*) [ ! -f "$path" ] || echo "$path" ;; esac
      done
      # After any other option, a folder is more likely to hold data.
      process_arguments "$pid" | awk '/^\// && (last == "-f" || last !~ /^-./); { last = $0 }' | while read -r path; do
        [ ! -d "$path" ] || printf '%s\n' "$path/*.cfg" "$path/*.yml" "$path/*.yaml"
      done
    fi
    case $installed_by in deb) deb_configuration "$@" ;; rpm) rpm -qc -- "$@" ;; esac
  } 2>/dev/null | configuration_paths
)

# Resolves the paths that it reads, and drops those that belong to a package or do not last.
configuration_paths() {
  grep '^/.' | xargs -rd '\n' readlink -m -- |
    grep -v '^/\(run\|dev\|proc\|tmp\|usr/lib\|var/log\)/' | sort -u
}

# Prints the places that it reads, with the matching files instead of each pattern.
configuration_matches() (
  set +f
  IFS=
  while read -r place; do
    case $place in
      *\**) for file in $place; do [ ! -f "$file" ] || printf '%s\n' "$file"; done ;;
      *) [ ! -e "$place" ] || printf '%s\n' "$place" ;;
    esac
  done
)

# Prints what the files in the places include, in the syntax of nginx, keepalived or MariaDB. A match may be a link.
configuration_includes() (
  included=$(configuration_files | xargs -rd '\n' awk '{
    sub(/#.*/, "")
    for (n = split($0, statement, /[{};]/); n > 0; n--) {
      if (split(statement[n], word, " ") != 2 || word[1] !~ /^!?include(dir)?$/) continue
      gsub(/["\047]/, "", word[2])
      folder = FILENAME
      sub(/[^\/]*$/, "", folder)
      print (word[2] ~ /^\// ? "" : folder) word[2] (word[1] ~ /dir$/ ? "/*.cnf" : "")
    } }')
  {
    printf '%s\n' "$included"
    printf '%s\n' "$included" | configuration_matches
  } | configuration_paths |
    while read -r place; do
      case $place in /usr/share/*) ;; *) [ -d "$place" ] || printf '%s\n' "$place" ;; esac
    done
)

# Prints the text files in the places that it reads.
# Certificates and keys are left out, because a renewed one must stay.
configuration_files() (
  size_max=1024k
  set --
  matches=$(configuration_matches)
  while read -r place; do [ -z "$place" ] || set -- "$@" "$place"; done <<PLACES
$matches
PLACES
  [ $# -gt 0 ] || exit 0
  find "$@" -xdev -type f -size "-$size_max" ! -path '*[[:cntrl:]]*' \( -empty -print -o -exec grep -Il '' {} + \) |
    sort -u |
    xargs -rd '\n' grep -L '^-----BEGIN ' || true
)

# [PATH…] Secures $source_version. The paths are further files and folders of its configuration.
package_secure() (
  kept=$(secured_folder "$source_version")
  secured_keep_findings || true # a full disk does not prevent the upgrade
  rm -f "$kept/reverted" "$kept/accepted"
  if secured_is_needed "$kept"; then
    echo "$source_version is already secured in $kept."
    exit
  fi
  names=$(secured_names)
  # shellcheck disable=SC2086
  reason=$(secured_possible $names 2>&1) || {
    was_accepted way-back ||
      die "$source_version cannot be secured. $reason To upgrade without a way back, skip this step."
    echo "Not secured, so this node cannot be rolled back. $reason"
    exit
  }
  new=$kept.new
  trap 'rm -rf "$new"' EXIT
  rm -rf "$new" && mkdir -p "$new/files" "$new/configuration" && chmod 700 "$new" && cd "$new/files" || exit
  # shellcheck disable=SC2086
  case $installed_by in
    deb | rpm)
      for name in $names; do
        if [ "$installed_by" = deb ]; then deb_obtain "$name"; else rpm_obtain "$name"; fi || exit
      done
      ;;
    pip)
      [ -n "$names" ] && pip_python >../python &&
        pip_installed files $names | pip_owner tar -C / -cf - --no-recursion -T - >environment.tar
      ;;
    *) ln -s $names . && tar -h --hard-dereference -cf ../programs.tar -- * && rm -- * && mv ../programs.tar . ;;
  esac || die "$program could not be copied. To upgrade without a way back, skip this step."
  cd .. && echo "$names" >names && secured_state $(cat names) >state &&
    echo "${new_revision:-$target_version}" >target || exit
  staged_names | grep -vxFf names >added || true
  {
    configuration_places $(cat names)
    [ $# = 0 ] || readlink -m -- "$@"
  } >places
  # An included file may include others. Each pass adds at least one place that it did not have, so the loop ends.
  while included=$(configuration_includes <places) && included=$(printf %s "$included" | grep -vxFf places); do
    printf '%s\n' "$included" >>places
  done
  sort -u -o places places
  configuration_files <places | cut -c 2- | tr '\n' '\0' |
    (cd / && xargs -0r cp -a --parents -t "$new/configuration") || exit
  find . \( -type f -o -type d \) -exec sync {} + && rm -rf "$kept" && mv "$new" "$kept" && sync "${kept%/*}" || exit
  echo "Secured $source_version with its configuration in $kept."
)

# NAME… Adds those that are installed to the copy of $source_version, and notes the others as new.
# A repository may bring dependencies that were not known when the copy was made.
secured_extend() (
  kept=$(secured_folder "${source_version:-none}")
  [ -s "$kept/state" ] && cd "$kept/files" || exit 0
  installed=$(secured_state "$@" | cut -d ' ' -f 1)
  has_begun=$(! secured_is_needed "$kept" || echo yes)
  for name; do
    ! grep -qsxFe "$name" ../names ../added || continue
    if ! printf '%s\n' "$installed" | grep -qxFe "$name"; then
      [ "$installed_by" != deb ] || echo "$name" >>../added
      continue
    fi
    if [ "$installed_by" = deb ]; then deb_obtain "$name"; else rpm_obtain "$name"; fi || exit
    # The name comes after the file, so that an interruption leaves no name without one.
    sync ./* && echo "$name" >>../names || exit
    [ -n "$has_begun" ] || secured_state $(cat ../names) >../state
  done
  sync ../names ../state
)

# The preflight check of a rollback.
secured_present() (
  kept=$(secured_folder "$target_version")
  package_is_known "$installed_by" || exit
  [ -n "$(ls "$kept/files" 2>/dev/null)" ] ||
    die "$target_version was not secured on this node: there is nothing in $kept/files. Copy the former package there."
  [ "$installed_by" != deb ] || for file in "$kept"/files/*.deb; do
    dpkg-deb --fsys-tarfile "$file" >/dev/null || die "$file is damaged. Replace it with the original package."
    observe dpkg-deb --field "$file" Package >/dev/null || exit
  done
)

# FOLDER. Installs its files.
secured_install() (
  kept=$1
  if [ -f "$kept/files/environment.tar" ]; then
    python=$(cat "$kept/python")
    # This fails on a distribution that is half installed, which the archive then completes.
    pip_owner env PIP_BREAK_SYSTEM_PACKAGES=1 "$python" -m pip uninstall -y $(cat "$kept/names") || true
    pip_owner tar -C / -xpf - <"$kept/files/environment.tar" && sync -f "$program"
    exit
  fi
  package_dir=$kept/files
  package=$(find "$package_dir" -type f | sort | head -n 1)
  if [ "$installed_by" = deb ]; then
    package_dir=$kept/changed
    deb_link_changed "$kept"/files/*.deb || exit
    [ -n "$(ls "$package_dir")" ] || {
      echo "The packages of $target_version are still installed."
      exit 0
    }
  fi
  if [ "$installed_by" = deb ] && ! apt_files --print-uris >/dev/null 2>&1; then
    apt_keep_holds deb_force_back $(cat "$kept/added" 2>/dev/null)
  else
    package_install_files
  fi
)

# Goes back to the secured $target_version, and leaves the service stopped.
# A package's scripts may read or change the configuration.
package_roll_back() (
  kept=$(secured_folder "$target_version")
  secured_present || exit
  staying=$(configuration_to_keep "$kept") || exit
  # A package must not start the service, which may wait for nodes that are still down.
  # The hold ends with this process at the latest.
  hold=/run/systemd/system/$(service_property Id).d/quorate-rollback.conf
  trap 'rm -f "$hold"; systemctl daemon-reload' EXIT
  mkdir -p "${hold%/*}" && printf '[Unit]\nConditionPathExists=!/proc/%s\n' $$ >"$hold" &&
    systemctl daemon-reload || exit
  # An installation that still waits for the service ends with it.
  systemctl stop -- "$unit" || true
  systemctl reset-failed -- "$unit" 2>/dev/null || true
  package_wait || exit
  printf '%s\n' "$staying" | configuration_adopt "$kept" || exit
  configuration_restore "$kept" || exit
  status=0
  secured_install "$kept" || status=$?
  # Also after a failure, so that whatever differs at the next attempt is the operator's work and not a package's.
  configuration_restore "$kept" || exit
  touch "$kept/reverted"
  [ "$status" = 0 ] || exit "$status"
  rm -f "$kept/state" # the next upgrade makes a new copy
)
