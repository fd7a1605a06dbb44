# SPDX-License-Identifier: GPL-3.0-or-later
# What "package: {kind: KIND}" adds to a system definition that has a service.
settings:
  - {id: companion-packages, label: Further packages, title: Further packages that belong to the product (names or patterns), default: ""}

package:
  # The version of NAME_VERSION_ARCHITECTURE.deb, or else the first dotted number.
  file-name: '^(?:[^_]+_(?=[^_]+_[^_]+\.deb$)|.*?[-_]v?)(?<version>[0-9][^_]*(?=_[^_]+\.deb$)|[0-9]+(?:\.[0-9]+)+).*$'
  running-version: '([0-9]+(?:\.[0-9]+)+)'
  accept: package_accept
  check: package_check

# A colleague may first connect after an upgrade has failed, when there is no process to examine.
discover:
  answers:
    secured: {run: secured_findings, as: pairs}
  finish: |
    if (.settings.program // "") != "" or (.found and $answers.secured.pairs.program == null) then .
    else reduce ($answers.secured.pairs // {} | to_entries[] | select(.key | gsub("-"; "_") | in($settings))) as $kept (.; .settings[$kept.key] = $kept.value)
    end

preflight:
  way-back:
    title: The installed version can be secured for a rollback
    run: secured_forecast
    cure: Correct this first, unless you can do without a rollback.
    before: [secure-version]
    severity: warning
  held-packages:
    title: Held packages that the upgrade replaces
    run: check_holds
    cure: If the hold is meant to prevent this upgrade, do not start it.
    before: [secure-version]
    severity: info
  packages-behind:
    title: The product's companion packages are staged too
    run: check_companions
    cure: Give their files too, or upgrade from a repository.
    before: [secure-version]
    severity: info
  secured-version:
    title: The former version is on the node
    run: secured_present
    cure: Correct this and roll back again, or restore a backup.
    before: [roll-back]
  reverted-files:
    title: The former version accepts the edits made since the upgrade began
    run: secured_check_edits
    cure: Copies are kept on the node. Apply any change that you still need afterwards.
    before: [roll-back]
    severity: warning

actions:
  secure-version:
    run: package_secure
    takes-node-away: false
    repeatable: true
    parallel: true

  download-version:
    updates: |
      service_runs_program || echo restart=yes
      list_changes_to "${version-}" $packages
    run: version_download
    takes-node-away: false
    repeatable: true
    parallel: true

  roll-back:
    run: service_restart_after package_roll_back
    check: service_check
    installs: true
    restarts: service
    repeatable: true

  roll-back-offline:
    run: package_roll_back
    installs: true
    repeatable: true

  install:
    run: service_restart_after package_install
    check: service_check
    installs: true
    restarts: service

  download-updates:
    run: updates_download
    takes-node-away: false
    repeatable: true
    parallel: true

  patch-os:
    updates: list_updates $packages
    run: patch_os $packages
    repeatable: true
