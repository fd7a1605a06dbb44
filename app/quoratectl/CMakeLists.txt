# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME quoratectl
  SOURCES Commands.cpp Help.cpp Json.cpp Output.cpp RunAlerts.cpp Session.cpp Signals.cpp TerminalPrompter.cpp
    commands/BackupCommands.cpp commands/recovery/RecoveryCommands.cpp commands/BoardCommands.cpp commands/CertificateCommands.cpp commands/CertificateText.cpp
    commands/ChangeCommands.cpp commands/ClusterCommands.cpp commands/DefinitionCommands.cpp commands/EvidenceCommands.cpp
    commands/ExchangeCommands.cpp commands/Follow.cpp commands/HostCommands.cpp commands/HostRecording.cpp
    commands/HostText.cpp commands/HostTrial.cpp commands/JobLog.cpp commands/MemberCommands.cpp commands/meter/MeterCommands.cpp
    commands/meter/MeterImport.cpp commands/meter/MeterOptions.cpp commands/meter/MeterReport.cpp commands/NodeCommands.cpp
    commands/PackageCommands.cpp commands/PlanCommands.cpp commands/ProductCommands.cpp commands/PropertyCommands.cpp
    commands/ReplicationCommands.cpp commands/RequestCommands.cpp commands/RunChoice.cpp commands/RunCommands.cpp
    commands/ServiceCommands.cpp commands/StatusCommands.cpp commands/StopWish.cpp commands/SupportCommands.cpp
    commands/SystemCommands.cpp commands/TrustCommands.cpp commands/UpgradeCommands.cpp commands/VoterCommands.cpp
    commands/WebServerCommands.cpp commands/team/TakeOverCommands.cpp commands/team/OtherRunCommands.cpp
    commands/meter/MeterCollect.cpp commands/preflight/PreflightCommand.cpp commands/task/TaskCommands.cpp commands/task/TaskRoutes.cpp commands/updates/UpdatesCommand.cpp
    commands/monitor/MetricsFile.cpp commands/monitor/MonitorCommand.cpp commands/task/NodeTasks.cpp commands/updates/DirectRuns.cpp commands/updates/PlanOptions.cpp Progress.cpp
  ALONE Arguments.cpp # the only source that includes CLI11, which is slow to compile
  LINKS quorate::service quorate::report quorate::certificate quorate::metering_store quorate::metering_report
    quorate::language quorate::log
  PRIVATE_LINKS CLI11::CLI11)
quorate_program(NAME quoratectl SOURCES main.cpp LINKS quorate::quoratectl)
add_dependencies(quoratectl quorate-helper)
target_compile_definitions(quoratectl PRIVATE QUORATE_VERSION="${PROJECT_VERSION}")
