# SPDX-License-Identifier: GPL-3.0-or-later
# PrivX Key Manager on Red Hat or Rocky Linux 8 and 9, or Amazon Linux 2023. docs/systems/key-manager.md says which lines are inferred.
format: 2
id: key-manager
title: PrivX Key Manager
tested: stand-ins
ssh:
  sudo: true
  hold:
    fallback-port: $second_ssh_port
    advice: Log in on the server's console, run "service ssh-server-g3 start", and resume the run

settings:
  - {id: second-ssh-port, title: Port of a second SSH server on the back ends that is not Tectia, default: ""}
  - {id: front-ends, title: "Front ends, separated by spaces (default: the hosts whose supervisord has the group frontend)", default: ""}
  - {id: back-ends, title: "Back ends, separated by spaces (default: the hosts whose supervisord has the group backend)", default: ""}
  - {id: port, title: HTTPS port of the front ends, default: "443"}
  - {id: client-user, title: The account that runs ssh-mgr-client on the front end, default: root}
  - {id: backup-paths, title: "Further files and folders to back up, separated by spaces", default: ""}

poll:
  answers:
    # Exits with 3 when a program is stopped, so only the text counts.
    programs: {run: timeout 6 supervisorctl status}
    units: {run: systemctl is-active ssh-server-g3 nginx}
    version: {run: "timeout 6 rpm -q --queryformat '%{VERSION}' sshmgr"}
    gui: {run: 'curl -ks -m 4 --noproxy "*" -o /dev/null -w "%{http_code}" "https://localhost:$port/"'}
  jq: |
    [.programs.text | splits("\n")
     | capture("^(?<name>\\S+) +(?<state>[A-Z]{5,})\\b(?: +pid (?<pid>[0-9]+))?") | .group = (.name | split(":")[0])] as $programs
    | def has_role($listed; $group):
        if $listed == "" then any($programs[]; .group == $group) else any($listed | splits("[ ,]+"); . == $node) end;
      has_role($settings.front_ends; "frontend") as $front
    | has_role($settings.back_ends; "backend") as $back
    | (.units.text | split("\n")) as [$tectia, $nginx]
    | [(select($back) | "backend"), (select($front) | "frontend", "graphupdate"), (select($front or $back) | "redis")] as $groups
    | [($groups[] as $group | [$programs[] | select(.group == $group)]
        | {id: $group, state: (if . == [] then "missing" else map(.state | select(. != "RUNNING"))[0] end)}),
       (select($back) | {id: "ssh-server-g3", state: ($tectia | if . == "active" then null else . // "unknown" end)}),
       (select($front) | {id: "nginx", state: ($nginx | if . == "active" then null else . // "unknown" end)})] as $services
    | (if $programs == [] then "supervisord lists no programs: \((.programs.text + .programs.error)[:150])"
       elif $groups == [] then "This host is neither a front end nor a back end."
       elif any($services[]; .state) then "Not running: \([$services[] | select(.state) | "\(.id) (\(.state))"] | join(", "))"
       elif $front and (.gui.text | test("^([23]..|40[13])$") | not) then "The web interface does not respond (HTTP status \(.gui.text))."
       else null end) as $reason
    | (if .version.ok then .version.text else null end) as $version
    | {ready: ($reason == null),
       reason: $reason,
       serving: (($front and $reason == null) // null),
       version: $version,
       warnings: [.version | select(.ok | not) | "The version of the package sshmgr cannot be read: \((.text + .error)[:150])"],
       roles: [select($reason == null) | (select($front) | "front end"), (select($back) | "back end")],
       services: [$services[] | {id, running: (.state == null), version: (if .id | endswith("end") then $version else null end)}]}

rules:
  - {at-least: 1, role: front end}
  - {at-least: 1, role: back end}

package:
  file-name: '^sshmgr-(?<version>[0-9]+\.[0-9]+\.[0-9]+)-.*\.x86_64\.tar$'
  check: |
    . /etc/os-release
    [ "$(uname -m)" = x86_64 ] || die "The package is for x86_64, but this server is $(uname -m)."
    files=$(tar -tf "$package")
    for pattern in 'sshmgr-[^/]*' "$(support_folder)/[^/]*" 'ssh-tectia-server/ssh-tectia-server-[^/]*'; do
      echo "$files" | grep -q "^[^/]*/$pattern\\.rpm\$" ||
        die "The package is not for $ID $VERSION_ID, or is incomplete: no file matches $pattern.rpm."
    done

console: https://$address:$port/

licences:
  run: /opt/sshmgr/bin/ssh-mgr-controller --check-license
  jq: |
    (.text + .error) as $said
    | ($said | contains("No valid licenses found")) as $missing
    | if $missing or .ok then [{name: "PrivX Key Manager", valid: ($missing | not), note: $said[:200]}]
      else error("The licence check failed: \($said[:200])") end

procedures: {upgrade: ~} # the standard steps are not the vendor's

# Only a front end can tell. Asking supervisord for the role would be too slow, and fails during the outage.
probe:
  title: Requests for the web interface
  run: |
    { [ -e /etc/nginx/sites-available/sshmgr ] && systemctl -q is-enabled nginx; } || not_verified "This is not a front end."
    case $(curl -ks -m 1 --noproxy '*' -o /dev/null -w '%{http_code}' "https://localhost:$port/") in
      [23]?? | 40[13]) ;;
      '') not_verified "curl cannot be run." ;;
      *) exit 1 ;;
    esac

preflight:
  space:
    title: There is enough space where the product is installed
    before: [unpack]
    run: |
      spare_bytes=200000000 package_bytes=0
      [ ! -f "$package" ] || package_bytes=$(wc -c <"$package")
      need_space /opt/sshmgr $((spare_bytes + 2 * package_bytes))
    cure: Free some disk space on the node.
  tools:
    title: The tools that the upgrade needs are installed
    before: [unpack]
    run: need_tools yum rpm tar gzip service pgrep pkill supervisorctl
    cure: Install the missing tools.
  client:
    title: The remaining jobs can be cancelled
    before: [cancel-jobs]
    run: run_as "$client_user" sh -c 'command -v ssh-mgr-client' >/dev/null || die "$client_user cannot run ssh-mgr-client."
    cure: Install it, or plan again with the parameter cancel-jobs-manually.
  settings-files:
    title: The files to back up exist
    before: [unpack]
    run: ls -d /etc/sysconfig/sshmgr /opt/sshmgr/app/localsettings.py /opt/sshmgr/app/settings.py $backup_paths >/dev/null
    cure: Restore the missing file, or correct the setting backup-paths.
  configuration:
    title: The configuration of nginx is valid
    before: [stop-nginx]
    run: |
      has_group frontend "$front_ends" || not_applicable
      nginx -tq
    cure: Correct the configuration, or nginx will not start again.

recovery:
  - title: Start the stopped services
    text: >-
      Check that the database is reachable and the licence is valid. Then run "supervisorctl status" on each server, and
      start what is stopped. Do not do this while the servers and the database differ in version.
  - title: Roll back the last upgrade
    text: This needs the backups from before the upgrade. Everything that Key Manager has recorded since then is lost.
    procedure: key-manager-rollback

actions:
  verify-fallback-port:
    check: |
      listeners=$(ss -Hltnp "sport = :$second_ssh_port")
      case $listeners in
        *ssh-server-g3* | *ssh-servant*) echo "Port $second_ssh_port belongs to Tectia, which the upgrade stops."; exit 1 ;;
      esac
    check-timeout: 5 s

  oracle-timezone-file:
    check: |
      su -s /bin/sh sshmgr -c 'cat /opt/sshmgr/.runtime/lib/oracore/zoneinfo/*.dat' >/dev/null
      others=$(find /opt/sshmgr/.runtime/lib/oracore ! -user sshmgr -o ! -group tectia)
      [ -z "$others" ] || die "These must belong to sshmgr:tectia: $others"
    check-timeout: 5 s

  all-listed:
    check:
      request:
        poll: true
        expect: |
          ($nodes | split(" ") | length) as $listed
          | $listed == ($server_count | tonumber)
            or error("The product has \($server_count) servers, but \($listed) are connected. Cancel the run, and connect each server once.")
    check-timeout: 2 s

  stop-tectia:
    run: service ssh-server-g3 stop
    check: systemctl is-active ssh-server-g3 | grep -x 'inactive\|failed'
    repeatable: true

  workers-finished:
    check: |
      workers=$(pgrep -af ssh_mgr_worker) || [ $? = 1 ]
      [ -z "$workers" ] || { echo "These workers are still running: $workers"; sleep 1; exit 1; }
    check-timeout: 1 h

  stop-back-end:
    run: "supervisorctl stop backend:"
    check: "programs_are 'STOPPED|EXITED|FATAL' backend:"
    repeatable: true

  cancel-jobs:
    run: run_as "$client_user" ssh-mgr-client cancel-jobs
    takes-node-away: false
    repeatable: true

  stop-nginx:
    run: service nginx stop
    check: systemctl is-active nginx | grep -x 'inactive\|failed'
    repeatable: true

  stop-all:
    run: supervisorctl stop all
    check: "programs_are 'STOPPED|EXITED|FATAL'"
    repeatable: true

  # The pattern also matches unrelated commands, such as a pager on a log file, so other users' processes are only listed.
  end-leftovers:
    run: |
      pgrep -u sshmgr -af 'celery|redis|gunicorn' || exit 0
      pkill -u sshmgr -f 'celery|redis|gunicorn' || true
      for _ in $(seq 100); do pgrep -u sshmgr -f 'celery|redis|gunicorn' >/dev/null || exit 0; sleep 0.2; done
      pkill -KILL -u sshmgr -f 'celery|redis|gunicorn' || true
    check: |
      left=$(pgrep -af 'celery|redis|gunicorn') || [ $? = 1 ]
      [ -z "$left" ] || die "End these processes, then retry: $left"
    check-timeout: 10 s
    takes-node-away: false
    repeatable: true

  take-backup:
    run: |
      {
        printf '%s\n' /etc/sysconfig/sshmgr /opt/sshmgr/app/localsettings.py /opt/sshmgr/app/settings.py $backup_paths
        for path in /etc/nginx/sites-available/sshmgr /opt/sshmgr/plugins; do [ ! -e $path ] || echo $path; done
        rpm --verify --nodeps sshmgr | sed -n 's|^..5[^/]*/|/|p' # files whose content was changed
      } | sort -u | tar -cvzf "$backup" -T -
    check: test -s "$backup"
    backup: key-manager-settings.tar.gz
    takes-node-away: false
    repeatable: true

  unpack:
    run: |
      rm -rf "$package_dir/unpacked"
      mkdir "$package_dir/unpacked"
      tar -xvf "$package" -C "$package_dir/unpacked"
    takes-node-away: false
    repeatable: true

  install-support-packages:
    run: |
      cd "$package_dir"/unpacked/sshmgr-*/
      install_rpms "$(support_folder)"/*.rpm
    takes-node-away: false
    repeatable: true

  install-tectia:
    run: |
      cd "$package_dir"/unpacked/sshmgr-*/
      install_rpms ssh-tectia-server/ssh-tectia-common-*.rpm
      install_rpms ssh-tectia-server/ssh-tectia-server-*.rpm
    takes-node-away: false
    repeatable: true

  # A supervisord that starts may start its programs too.
  ensure-supervisord:
    run: |
      ! service supervisord status >/dev/null || exit 0
      service supervisord start
      for _ in $(seq 60); do supervisorctl pid >/dev/null && break; sleep 0.5; done
      supervisorctl stop all
    takes-node-away: false
    repeatable: true

  install:
    run: |
      cd "$package_dir"/unpacked/sshmgr-*/
      yum -y install sshmgr-*.x86_64.rpm
    check: rpm -q "sshmgr-$target_version"
    check-timeout: 5 s
    installs: true

  upgrade-settings:
    run: |
      log=$QUORATE_DIR/key-manager-upgrade.log
      /opt/sshmgr/sbin/upgrade >"$log" 2>&1 || { cat "$log"; exit 1; }
      echo '--- Output of the upgrade script'
      # A captured value is limited to 4000 characters.
      [ "$(wc -c <"$log")" -le 3500 ] || echo "This is only the end of the output. Read all of it in $log."
      tail -c 3500 "$log"
      echo '--- End of the output'
    takes-node-away: false

  restart-tectia:
    run: service ssh-server-g3 restart
    check: systemctl is-active ssh-server-g3
    takes-node-away: false
    repeatable: true

  restart-supervisord:
    run: service supervisord restart
    check: supervisorctl pid
    takes-node-away: false
    repeatable: true

  # A missing licence must not stop the run here, because it is imported on a front end, and those start next.
  start-back-end:
    run: |
      supervisorctl start backend: || true
      supervisorctl start redis || true
      if lacks_licence; then
        echo licence-missing=yes
        exit 0
      fi
      for _ in $(seq 60); do supervisorctl status backend: redis | grep -q STARTING || break; sleep 0.5; done
      programs_are RUNNING backend: redis
      echo licence-missing=no
    takes-node-away: false
    repeatable: true

  start-front-end:
    run: |
      for name in frontend: graphupdate redis; do supervisorctl start $name || true; done
      service nginx start
    check: "programs_are RUNNING frontend: graphupdate redis"
    takes-node-away: false
    repeatable: true

  restart-front-end:
    run: "supervisorctl restart frontend:"
    takes-node-away: false
    repeatable: true

  start-licensed-back-end:
    run: |
      ! lacks_licence || exit 1
      supervisorctl start backend: || true
    check: "programs_are RUNNING backend:"
    takes-node-away: false
    repeatable: true

  # ---- The rollback. A stopped server reports no roles, so these actions find them on the server.

  stop-server:
    run: |
      if systemctl -q is-active nginx && [ -e /etc/nginx/sites-available/sshmgr ]; then service nginx stop; fi
      supervisorctl pid >/dev/null 2>&1 || exit 0
      supervisorctl stop all
      programs_are 'STOPPED|EXITED|FATAL'
    repeatable: true

  is-uninstalled:
    check: rpm -q "sshmgr-$target_version" || ! rpm -q sshmgr || die "The new version of sshmgr is still installed."
    check-timeout: 2 s

  is-reinstalled:
    check: rpm -q "sshmgr-$target_version" && ls /etc/sysconfig/sshmgr /opt/sshmgr/app/localsettings.py
    check-timeout: 2 s

  start-server:
    run: |
      if systemctl -q is-enabled ssh-server-g3 2>/dev/null; then service ssh-server-g3 start; fi
      service supervisord restart
      for _ in $(seq 60); do supervisorctl pid >/dev/null && break; sleep 0.5; done
      if has_group backend "$back_ends"; then
        service ssh-server-g3 start
        supervisorctl start backend: redis || true
      fi
      if has_group frontend "$front_ends"; then
        supervisorctl start frontend: graphupdate redis || true
        service nginx start
      fi
    check: programs_are RUNNING redis
    takes-node-away: false
    repeatable: true
