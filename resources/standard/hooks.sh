# SPDX-License-Identifier: GPL-3.0-or-later
# Running the operator's hooks (docs/guide/hooks.md). Each held shell also has these functions, to list them.
# shellcheck shell=sh disable=SC2154 # core/service/change/HostHooks.cpp sets the variables

# PATH…
hooks_are_protected() (
  is_root || die "Hooks run as root, but this system definition does not use sudo."
  for path; do
    owner=$(path_owner "$path") || exit
    [ "$owner" = 0 ] ||
      die "The user $(id -nu "$owner" 2>/dev/null || echo "$owner") can change $path. Make it writable only by root."
    # Anyone could add a file to a folder with the sticky bit.
    [ -z "$(find -H "${path%/*}" -prune -perm -002)" ] ||
      die "Several users can change ${path%/*}. Make it writable only by root."
  done
)

hook_is_broken() { [ -L "$1" ] && [ ! -e "$1" ]; }

# PATH. A broken link counts, so that a run stops for it instead of going ahead without it.
hook_is_enabled() { hook_is_broken "$1" || { [ -f "$1" ] && [ -x "$1" ]; }; }

# FUNCTION. Calls it with each entry until it fails, and with a folder of hooks if that is a broken link.
# Editors and package managers leave copies, which are no hooks.
each_hook() {
  set +f
  for q_file in /etc/quorate /etc/quorate/hooks /etc/quorate/hooks/before-node.d /etc/quorate/hooks/after-node.d; do
    ! hook_is_broken "$q_file" || "$1" "$q_file" || return
  done
  for q_file in /etc/quorate/hooks/before-node.d/* /etc/quorate/hooks/after-node.d/*; do
    case $q_file in *~ | *.dpkg-* | *.rpmnew | *.rpmsave | *.rpmorig) continue ;; esac
    [ -e "$q_file" ] || [ -L "$q_file" ] || continue
    "$1" "$q_file" || return
  done
}

hook_can_run() (
  ! hook_is_broken "$1" || die "$1 is a broken link to $(readlink -- "$1"). Restore its target, or remove the link."
  hooks_are_protected "$1"
)

hook_is_harmless() { ! hook_is_enabled "$1" || hook_can_run "$1"; }
check_hooks() (each_hook hook_is_harmless)

hook_note_if_ignored() { hook_is_enabled "$1" || q_ignored="$q_ignored $1"; }
check_ignored_hooks() {
  q_ignored=''
  each_hook hook_note_if_ignored
  [ -n "$q_ignored" ] || not_applicable
  die "These hooks are not executable, and will not run:$q_ignored."
}

# Runs $q_hook, without Quorate's variables and secrets. $q_hook_task asks for a cleanup task until
# $q_hook_last has run.
hook_run() (
  hook_seconds=300 grace_seconds=10
  due=$QUORATE_DIR/after-node-due file=/etc/quorate/hooks/$q_hook status=0
  case $q_hook in
    '') check_hooks ;;
    *) hook_can_run "$file" ;;
  esac || exit
  case ${q_hook_task-}:$q_hook_last in
    yes:after-*)
      : >"$due"
      cleanup_task "$due" "The after-node hooks have not run. Run them when the node is healthy, then delete $due"
      ;;
  esac
  [ -n "$q_hook" ] || exit 0
  # shellcheck disable=SC2016 # env itself would take a name with an equals sign for a variable
  with_timeout "$hook_seconds" "$grace_seconds" env -i PATH="$PATH" HOME="$HOME" LANG=C.UTF-8 QUORATE_NODE="$node" \
    QUORATE_CLUSTER="$q_hook_cluster" QUORATE_ACTION="$q_hook_action" sh -c 'exec "$0"' "$file" || status=$?
  case $status in
    0) [ "$q_hook" != "$q_hook_last" ] || rm -f "$due" ;;
    124) die "$file did not finish within $hook_seconds s." ;;
    *) exit "$status" ;;
  esac
)
