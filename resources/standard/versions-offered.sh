# SPDX-License-Identifier: GPL-3.0-or-later
# The versions in a host's index, and what the operator's priorities and pins say about each.
# shellcheck shell=sh disable=SC2154,SC2016,SC2030,SC2031,SC2046,SC2086 # lists are split on purpose

# NAME… Prints "NAME VERSION MARK [SUCCESSOR]" for each version, newest first. The mark is old if the version is not
# above the installed one, and free if "latest" may choose it. Otherwise it is the reason against that: pin, priority,
# vendor or pre-release. Holds, locks and excludes do not count.
# It belongs in a substitution or a pipeline.
versions_offered() {
  export LC_ALL=C
  manager=$(package_manager) && offered=$(case $manager in
    apt) apt_versions "$@" ;;
    dnf) dnf_versions "$@" ;;
    zypper) zypper_versions "$@" ;;
  esac) || exit
  printf '%s\n' "$offered" | mark_pre_releases
}

# A tilde alone does not tell, because backports and builds for one distribution have it too.
mark_pre_releases() {
  awk 'NF {
    sub(/^0:/, "", $2)
    version = tolower($2)
    sub(/^[0-9]+:/, "", version)
    sub(/.*really/, "", version)
    early = version ~ /[^a-z](alpha|beta|rc|pre|preview|dev|snapshot|nightly)([^a-z]|$)/ ||
      version ~ /^[0-9.]+(~?[abm][0-9]|~(git|svn|hg|bzr|exp|[0-9]))/
    if (early && $3 != "old") $3 = "pre-release"
    print
  }'
}

# apt's candidate may belong to another series, so the versions below it are judged too. One of those is free unless
# its priority is below the usual, or an earlier version has a higher one. It belongs in a substitution.
apt_versions() {
  apt_has_index || exit
  successors=$(package_successors "$@")
  read_observed apt-cache policy "$@" ${successors:+$(echo "$successors" | cut -d ' ' -f 2)} || exit
  printf '%s\n' "$successors" = "$q_observed" | awk -v usual=500 '
    function mark(at,  rival, i) {
      if (installed && at >= installed) return "old"
      if (!candidate || at < candidate) rival = candidate
      else if (priority[at] < usual && priority[at] < priority[candidate]) rival = candidate
      else {
        for (i = at + 1; i <= installed; i++) if (priority[i] > priority[at]) rival = i
        if (!rival) return "free"
      }
      return priority[at] != unpinned[at] || priority[rival] != unpinned[rival] ? "pin" : "priority"
    }
    function flush(  at) {
      for (at = 1; at <= count; at++) {
        if (name in former) print former[name], version[at], mark(at), name
        else print name, version[at], mark(at)
      }
      count = installed = candidate = 0
    }
    $0 == "=" { listed = 1; next }
    !listed { if (NF) former[$2] = $1; next }
    /^[^ ]/ { flush(); name = $1; sub(/:.*/, "", name); next }
    $1 == "Candidate:" { preferred = $2 ""; next }
    sub(/^ [*][*][*] /, "     ") { installed = count + 1 }
    /^     [^ ]/ && $2 ~ /^-?[0-9]+$/ {
      version[++count] = $1; priority[count] = $2 + 0; unpinned[count] = ""
      if ($1 "" == preferred) candidate = count
      next
    }
    count && (unpinned[count] == "" || $1 + 0 > unpinned[count]) { unpinned[count] = $1 + 0 }
    END { flush() }'
}

# Reads "NAME VERSION RANK", where the rank is the priority of a repository, "installed", or "candidate" for the newest
# version that the package manager would take. Only the repositories with the lowest number count.
rpm_mark_versions() {
  rpm_sorted | awk '
    { sub(/^0:/, "", $2); id = $1 " " $2 }
    !(id in place) { place[id] = ++count; name[count] = $1; ids[count] = id }
    $3 == "installed" { if (!($1 in installed)) installed[$1] = place[id]; next }
    $3 == "candidate" { candidate[$1] = place[id]; next }
    !(id in priority) || $3 + 0 < priority[id] { priority[id] = $3 + 0 }
    !($1 in best) || $3 + 0 < best[$1] { best[$1] = $3 + 0 }
    END {
      for (at = 1; at <= count; at++) {
        own = name[at]
        if ((own in installed) && at >= installed[own]) mark = "old"
        else if (priority[ids[at]] > best[own]) mark = "priority"
        else if ((own in candidate) && at < candidate[own]) mark = "vendor"
        else mark = "free"
        print ids[at], mark
      }
    }'
}

rpm_installed_versions() { rpm -q --qf '%{NAME} %{EVR} installed\n' -- "$@" | grep -v ' is not installed$' || true; }

# Lifting the excludes also lifts includepkgs, so it is done only for a product that is locked.
dnf_versions() (
  locked=$(printf '%s\n' "$@" | locked_lines)
  offered=$(dnf -q --cacheonly --setopt='*.skip_if_unavailable=0' ${locked:+$(dnf_unlocked)} repoquery \
    --available --qf '%{name} %{evr} %{repoid} %{arch}\n' "$@") || exit
  {
    printf '%s\n' "$(dnf_configuration)" = "$offered" | awk -v usual=99 '
      $0 == "=" { listed = 1 }
      !listed && $2 == "priority" { priority[$1] = $3 }
      listed && NF == 4 && $4 != "src" { print $1, $2, ($3 in priority) ? priority[$3] : usual }'
    rpm_installed_versions "$@"
  } | rpm_mark_versions
)

# zypper also stays with the vendor of the installed package. Its command info shows the version that it would take.
zypper_versions() (
  repositories=$(zypper_run --no-refresh repos --priority) || exit
  offered=$(zypper_run --no-refresh search -sx -t package "$@") || exit
  candidates=$(zypper_run --no-refresh info -t package "$@") || exit
  {
    printf '%s\n' "$repositories" "$offered" | awk -F ' *[|] *' '
      $1 ~ /^ *[0-9]+$/ { priority[$2] = priority[$3] = $NF + 0 }
      $3 == "package" && ($6 in priority) { print $2, $4, priority[$6] }'
    printf '%s\n' "$candidates" | awk '/^Name *:/ { name = $3 } /^Version *:/ { print name, $3, "candidate" }'
    rpm_installed_versions "$@"
  } | rpm_mark_versions
)

# NAME… Prints those of which the host's index has a release.
packages_offered() { versions_offered "$@" | awk '$3 != "pre-release" && !seen[$1]++ { print $1 }'; }
