# SPDX-License-Identifier: GPL-3.0-or-later
# The real window on the real practice cluster: real processes, real requests, a store on disk.
quorate_test(NAME ui_sandbox LABEL integration GUI TIMEOUT 900
  SOURCES
    CertificateTest.cpp
    ConnectTest.cpp
    GateTest.cpp
    KillTest.cpp
    LiveWindow.cpp
    TruthTest.cpp
    UpgradeTest.cpp
  LINKS quorate::ui_shell quorate::service quorate::ctl_driver
  PROGRAMS quorate quorate-sandbox)
quorate_rare_cases(ui_sandbox KilledProgram.*)
# The window looks for quorate-sandbox beside its own program.
set_target_properties(ui_sandbox PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
