# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME system
  SOURCES Definition.cpp Findings.cpp Folders.cpp Jq.cpp Library.cpp PollResult.cpp Request.cpp Review.cpp Settings.cpp
    StandardProcedures.cpp check/ActionFlags.cpp check/Check.cpp check/Lint.cpp check/Procedures.cpp check/Programs.cpp
    check/Recording.cpp check/Redaction.cpp check/Replay.cpp check/Scripts.cpp check/ShellText.cpp read/Access.cpp
    read/Actions.cpp read/Fields.cpp read/Health.cpp read/HostSettings.cpp read/Panes.cpp read/Safeguards.cpp
    HostChecks.cpp ScriptTools.cpp Tasks.cpp read/TaskFields.cpp read/Components.cpp
  LINKS quorate::procedure)
