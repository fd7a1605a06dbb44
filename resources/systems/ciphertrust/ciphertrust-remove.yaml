# SPDX-License-Identifier: GPL-3.0-or-later
format: 1
id: ciphertrust-remove
title: Remove an obsolete CipherTrust Manager from its cluster
system: ciphertrust
source:
  document: CipherTrust Manager Administration
  section: Clusters
purpose: recovery
users:
  cut-off: false
  impact: The other members keep serving.
undo: A removed node can join again, but loses its data when it does.
needs-package: false

parameters:
  - {id: obsolete, type: text, title: Cluster address or ID of an obsolete member to remove}

checks: [no-foreign-work]

steps:
  - on-one:
      steps:
        - do: manual
          title: Confirm that {obsolete} is switched off
          instructions: >-
            Make sure that {obsolete} is switched off, and that no client uses it. Keys that exist only there are lost.
          question: Is {obsolete} switched off for good?
          expected: 2 min
          limit: 24 h
        - {do: run, action: remove-obsolete, title: Remove the obsolete member, point-of-no-return: true, expected: 1 min, limit: 30 min}
        - do: manual
          title: Remove {obsolete} from Quorate
          instructions: >-
            If {obsolete} is listed in Quorate, remove it with Cluster > Edit connection after this run. Until then, Quorate reports
            it as unavailable.
          question: Have you noted this?
          expected: 1 min
          limit: 24 h
