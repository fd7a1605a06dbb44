# SPDX-License-Identifier: GPL-3.0-or-later
quorate_bench(NAME kube SOURCES KubeBench.cpp NodeAnswers.cpp NodeServer.cpp Peer.cpp LINKS Qt6::Network)
add_dependencies(kube_bench quoratectl)
