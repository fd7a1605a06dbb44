# SPDX-License-Identifier: GPL-3.0-or-later
include(${CMAKE_SOURCE_DIR}/tests/lab/Schedule.cmake)
quorate_library(NAME lab_platform OWN_HEADERS
  SOURCES
    LabCtl.cpp
    LabPlatform.cpp
    LabWatch.cpp
    WebWorkload.cpp
  LINKS quorate::platform_kubernetes quorate::quorum quorate::lab)
quorate_test(NAME kubernetes_integration IN lab_tests LABEL integration LAB TIMEOUT 1500
  SOURCES
    ByHandTest.cpp
    CertificateTest.cpp
    CommandTest.cpp
    DrainTest.cpp
    PowerTest.cpp
    SettingsTest.cpp
  LINKS quorate::lab_platform quorate::forge
  PROGRAMS quoratectl)
quorate_rare_cases(kubernetes_integration
  LabActs.ABudget* LabActs.ARedeploy* LabByHand.ANodeThatIsSwitchedOff* LabByHand.WhoStops* LabPlatform.ALearner*
  LabPlatform.AStandingEtcd* LabSettings.EtcdAlone* LabSettings.TheLease* LabSettings.WhoMayNot*)
quorate_test(NAME kubernetes_maintenance_integration IN lab_tests LABEL integration LAB TIMEOUT 1500
  SOURCES
    MaintenanceTest.cpp
    RemoveMemberTest.cpp
    VotersTest.cpp
  LINKS quorate::lab_platform
  PROGRAMS quoratectl)
quorate_rare_cases(kubernetes_maintenance_integration LabVoters.* LostNode.*)
# What befalls API servers and tokens, with more labs of its own: the answers to it are also tested without Kubernetes (transport_kube).
quorate_test(NAME kubernetes_disturbance_integration IN lab_tests LABEL integration LAB TIMEOUT 1500
  SOURCES
    DisturbanceTest.cpp
    FiveNodesTest.cpp
  LINKS quorate::lab_platform
  PROGRAMS quoratectl)

get_directory_property(names TESTS)
foreach(name IN LISTS names)
  quorate_schedule_lab(${name})
endforeach()
