# SPDX-License-Identifier: GPL-3.0-or-later
# The command line as its users meet it: the real program against the real practice cluster.
quorate_library(NAME ctl_driver OWN_HEADERS SOURCES Ctl.cpp LINKS quorate::practice quorate::schema_check)
quorate_test(NAME ctl_integration IN integration_tests LABEL integration SHARDS 4 TIMEOUT 1200
  SOURCES
    AllClustersTest.cpp
    AnswersTest.cpp
    BackupStatusTest.cpp
    ClusterTrialTest.cpp
    CmTest.cpp
    ConnectTest.cpp
    CountsTest.cpp
    EachTest.cpp
    ExclusionsTest.cpp
    FaultTest.cpp
    FixedVersionsTest.cpp
    GateTest.cpp
    HostsTest.cpp
    InstancesTest.cpp
    InterfaceCertificateTest.cpp
    KubeconfigTest.cpp
    MemberTest.cpp
    NewMemberTest.cpp
    NotUnderstoodTest.cpp
    OnlyVoterTest.cpp
    OutputTest.cpp
    OverrideTest.cpp
    PackageTest.cpp
    PendingUpdatesTest.cpp
    ProductTest.cpp
    ReplicationTest.cpp
    ReportTest.cpp
    RolloutCommandsTest.cpp
    RunListTest.cpp
    RunTest.cpp
    SameNameTest.cpp
    SecretsTest.cpp
    ShareTest.cpp
    SignalTest.cpp
    StartTest.cpp
    StatusTest.cpp
    TasksTest.cpp
    UndoneWorkTest.cpp
    UnverifiedTest.cpp
    UpdatesTest.cpp
    UpgradeTest.cpp
    UploadedCertificateTest.cpp
    WindowAndMarksTest.cpp
  LINKS quorate::ctl_driver quorate::report quorate::service quorate::transport_support Qt6::Sql
  PROGRAMS quorate-sandbox quoratectl)
quorate_rare_cases(ctl_integration
  CtlCm.goesOneMinor* CtlExclusions.AScheduled* CtlFault.aFailedVerification* CtlMember.TheSpare* CtlProduct.BehindAWebServer* CtlReplication.AnUpgrade* CtlRun.ctrlC*)
quorate_test(NAME ctl_rollout IN integration_tests LABEL integration SHARDS 2 TIMEOUT 1200
  SOURCES
    PracticeRolloutTest.cpp
    RolloutDriverTest.cpp
    RolloutPlanningTest.cpp
    RolloutSoakTest.cpp
    RolloutWindowsTest.cpp
  LINKS quorate::ctl_driver quorate::service
  PROGRAMS quorate-sandbox quoratectl)
# Mostly waiting for limits: two shards, so that ctest overlaps them.
quorate_test(NAME ctl_fault_matrix IN integration_tests LABEL integration SHARDS 2 TIMEOUT 1500
  SOURCES FaultMatrixTest.cpp
  LINKS quorate::ctl_driver
  PROGRAMS quorate-sandbox quoratectl)
# The daily faults: a node that cannot be asked, a failed operation, a node that stays away and a harmless fault.
quorate_rare_cases(ctl_fault_matrix */hang */garbage */http500 */returnsold */verifyfails */slow)
if(LINUX)
  foreach(script IN ITEMS full-disk wrong-clock)
    string(REPLACE - _ name ctl_${script})
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh $<TARGET_FILE:quoratectl>)
    set_tests_properties(${name} PROPERTIES LABELS integration TIMEOUT 400 SKIP_RETURN_CODE 77)
    file(APPEND ${quorate_test_list} "${name} integration quoratectl\n")
  endforeach()
  quorate_test(NAME ctl_workstation IN integration_tests LABEL integration
    SOURCES WorkstationTest.cpp
    LINKS quorate::ctl_driver quorate::power Qt6::DBus
    PROGRAMS quorate-sandbox quoratectl)
endif()
