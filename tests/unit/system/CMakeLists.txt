# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME system_unit LABEL unit TIMEOUT 1200
  SOURCES AnswersTest.cpp CheckTest.cpp DefinitionTest.cpp DirectTest.cpp DiscoveryTest.cpp FormatTwoTest.cpp JobsTest.cpp
    JqTest.cpp LibraryTest.cpp LoginTest.cpp PreflightTest.cpp RecordingTest.cpp RecordsTest.cpp SavedPlanTest.cpp SshProgramTest.cpp TasksTest.cpp TemporaryChangesTest.cpp UnknownRequestsTest.cpp VendorPathsTest.cpp VendorStepsTest.cpp StandardProceduresTest.cpp
  LINKS quorate::platform_described quorate::forge OpenSSL::Crypto
  PROGRAMS quorate-helper quoratectl)
