# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME quoratectl
  SOURCES Arguments.cpp commands/CertificateCommands.cpp commands/ClusterCommands.cpp Commands.cpp commands/EvidenceCommands.cpp commands/Follow.cpp Json.cpp commands/NodeCommands.cpp Output.cpp
    commands/MeterCommands.cpp commands/MeterReport.cpp
    commands/PackageCommands.cpp commands/PlanCommands.cpp commands/RunCommands.cpp commands/ServiceCommands.cpp Session.cpp Signals.cpp commands/StatusCommands.cpp commands/StopWish.cpp
    commands/BoardCommands.cpp commands/CertificateText.cpp commands/ExchangeCommands.cpp commands/RequestCommands.cpp commands/TrustCommands.cpp
    commands/BackupCommands.cpp commands/ChangeCommands.cpp commands/MemberCommands.cpp commands/ProductCommands.cpp commands/PropertyCommands.cpp commands/ReplicationCommands.cpp commands/WebServerCommands.cpp
    CommandList.cpp commands/JobLog.cpp commands/SystemCommands.cpp TerminalPrompter.cpp
  LINKS quorate::service quorate::report quorate::certificate quorate::metering quorate::language)
quorate_program(NAME quoratectl SOURCES main.cpp LINKS quorate::quoratectl)
quorate_link_first(quoratectl)
add_dependencies(quoratectl quorate-helper)
target_compile_definitions(quoratectl PRIVATE QUORATE_VERSION="${PROJECT_VERSION}")
