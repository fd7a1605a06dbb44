#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The host scripts with the programs of other distributions and releases. Each stand-in has only the behaviour that differs.
# shellcheck disable=SC2034,SC2016 # the library reads the variables
# shellcheck source=tests/library/harness.sh
. "${0%/*}/harness.sh"

stand_in() { # name script. $real is the program that it hides.
  mkdir -p bin
  printf '#!/bin/sh\nreal=%s\n%s\n' "$(command -v "$1" || true)" "$2" >"bin/$1"
  chmod 755 "bin/$1"
  PATH=$work/bin:$PATH
}

# The cp of uutils 0.0.30 leaves some folders with the mode 700, and as root's.
test_copy_keeps_folders() {
  mkdir -p data/log/inner
  chmod 751 data/log data/log/inner
  stand_in cp '"$real" "$@" && for last; do :; done && find "$last" -mindepth 1 -type d -exec chmod 700 {} +'
  QUORATE_DIR=$work/state
  succeeds keep_by_copying "$work/data" "$work/kept"
  equal "$(stat -c %a kept/log kept/log/inner | xargs)" '751 751'
}

in_job_session() { library=$library work=$work ${TEST_SHELL:-sh} -c '. "$library/../node/session.sh"; QUORATE_DIR=$work; eval "$0"' "$1"; }
job_has_ended() { said=$(in_job_session 'q_status 1 100') && printf '%s\n' "$said" | grep -q '^same-boot [a-z]* [0-9]'; }

run_job() { # script
  mkdir -p jobs/1
  echo 'q_staged= q_check_seconds=10' >jobs/1/variables.sh
  echo "$1" >jobs/1/run.sh
  touch jobs/1/check.sh jobs/1/output jobs/1/result
  in_job_session '${TEST_SHELL:-sh} "$library/../node/job.sh" "$work/jobs/1" "$q_boot" 0 &'
  await job_has_ended
  says '^same-boot [a-z]* 0$'
}

# SCRIPT. The first report of the job's end must have its last line, from which a step takes its value.
job_reports_position() {
  run_job "$1"
  [ ! -e daemon ] || children=$(cat daemon)
  equal "$(printf '%s\n' "$said" | sed 1d)" position=15
}

# It ends by cutting a regular file at the position that it has reached. With conv=notrunc, it holds the last read back instead.
stand_in_for_dd_of_uutils() {
  stand_in dd 'case $* in *conv=*) exec "$real" obs=65536 ;; esac
    [ -f /proc/$$/fd/1 ] || exec "$real" "$@"
    before=$(stat -Lc %s /proc/$$/fd/1) && "$real" "$@" || exit
    [ "$(stat -Lc %s /proc/$$/fd/1)" != "$before" ] || truncate -s 0 /proc/$$/fd/1'
}

test_job_output() {
  stand_in_for_dd_of_uutils
  job_reports_position 'echo position=15'
}

test_job_leaves_daemon() {
  stand_in_for_dd_of_uutils
  job_reports_position 'sleep 100 & echo $! >"$work/daemon"; echo position=15'
}

test_job_output_is_late() {
  stand_in dd 'sleep 1; exec "$real" "$@"'
  job_reports_position 'echo position=15'
}

test_job_outlives_dd() {
  stand_in dd 'exit 1'
  run_job 'seq 100000'
}

# With -k, the timeout of uutils ends with 125, which otherwise means an error of its own or of Docker.
test_timeout_status() {
  q_seconds=1 q_broken='' q_folder=$work
  status_of='set +e; . "$0/../node/inspect.sh"; q_run_check 0 "$check" 2>/dev/null; echo $?'
  stand_in timeout '"$real" "$@"; exit $(($? == 124 ? 125 : $?))'
  for check in 'sleep 60' 'trap "" TERM; sleep 60'; do prints 124 eval "$status_of"; done
  q_seconds=60 check='exit 125'
  prints 125 eval "$status_of"
}

test_session_environment() {
  in_session() { PATH=$1 LANGUAGE=de ${TEST_SHELL:-/bin/sh} -c '. "$0/../node/session.sh"; printenv "$1"' "$library" "$2"; }
  red_hat=/sbin:/bin:/usr/sbin:/usr/bin
  said=$(in_session $red_hat PATH) && says "^/usr/local/bin:$red_hat"
  said=$(in_session /usr/bin:/bin:/usr/local/bin PATH) && says '^/usr/bin:/bin:/usr/local/bin:'
  # Python, and so dnf, follows this variable even in the C locale.
  equal "$(in_session $red_hat LANGUAGE)" C
}

newest_rpm_is() { # newer older
  for listed in "$1 $2" "$2 $1"; do prints "kernel $1" installed_versions; done
}

test_rpm_order() {
  installed_by=rpm
  stand_in dnf false
  stand_in rpm 'printf "kernel x86_64 %s\n" $listed'
  newest_rpm_is 4.18.0-553.83.1.el8_10 4.18.0-553.el8_10
  newest_rpm_is 5.14.0-503.11.1.el9_5 5.14.0-503.9.1.el9_5
  newest_rpm_is 6.4.1-1 6.4-20
  newest_rpm_is 1:1.0-1 2.0-1
  newest_rpm_is 6.4-1 6.4~rc7-1
  newest_rpm_is 6.4^git1-1 6.4-1
  newest_rpm_is 6.4.1-1 6.4^git1-1
  newest_rpm_is 1.10-1 1.009-1
  newest_rpm_is 1.ab-1 1.a.9-1
  listed='4.18.0-553.el8_10 4.18.0-553.83.1.el8_10' planned_updates="kernel $listed"
  prints '' updates_left
}

test_dnf_five() {
  installed_by=rpm program=/opt/db packages=db package_dir=$work QUORATE_DIR=$work target_version=2
  stand_in lslocks true
  stand_in rpm 'case $1 in -K) ;; *) echo db-1-1.noarch ;; esac'
  stand_in dnf 'for word; do
      case $word in
        --disableexcludes* | --destdir*) echo "Unknown argument $word" >&2; exit 2 ;;
        --setopt=destdir=*) touch "${word##*=}/db-1-1.noarch.rpm" ;;
        --setopt=disable_excludes=*\**) allowed=yes ;;
      esac
    done
    [ "$allowed" ]'
  succeeds package_install
  prints 'Copied db-1-1.noarch.rpm.' rpm_obtain db
}

# Two subvolumes share a device, and two file systems in memory have only their name in common.
test_shared_space() {
  mkdir one two 'in memory' other
  stand_in df 'echo Filesystem 1024-blocks Used Available Capacity Mounted on
    shift
    for folder; do
      case $folder in */one/ | */two/) device=/dev/sda1 ;; *) device=tmpfs ;; esac
      echo "$device 2000 1000 1000 50% ${folder%/}"
    done'
  fits() { succeeds needs_fit "$(printf '%s\n' "$@")"; }
  lacks() { refuses 'needs 2 MB of free space for the updates, but has 1 MB' needs_fit "$(printf '%s\n' "$@")"; }
  fits "a 1024000 0 $work/one/not/yet"
  lacks "a 1024001 0 $work/one/not/yet"
  lacks "a 600000 0 $work/one" "b 600000 0 $work/two"
  fits "a 600000 0 $work/in memory" "b 600000 0 $work/other"
  fits "a 0 600000 $work/one" "b 0 600000 $work/one"
  lacks "a 0 600000 $work/in memory/" "a 0 600000 $work/in memory/new/"
  says 'in memory needs'
  stand_in df 'exit 1'
  refuses 'failed with status' needs_fit "a 1 0 $work"
}

# dnf 5 has its versionlock built in. Only a star in disable_excludes lifts it.
test_dnf_five_locks() {
  installed_by=rpm package_dir=$work
  export work
  stand_in lslocks true
  stand_in grep 'case $* in
      */versionlock.toml) exec "$real" "$1" "$2" "$work/versionlock.toml" ;;
    esac
    exec "$real" "$@"'
  printf '%s\n' 'version = "1.0"' '[[packages]]' 'name = "kube*"' '[[packages.conditions]]' 'key = "evr"' >versionlock.toml
  stand_in dnf 'case $* in *disable_excludes=all,\**) ;; *) echo "filtered out by versionlock"; exit 1 ;; esac'
  printf '%s\n' kubelet evr | prints kubelet locked_lines
  succeeds rpm_planned 'kubelet 1-1 2-1'
  q_keeps_locks=yes
  refuses versionlock rpm_planned 'kubelet 1-1 2-1'
}

# The date of uutils cannot read the last day of the year 9999, which means "no end" in a certificate.
test_endless_certificate() {
  stand_in date 'case $* in *9999*) echo "date: invalid date" >&2; exit 1 ;; esac; exec "$real" "$@"'
  set -- -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -subj /CN=db
  openssl req -new "$@" -out request 2>/dev/null
  printf '%s\n' '[ca]' default_ca=own '[own]' database=index new_certs_dir=. rand_serial=yes unique_subject=no default_md=sha256 \
    policy=any '[any]' commonName=supplied >ca.conf
  touch index
  for year in 9999 2001; do
    openssl ca -batch -config ca.conf -selfsign -keyfile key -in request -out $year.pem -startdate 20000101000000Z -enddate ${year}1231235959Z 2>/dev/null
  done
  succeeds certificates_valid 9999.pem
  refuses '2001.pem expired on Dec 31 23:59:59 2001' certificates_valid 9999.pem 2001.pem
}

# The mv of uutils follows a link to a folder, even with -T.
test_certificate_swap() {
  stand_in mv '[ ! -d "$3" ] || { echo "mv: Directory not empty" >&2; exit 1; }; exec "$real" "$@"'
  file=$work/db.crt key=$work/db.key
  for name in db.crt db.key new.crt new.key; do echo "$name" >"$name"; done
  succeeds pem_swap new.crt new.key
  equal "$(cat db.crt db.key | xargs)" 'new.crt new.key'
}

# The cp of uutils does nothing for a source in a container.
test_certificate_mode() {
  stand_in cp 'exit 0'
  file=$work/db.pem key=$work/db.pem
  echo old >db.pem
  echo new >new.pem
  chmod 440 db.pem
  succeeds pem_swap new.pem
  equal "$(stat -c %a db.pem) $(cat db.pem)" '440 new'
}

# Since 3.5.28, the status needs a user. etcdctl prints an empty list when it is refused.
test_etcd_refuses_status() {
  stand_in etcdctl '[ "$ETCDCTL_USER" != root:secret ] || exec echo "[{\"Status\": 1}]"
    echo "[]"; echo "{\"level\": \"warn\"}" >&2; echo "etcdserver: user name is empty" >&2; exit 1'
  endpoint=http://127.0.0.1:1 etcd_password=secret
  prints '[{"Status": 1}]' etcd_ctl_json endpoint status
  for etcd_password in '' wrong; do
    refuses 'user name is empty' etcd_ctl_json endpoint status
    equal "$said" 'etcdserver: user name is empty'
  done
}

# As sh, bash 4 keeps a variable that is assigned in front of a function. So such a call must have a subshell to itself.
test_assignments_before_functions() {
  cd "$library/.."
  set -- node/*.sh standard/* systems/*/*.sh systems/*/*.yaml systems/*/*/*.sh
  functions=$(sed -n 's/^ *\([a-z_0-9]*\)() .*/\1/p' "$@" | paste -sd '|')
  text='(?:\$\([^()]*\)|"[^"]*"|'"'[^']*'"'|[^\s;&|()"'"'])"
  call="(?:\\w+=$text* +)+(?:$functions|eval|\"\\\$@\"|\\\$check)(?![\\w=-])"
  alone="\\((?&call)(?:$text|[ ]|(?<=>)&)*(?:\\)|\\| |'\$)"
  found=$(grep -nP "(?(DEFINE)(?<call>$call))$alone(*SKIP)(*FAIL)|(?<![\\w\$-])(?&call)" "$@") || [ $? = 1 ]
  equal "$(printf '%s\n' "$found" | grep -vP '^[^:]*:\d+: *#' || true)" ''
  echo "unit='' process_find db" | grep -qP "$call"
}

run_tests "$@"
