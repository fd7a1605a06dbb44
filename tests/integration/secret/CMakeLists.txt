# SPDX-License-Identifier: GPL-3.0-or-later
# In a session bus of its own; the environment that keeps other tests away from one is lifted here.
quorate_test(NAME secret_keychain IN integration_tests LABEL integration DBUS
  SOURCES KeychainTest.cpp
  LINKS quorate::secret)
