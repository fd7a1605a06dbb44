# SPDX-License-Identifier: GPL-3.0-or-later
quorate_program(NAME quorate-helper SOURCES main.cpp LINKS Qt6::Network jq::jq)
if(QUORATE_SANITIZE) # sanitizers need far more address space than a jq program is allowed, so it has its own copy of core/os
  get_target_property(os_sources quorate_os SOURCES)
  target_sources(quorate-helper PRIVATE ${os_sources})
  set_target_properties(quorate-helper PROPERTIES QUORATE_PLAIN ON DISABLE_PRECOMPILE_HEADERS ON)
else()
  target_link_libraries(quorate-helper PRIVATE quorate::os)
endif()
