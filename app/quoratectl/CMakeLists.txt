# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME quoratectl
  SOURCES
    Arguments.cpp
    Commands.cpp
    commands/BackupCommands.cpp
    commands/BoardCommands.cpp
    commands/CertificateCommands.cpp
    commands/CertificateText.cpp
    commands/ChangeCommands.cpp
    commands/ClusterCommands.cpp
    commands/DefinitionCommands.cpp
    commands/EvidenceCommands.cpp
    commands/ExchangeCommands.cpp
    commands/Follow.cpp
    commands/HostCommands.cpp
    commands/HostRecording.cpp
    commands/HostText.cpp
    commands/HostTrial.cpp
    commands/JobLog.cpp
    commands/MemberCommands.cpp
    commands/meter/MeterCollect.cpp
    commands/meter/MeterCommands.cpp
    commands/meter/MeterImport.cpp
    commands/meter/MeterOptions.cpp
    commands/meter/MeterReport.cpp
    commands/monitor/MetricsFile.cpp
    commands/monitor/MonitorCommand.cpp
    commands/NodeCommands.cpp
    commands/PackageCommands.cpp
    commands/PlanCommands.cpp
    commands/preflight/PreflightCommand.cpp
    commands/ProductCommands.cpp
    commands/PropertyCommands.cpp
    commands/recovery/RecoveryCommands.cpp
    commands/ReplicationCommands.cpp
    commands/RequestCommands.cpp
    commands/RunChoice.cpp
    commands/RunCommands.cpp
    commands/ServiceCommands.cpp
    commands/StartWork.cpp
    commands/StatusCommands.cpp
    commands/StopWish.cpp
    commands/StopWish.h
    commands/SupportCommands.cpp
    commands/SystemCommands.cpp
    commands/task/NodeTasks.cpp
    commands/task/TaskCommands.cpp
    commands/task/TaskRoutes.cpp
    commands/team/OtherRunCommands.cpp
    commands/team/TakeOverCommands.cpp
    commands/TrustCommands.cpp
    commands/updates/PlanOptions.cpp
    commands/updates/UpdatesCommand.cpp
    commands/UpgradeCommands.cpp
    commands/VoterCommands.cpp
    commands/WebServerCommands.cpp
    Help.cpp
    Json.cpp
    Output.cpp
    Progress.cpp
    RunAlerts.cpp
    Session.cpp
    Session.h
    Signals.cpp
    Signals.h
    TerminalPrompter.cpp
    UndoneWork.cpp
  LINKS quorate::service quorate::report quorate::certificate quorate::metering_store quorate::metering_report
    quorate::language quorate::log)
quorate_program(NAME quoratectl SOURCES main.cpp LINKS quorate::quoratectl)
add_dependencies(quoratectl quorate-helper)
target_compile_definitions(quoratectl PRIVATE QUORATE_VERSION="${PROJECT_VERSION}")
