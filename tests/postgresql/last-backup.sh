#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What a poll says of the last backup, with a real server and pgBackRest. Usage: last-backup.sh [NAME…]
# shellcheck disable=SC2016,SC2034,SC2154 # scripts for the library's shell, which reads the variables
here=$(dirname "$(readlink -f "$0")")
for programs in /usr/lib/postgresql/*/bin; do true; done
if [ -z "${has_own_namespaces-}" ]; then
  if [ "$(id -u)" != 0 ] || ! { command -v pgbackrest && command -v strace && ls "$programs"; } >/dev/null; then
    echo "skipped: the last backup needs root, and Debian's postgresql, pgbackrest and strace"
    exit 77
  fi
  has_own_namespaces=yes exec unshare --mount --net --ipc --pid --fork --kill-child --mount-proc "$0" "$@"
fi
ip link set lo up
# shellcheck source=tests/library/harness.sh
. "$here/../library/harness.sh"

as() { setpriv --reuid postgres --regid postgres --init-groups "$@"; }
server() { as "$programs/pg_ctl" -s -D "$work/data" -l "$work/log" "$@"; }
backrest() { as pgbackrest --config="$work/backrest.conf" --stanza=db "$@"; }

# [ARCHIVE-COMMAND]. The server's time zone is not the host's.
start() {
  mount -t tmpfs -o mode=755 tmpfs /run
  chown postgres .
  as "$programs/initdb" -N -A trust -D data >/dev/null
  printf '%s\n' fsync=off timezone=Japan archive_mode=on "archive_command='${1:-true}'" \
    "unix_socket_directories='$work'" >>data/postgresql.conf
  printf '%s\n' postgresql: "  data_dir: $work/data" "  bin_dir: $programs" >patroni.yml
  (cd "$library/.." && cat node/session.sh standard/*.sh systems/patroni/functions.sh systems/patroni/functions.d/*.sh) >all
  echo 'service_read_pid() { false; }' >>all
  server start
  trap 'server -m immediate stop' EXIT
  unit=patroni config_file=$work/patroni.yml bin_dir='' pooler='' last_backup_command=''
}

start_with_pgbackrest() {
  printf '%s\n' '[global]' "repo1-path=$work/repository" "lock-path=$work/locks" log-level-file=off \
    log-level-console=error log-level-stderr=error start-fast=y compress-type=none \
    '[db]' "pg1-path=$work/data" "pg1-socket-path=$work" >backrest.conf
  start "pgbackrest --config=$work/backrest.conf --stanza=db archive-push %p"
}

step() { ${TEST_SHELL:-sh} -uc '. ./all; patroni_read; '"$1"; }

# As in a real poll, the answer ends only when nothing holds its pipes any more.
poll() {
  said=$(step '{ q_answer M sql patroni_service | q_errors; } 3>&1 </dev/null')
  says '^Standby='
  said=$(printf '%s\n' "$said" | sed -n 's/^Backup=[0-9]* //p')
}

is_answered() { poll && [ -n "$said" ]; }
ask_afresh() {
  rm -f /run/quorate-backup-*
  await is_answered
}
let_pass() { # seconds
  for file in /run/quorate-backup-*.asked; do echo $(($(cat "$file") - $1)) >"$file"; done
}
has_lines() { [ "$(wc -l <"$1")" = "$2" ]; }

test_pgbackrest_is_believed_only_when_it_knows() {
  start_with_pgbackrest
  ask_afresh
  equal "$said" 'unknown pgbackrest info has failed.' # it exits with 0, although the stanza is missing
  equal "$(step postgres_last_backup)" ''
  backrest stanza-create
  ask_afresh
  equal "$said" none
  backrest backup
  backrest --type=diff backup
  ask_afresh
  equal "$said" "ended $(backrest --output=json info | jq '.[0].backup[-1].timestamp.stop')"
  step major_check_recent_backup
  echo 99 >data/PG_VERSION # as after an upgrade whose stanza-upgrade has failed
  equal "$(step 'postgres_archiver() { sed -n "s/^archive_command=//p" data/postgresql.conf; }; postgres_backup_state')" none
}

test_a_doubtful_answer_is_unknown() {
  start
  while IFS='|' read -r last_backup_command expected; do
    ask_afresh
    says "^$expected"
  done <<'CASES'
echo 2020-02-02 10:00+00|ended 1580637600$
|unknown .*Set last-backup-command
echo 2020-02-02; false|unknown last-backup-command has failed
true|unknown last-backup-command prints nothing
echo yesterday|unknown .*must be like
echo "2020-02-02'; select '"|unknown .*must be like
date -Iseconds -d tomorrow|unknown .*in the future
CASES
}

test_the_command_runs_rarely_and_only_on_the_primary() {
  start
  last_backup_command="echo >>$work/calls; date -Iseconds"
  ask_afresh
  let_pass 500
  poll
  says ^ended
  strace -fqq -o forks -e trace=fork,vfork,clone,clone3,chdir -e signal=none \
    sh -c '. ./all; patroni_read; postgres_runs_as_primary; cd /; postgres_poll_backup' | grep -q ^Backup=
  equal "$(sed -n '/chdir("\/")/,$p' forks | wc -l)" 1
  equal "$(wc -l <calls)" 1
  let_pass 100
  poll
  await has_lines calls 2

  server restart # perhaps as another version
  poll
  equal "$said" ''
  as touch data/standby.signal
  server restart
  rm /run/quorate-backup-*
  poll
  equal "$(find /run -name 'quorate-backup-*')" ''
}

test_a_command_that_hangs_delays_no_poll_and_is_ended() {
  start
  last_backup_command="echo \$\$ >>$work/calls; exec sleep 9999"
  # The limit passes once the file "late" exists.
  echo 'sleep() { until [ -e late ]; do command sleep 0.1; done; }' >>all
  poll
  await test -s calls
  poll
  equal "$said" ''
  touch late
  await is_answered
  says '^unknown .*did not end'
  equal "$(wc -l <calls)" 1
  await test ! -e "/proc/$(cat calls)/cwd"
}

run_tests "$here/../../resources/standard" "$@"
