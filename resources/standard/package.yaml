# SPDX-License-Identifier: GPL-3.0-or-later
# What "package: {kind: KIND}" adds to a system definition that has a service.
package:
  # The version of NAME_VERSION_ARCHITECTURE.deb, or else the first dotted number.
  file-name: '^(?:[^_]+_(?=[^_]+_[^_]+\.deb$)|.*?[-_]v?)(?<version>[0-9][^_]*(?=_[^_]+\.deb$)|[0-9]+(?:\.[0-9]+)+).*$'
  running-version: '([0-9]+(?:\.[0-9]+)+)'
  accept: package_accept
  check: package_check

actions:
  install:
    run: service_restart_after package_install
    check: service_check
    installs: true
    restarts: service

  patch-os:
    run: patch_os $packages
    repeatable: true
