# SPDX-License-Identifier: GPL-3.0-or-later
find_path(QUORATE_PROTOZERO_INCLUDE protozero/pbf_reader.hpp REQUIRED) # headers only
add_library(protozero::protozero INTERFACE IMPORTED GLOBAL)
set_target_properties(protozero::protozero PROPERTIES INTERFACE_INCLUDE_DIRECTORIES ${QUORATE_PROTOZERO_INCLUDE})
quorate_library(NAME platform_kubernetes
  SOURCES
    client/EtcdClient.cpp
    client/EtcdWire.cpp
    observe/EtcdOnly.cpp
    config/EtcdSeal.cpp
    config/ExecPlugin.cpp
    config/ExecRun.cpp
    observe/InventoryReader.cpp
    act/KubeCertificates.cpp
    client/KubeClient.cpp
    config/KubeCredentials.cpp
    config/KubeIdentity.cpp
    client/KubeList.cpp
    act/KubeProperties.cpp
    config/KubeSeal.cpp
    client/KubeStatus.cpp
    client/KubeWatch.cpp
    config/Kubeconfig.cpp
    config/KubeconfigReader.cpp
    config/KubeconfigResolve.cpp
    observe/Access.cpp
    act/DrainPlan.cpp
    client/Fields.cpp
    client/Health.cpp
    observe/Merge.cpp
    config/NamedFiles.cpp
    client/Names.cpp
    observe/NodeObject.cpp
    observe/NodeRoles.cpp
    observe/Workloads.cpp
    observe/AccessBook.cpp
    act/Acts.cpp
    observe/ApiServer.cpp
    act/ByHand.cpp
    act/ByHandAct.cpp
    Discover.cpp
    act/Drainer.cpp
    KubernetesPlatform.cpp
    act/KubeMembers.cpp
    act/MaintenanceLease.cpp
    observe/NodeStore.cpp
    act/PropertySets.cpp
    observe/Servers.cpp
    observe/Silence.cpp
    client/Slim.cpp
    act/TlsSecret.cpp
    client/WatchLines.cpp
    KubeconfigOpening.cpp
    Registration.cpp
  LINKS quorate::platform quorate::net quorate::certificate
  PRIVATE_LINKS quorate::procedure OpenSSL::Crypto protozero::protozero)
