# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME service_unit LABEL unit TIMEOUT 1200
  SOURCES AlertNewsTest.cpp AlertsTest.cpp AttentionTest.cpp CertificateNeedsTest.cpp ClusterIdentityTest.cpp SharedHostsTest.cpp ClusterSettingsTest.cpp DoorsTest.cpp KnownClustersTest.cpp KubernetesSignInTest.cpp NodeChangesTest.cpp
    NodePollsTest.cpp OtherRunsTest.cpp PlanStartTest.cpp RunsTest.cpp RunWishesTest.cpp SigningRequestsTest.cpp StatusWordsTest.cpp TrustTest.cpp
    ../procedure/Samples.cpp ../run/RunPlans.cpp OldHomeTest.cpp AdmissionTest.cpp HistoryKeeperTest.cpp MetricsTest.cpp
  LINKS quorate::fixtures quorate::service quorate::simulate quorate::transport_support)
quorate_test(NAME old_release LABEL integration
  SOURCES OldReleaseTest.cpp
  LINKS quorate::service
  PROGRAMS quoratectl)
target_compile_definitions(old_release PRIVATE QUORATE_CMAKE="${CMAKE_COMMAND}")
