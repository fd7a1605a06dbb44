# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME transport_support
  SOURCES
    ConnectProxy.cpp
    ConnectProxy.h
    FakeServer.cpp
    FakeServer.h
    TestAuthority.cpp
  LINKS Qt6::Network quorate::support
  PRIVATE_LINKS OpenSSL::Crypto)
quorate_test(NAME transport_trust IN transport_tests LABEL transport
  SOURCES TrustTest.cpp
  LINKS quorate::net quorate::transport_support)
quorate_test(NAME transport_http IN transport_tests LABEL transport
  SOURCES
    HttpHeadTest.cpp
    HttpRouteTest.cpp
    HttpSleepTest.cpp
    HttpTest.cpp
  LINKS quorate::net quorate::transport_support)
quorate_test(NAME transport_upload IN transport_tests LABEL transport
  SOURCES UploadTest.cpp
  LINKS quorate::platform_nodeadmin quorate::transport_support)
quorate_test(NAME transport_kube IN transport_tests LABEL transport
  SOURCES
    KubeBalancerTest.cpp
    KubeByHandTest.cpp
    KubeClientTest.cpp
    KubeDiscoverTest.cpp
    KubeDrainTest.cpp
    KubeFixture.cpp
    KubeGatewayTest.cpp
    KubeObserveTest.cpp
    KubePropertiesTest.cpp
    KubeProxyTest.cpp
    KubeWatchTest.cpp
  LINKS quorate::platform_kubernetes quorate::quorum quorate::transport_support)
quorate_test(NAME transport_nodeadmin IN transport_tests LABEL transport
  SOURCES NodeAdminLookTest.cpp
  LINKS quorate::platform_nodeadmin quorate::transport_support)
