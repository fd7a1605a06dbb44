# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME kubernetes_unit IN platform_tests LABEL unit
  SOURCES
    ByHandTest.cpp
    ControlPlaneTest.cpp
    EtcdWireTest.cpp
    HealthTest.cpp
    KubeListTest.cpp
    KubeMembersTest.cpp
    MergeTest.cpp
    NodeObjectTest.cpp
    NodeSamples.cpp
    PropertySetsTest.cpp
    SlimTest.cpp
    TlsSecretTest.cpp
    WorkloadsTest.cpp
  LINKS quorate::platform_kubernetes quorate::quorum)
quorate_test(NAME kubeconfig_unit IN platform_tests LABEL unit
  SOURCES
    ../procedure/TypedYamlTest.cpp
    EtcdSealTest.cpp
    ExecPluginTest.cpp
    KubeconfigMistakesTest.cpp
    KubeconfigTest.cpp
    KubeCredentialsTest.cpp
    KubeSealTest.cpp
    KubeStatusTest.cpp
    NamesTest.cpp
  LINKS quorate::platform_kubernetes quorate::procedure quorate::transport_support)
