# SPDX-License-Identifier: GPL-3.0-or-later
file(GLOB commands CONFIGURE_DEPENDS commands/*.cpp)
quorate_library(NAME quoratectl
  SOURCES Commands.cpp Help.cpp Json.cpp Output.cpp Session.cpp Signals.cpp TerminalPrompter.cpp ${commands}
  ALONE Arguments.cpp # the only source that includes CLI11, which is slow to compile
  LINKS quorate::service quorate::report quorate::certificate quorate::metering_store quorate::metering_report
    quorate::language quorate::log
  PRIVATE_LINKS CLI11::CLI11)
quorate_program(NAME quoratectl SOURCES main.cpp LINKS quorate::quoratectl)
add_dependencies(quoratectl quorate-helper)
target_compile_definitions(quoratectl PRIVATE QUORATE_VERSION="${PROJECT_VERSION}")
