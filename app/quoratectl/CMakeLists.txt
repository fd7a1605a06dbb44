# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME quoratectl
  SOURCES Arguments.cpp CertificateCommands.cpp ClusterCommands.cpp Commands.cpp EvidenceCommands.cpp Follow.cpp Json.cpp NodeCommands.cpp Output.cpp
    MeterCommands.cpp MeterReport.cpp
    PackageCommands.cpp PlanCommands.cpp RunCommands.cpp ServiceCommands.cpp Session.cpp Signals.cpp StatusCommands.cpp StopWish.cpp
    BoardCommands.cpp CertificateText.cpp ExchangeCommands.cpp RequestCommands.cpp TrustCommands.cpp
    BackupCommands.cpp ChangeCommands.cpp MemberCommands.cpp ProductCommands.cpp PropertyCommands.cpp ReplicationCommands.cpp WebServerCommands.cpp
    CommandList.cpp JobLog.cpp SystemCommands.cpp TerminalPrompter.cpp
  LINKS quorate::service quorate::report quorate::certificate quorate::metering quorate::language)
quorate_program(NAME quoratectl SOURCES main.cpp LINKS quorate::quoratectl)
quorate_link_first(quoratectl)
add_dependencies(quoratectl quorate-helper)
target_compile_definitions(quoratectl PRIVATE QUORATE_VERSION="${PROJECT_VERSION}")
