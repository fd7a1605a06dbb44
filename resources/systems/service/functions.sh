# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154,SC2016 # settings are variables

# Prints NAME=VALUE lines for discovery. The process may be a runtime such as Java or Erlang, so the package is
# that of the unit.
unit_facts() (
  path=$(service_property ExecStart | sed -n '1s/^{ path=\([^ ]*\) .*/\1/p' | grep .) &&
    path=$(command -v -- "$path") || exit 0
  case ${path##*/} in
    env | sh | bash | java | python* | node | ruby* | perl* | docker | podman) origin='unpackaged ' wraps=yes ;;
    *) origin=$(program_origin "$path") wraps='' ;;
  esac
  for file in "$(service_property FragmentPath)" "/lib/systemd/system/$(service_property Id)"; do
    if owner=$(package_owner "$file"); then origin=$owner && break; fi
  done
  if [ -n "$wraps" ] && pid=$(service_pid); then path=$(process_program "$pid"); fi
  printf '%s\n' "program=$path" "installed-by=${origin%% *}" "packages=${origin#* }"
  case ${installed_by:-$origin} in
    deb* | rpm*) ;;
    *)
      echo "cannot-install=No package owns the service $unit." \
        "If one contains its program, give the settings installed-by and packages."
      ;;
  esac
)

run_health() (
  health_seconds=7
  cd / && with_timeout "$health_seconds" 1 sh -c "$health"
)

installed_version() {
  case $installed_by in
    deb) dpkg-query --show --showformat '${Version}\n' -- "${packages%% *}" ;;
    rpm) rpm -q --qf '%{VERSION}\n' -- "${packages%% *}" ;;
  esac
}
