# SPDX-License-Identifier: GPL-3.0-or-later
find_path(QUORATE_PROTOZERO_INCLUDE protozero/pbf_reader.hpp REQUIRED) # headers only
add_library(protozero::protozero INTERFACE IMPORTED GLOBAL)
set_target_properties(protozero::protozero PROPERTIES INTERFACE_INCLUDE_DIRECTORIES ${QUORATE_PROTOZERO_INCLUDE})
quorate_library(NAME platform_kubernetes
  SOURCES
    act/Acts.cpp
    act/Acts.h
    act/ByHand.cpp
    act/ByHandAct.cpp
    act/ByHandAct.h
    act/Drainer.cpp
    act/Drainer.h
    act/DrainPlan.cpp
    act/KubeCertificates.cpp
    act/KubeCertificates.h
    act/KubeMembers.cpp
    act/KubeMembers.h
    act/KubeProperties.cpp
    act/MaintenanceLease.cpp
    act/MaintenanceLease.h
    act/PropertySets.cpp
    act/TlsSecret.cpp
    client/EtcdClient.cpp
    client/EtcdClient.h
    client/EtcdWire.cpp
    client/Fields.cpp
    client/Health.cpp
    client/KubeClient.cpp
    client/KubeClient.h
    client/KubeList.cpp
    client/KubeStatus.cpp
    client/KubeWatch.cpp
    client/KubeWatch.h
    client/Names.cpp
    client/Slim.cpp
    client/WatchLines.cpp
    config/EtcdSeal.cpp
    config/ExecPlugin.cpp
    config/ExecRun.cpp
    config/Kubeconfig.cpp
    config/KubeconfigReader.cpp
    config/KubeconfigResolve.cpp
    config/KubeCredentials.cpp
    config/KubeCredentials.h
    config/KubeIdentity.cpp
    config/KubeSeal.cpp
    config/NamedFiles.cpp
    Discover.cpp
    KubeconfigOpening.cpp
    KubernetesPlatform.cpp
    observe/Access.cpp
    observe/AccessBook.cpp
    observe/AccessBook.h
    observe/ApiServer.cpp
    observe/ApiServer.h
    observe/EtcdOnly.cpp
    observe/InventoryReader.cpp
    observe/Merge.cpp
    observe/NodeObject.cpp
    observe/NodeRoles.cpp
    observe/NodeStore.cpp
    observe/NodeStore.h
    observe/Servers.cpp
    observe/Servers.h
    observe/Silence.cpp
    observe/Workloads.cpp
    Registration.cpp
  LINKS quorate::platform quorate::net quorate::certificate
  PRIVATE_LINKS quorate::procedure OpenSSL::Crypto protozero::protozero)
