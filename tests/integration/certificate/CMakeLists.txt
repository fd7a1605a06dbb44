# SPDX-License-Identifier: GPL-3.0-or-later
# Handshakes with servers that nobody here wrote: nginx, HAProxy, PostgreSQL and OpenLDAP, on loopback.
quorate_library(NAME real_servers SOURCES RealServers.cpp LINKS quorate::forge Qt6::Network quorate::support)
quorate_test(NAME certificate_servers IN integration_tests LABEL integration TIMEOUT 300
  SOURCES
    BoardCommandTest.cpp
    ByHandTest.cpp
    ProgramsTest.cpp
    ServersTest.cpp
  LINKS quorate::real_servers quorate::fixtures quorate::net
  PROGRAMS quoratectl)
quorate_test(NAME certificate_exchange IN integration_tests LABEL integration TIMEOUT 600
  SOURCES ExchangeTest.cpp
  LINKS quorate::ctl_driver Qt6::Sql
  PROGRAMS quorate-sandbox quoratectl)
