# SPDX-License-Identifier: GPL-3.0-or-later
# Why an update is not installed. It is held if the operator's policy or Quorate keeps it back, also through one of its
# dependencies. Otherwise it is blocked, and a line "cause=NAME SENTENCE" says by what.
# These functions serve updates_pending, and read its $held and $pins.
# shellcheck shell=sh disable=SC2154,SC2016,SC2030,SC2031,SC2046,SC2086 # lists are split on purpose

apt_unpinned() { echo -o Dir::Etc::preferences=/dev/null -o Dir::Etc::preferencesparts=/dev/null; }

# Prints the mark security for each fix that a pin on its package hides. It reads the offers in $pins/offered.
apt_pinned_fixes() (
  pinned=$(apt-cache policy | awk 'listed && !seen[$1]++ { print $1 } /^Pinned packages:/ { listed = 1 }')
  [ -n "$pinned" ] && pinned=$(printf '%s\n' "$pinned" | grep -vxF "$(cut -d ' ' -f 1 "$pins/offered")") || exit 0
  apt_upgradable $(apt_unpinned) | lines_matching "$pinned" | apt_classify | sed -n '/ security$/p'
)

# NAME HELD-NAMES. Prints why apt cannot install this update, or nothing if it is held or still being phased in.
apt_obstacle() (
  name=$1 kept=$2
  ! echo "$kept" | grep -qxFe "$name" || exit 0
  ! apt-cache policy "$name" | grep '(phased' >/dev/null || exit 0
  set -- apt-get -s --ignore-hold --allow-change-held-packages install "$name"
  if ! plan=$("$@" 2>&1); then
    ! "$@" $(apt_unpinned) >/dev/null 2>&1 || exit 0
    unmet=$(printf '%s\n' "$plan" | awk '!/^ / { listed = /unmet dependencies/; next } listed' | paste -sd ';')
    echo "${unmet:-apt cannot install it}" | tr -s ' ' | sed 's/^ //; s/ : /: /g'
    exit
  fi
  ! printf '%s\n' "$plan" | awk '/^Inst / { print $2 }' | grep -xF "$kept" >/dev/null || exit 0
  removed=$(printf '%s\n' "$plan" | awk '/^Remv / { print $2 }' | xargs)
  if [ -n "$removed" ]; then echo "It would remove $removed"; else echo 'apt keeps it back'; fi
)

# UPDATES. Fails with the solver's reason unless they could be installed if nothing were held.
rpm_solve() (
  if [ "$(package_manager)" = dnf ]; then
    said=$(dnf --cacheonly --assumeno $(dnf_unlocked) install $(updates_arguments "$1") 2>&1) && exit
    case $said in *'Operation aborted'*) exit 0 ;; esac
  else
    said=$(zypper_unlocked --no-refresh install --dry-run $(updates_arguments "$1") 2>&1) && exit
  fi
  printf '%s\n' "$said" | sed -En 's/^ *(Problem[ 0-9]*:( [0-9]+:)?|-) +//p' | paste -sd ';' | sed 's/;/; /g' |
    grep . || printf '%s\n' "$said" | tail -n 1
  exit 1
)

# UPDATES. Prints the cause of each that is blocked. Each question takes seconds, so the rest share the last answer.
rpm_obstacles() (
  questions_left=10
  [ -n "$1" ] && ! cause=$(rpm_solve "$1") || exit 0
  echo "$1" | while read -r name versions; do
    if [ $((questions_left -= 1)) -lt 0 ]; then
      echo "cause=$name It is one of many that cannot be installed together"
    elif ! cause=$(rpm_solve "$name $versions" </dev/null); then
      printf '%s\n' "cause=$name $cause"
    fi
  done
)

# PENDING. dnf falls back on an earlier update if it cannot install the newest. This adds each fix that it skips so.
dnf_with_later_fixes() (
  newest=$(package_lines <"$pins/marks" | sed -En 's/ (ready|security)$//p' | rpm_newest)
  printf '%s\n' "$newest" = "$1" | awk '
    $0 == "=" { listed = 1; next }
    !listed { newest[$1] = $2 ""; next }
    { print }
    sub(/^ready=/, "") && $2 != "-" && newest[$1] != $3 { print "blocked=" $1, $2, newest[$1], "security" }'
)

# PENDING. Prints it with corrected states. Neither dnf nor zypper tells a locked update from a blocked one.
rpm_explain() (
  waiting=$(printf '%s\n' "$1" | sed -En 's/^(held|blocked)=//p')
  kept=$(printf '%s\n' "$waiting" | lines_matching "$(echo "$held" | cut -d ' ' -f 1) $(package_locks)")
  fixes=$(printf '%s\n' "$waiting" | grep ' security$' | grep -vxF "$kept") || true
  printf '%s\n' "$kept" = "$(rpm_obstacles "$fixes")" "$1" | awk '
    $0 == "=" { listed = 1; next }
    !listed { kept[$1]; next }
    { name = substr($1, index($1, "=") + 1) }
    /^cause=/ { blocked[name] }
    /^(held|blocked)=/ && name in blocked { $1 = "blocked=" name }
    /^blocked=/ && !(name in blocked) && (name in kept || $4 == "security") { $1 = "held=" name }
    NF'
)
