# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME bench_kube
  SOURCES NodeAnswers.cpp NodeServer.cpp Peer.cpp WorkloadAnswers.cpp
  LINKS quorate::bench_support Qt6::Network)

quorate_bench(NAME kube SOURCES KubeBench.cpp LINKS quorate::bench_kube)
target_compile_definitions(kube_bench PRIVATE QUORATE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
if(QUORATE_WIDGETS)
  quorate_bench(NAME kubewatch SOURCES KubeWatchBench.cpp LINKS quorate::bench_kube quorate::service quorate::ui_cluster)
endif()
