# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME system
  SOURCES
    check/ActionFlags.cpp
    check/Check.cpp
    check/Lint.cpp
    check/Procedures.cpp
    check/Programs.cpp
    check/Recording.cpp
    check/Redaction.cpp
    check/Replay.cpp
    check/Scripts.cpp
    check/ShellText.cpp
    Definition.cpp
    Findings.cpp
    Folders.cpp
    HostChecks.cpp
    Jq.cpp
    Library.cpp
    OwnText.cpp
    PollResult.cpp
    read/Access.cpp
    read/Actions.cpp
    read/Components.cpp
    read/Fields.cpp
    read/Health.cpp
    read/HostSettings.cpp
    read/Panes.cpp
    read/Safeguards.cpp
    read/TaskFields.cpp
    Request.cpp
    Review.cpp
    ScriptTools.cpp
    SettingFields.cpp
    Settings.cpp
    StandardProcedures.cpp
    Tasks.cpp
  LINKS quorate::procedure)
