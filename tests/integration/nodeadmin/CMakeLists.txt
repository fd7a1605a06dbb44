# SPDX-License-Identifier: GPL-3.0-or-later
# Against the real practice nodes.
quorate_test(NAME nodeadmin_sandbox IN integration_tests LABEL integration TIMEOUT 300
  SOURCES
    SandboxFixture.cpp
    SandboxTest.cpp
  LINKS quorate::platform_nodeadmin quorate::metering_store
  PROGRAMS quorate-sandbox)
