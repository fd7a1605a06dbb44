# SPDX-License-Identifier: GPL-3.0-or-later
# What the program does beside showing its window.
quorate_library(NAME program
  SOURCES
    AlertSound.cpp
    Background.cpp
    Background.h
    ClockRestart.cpp
    DesktopNotice.cpp
    Instance.cpp
    Instance.h
  LINKS quorate::ui_shell quorate::language Qt6::Widgets Qt6::Network)
if(TARGET Qt6::DBus)
  target_link_libraries(quorate_program PRIVATE Qt6::DBus)
  target_compile_definitions(quorate_program PRIVATE QUORATE_DBUS)
endif()
quorate_program(NAME quorate
  SOURCES
    DemoDriver.cpp
    DemoDriver.h
    main.cpp
    RolloutDemo.cpp
  LINKS quorate::program quorate::service)
add_dependencies(quorate quorate-helper)
target_compile_definitions(quorate PRIVATE QUORATE_VERSION="${PROJECT_VERSION}" QUORATE_APPLICATION_ID="${quorate_application_id}")
