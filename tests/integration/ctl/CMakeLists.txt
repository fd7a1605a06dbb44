# SPDX-License-Identifier: GPL-3.0-or-later
# The command line as its users meet it: the real program against the real practice cluster.
quorate_library(NAME ctl_driver SOURCES Ctl.cpp LINKS quorate::practice OWN_HEADERS)
quorate_test(NAME ctl_integration LABEL integration TIMEOUT 1200
  SOURCES CmTest.cpp ConnectTest.cpp FaultTest.cpp GateTest.cpp KubeconfigTest.cpp MemberTest.cpp OutputTest.cpp PackageTest.cpp ProductTest.cpp ReplicationTest.cpp RunTest.cpp SameNameTest.cpp StatusTest.cpp UpgradeTest.cpp
  LINKS quorate::ctl_driver quorate::report quorate::service Qt6::Sql
  PROGRAMS quorate-sandbox quoratectl
  SHARDS 2)
# Mostly waiting for limits: five shards, so that ctest overlaps them. What goes wrong here is not memory.
quorate_test(NAME ctl_fault_matrix LABEL integration TIMEOUT 1500
  SOURCES FaultMatrixTest.cpp
  LINKS quorate::ctl_driver
  PROGRAMS quorate-sandbox quoratectl_plain
  SHARDS 5)
