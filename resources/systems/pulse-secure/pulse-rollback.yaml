# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: pulse-rollback
title: Roll back Pulse Secure to its previous version (guided)
system: pulse-secure
source:
  document: Junos Pulse Secure Access Cluster Upgrade
  section: Upgrading or Downgrading the Appliance
purpose: rollback
repairs: [not-ready, not-serving, partition, no-owner, two-owners, no-successor, gateway, keystore, licences, unknown-mode]
users:
  cut-off: true
  impact: >-
    The upgraded members reboot together, which disconnects their users. Configuration changes made since the upgrade
    are lost.
undo: To return to the newer version, upgrade again.
needs-package: false
from: $running-version
target: $version
stabilisation: $stabilisation

parameters:
  - {id: version, type: text, title: The version before the upgrade}
  - {id: stabilisation, type: duration, title: How long all servers must stay healthy at the end (at least 10 s), default: 1 min}
  - {id: running-version, type: text, title: Version that runs now (only for a release without the REST API), default: ""}

checks: [no-foreign-work]

steps:
  # Not one at a time: the cluster would upgrade a member that returns with an older version.
  - outage:
      steps:
        - do: manual
          title: Roll back the members to {target-version}
          instructions: >-
            Check the version of every member, including disabled and removed ones. On each that is newer than {target-version},
            start the rollback in the admin console under Maintenance > System, or on the serial console if the admin console
            does not open. Do not wait between members, and leave alone any that is already rebooting or runs {target-version}.
            Do not choose a factory reset.
          question: Does every member run {target-version}?
          link: "https://{first-address}:{port}/admin"
          installs: true
          takes-node-away: true
          point-of-no-return: true
          expected: 20 min
          limit: 24 h
        - {do: wait-all-ready, title: Wait until every member is ready on the previous version, expected: 5 min, limit: 1 h}
