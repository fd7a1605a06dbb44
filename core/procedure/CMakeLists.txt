# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME procedure
  SOURCES Checks.cpp ChecksCluster.cpp ChecksNodes.cpp Duration.cpp Loader.cpp LoaderRules.cpp LoaderSteps.cpp ManualText.cpp
    LoaderGuided.cpp Methods.cpp NodeChoices.cpp Parameters.cpp Paths.cpp Values.cpp
    Plan.cpp PlanCurrent.cpp PlanJson.cpp PlanRead.cpp PlanSources.cpp PlanText.cpp Planner.cpp PlannerJudge.cpp Unroll.cpp Warnings.cpp Words.cpp
    Yaml.cpp YamlMerge.cpp YamlReader.cpp
  LINKS quorate::quorum quorate::domain quorate::base
  PRIVATE_LINKS yaml-cpp)
# The shipped procedures and system definitions, and the scripts for nodes, are part of the program; operators' own come from a folder.
function(quorate_add_procedures target)
  file(GLOB procedures CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/procedures/*.yaml
    ${CMAKE_SOURCE_DIR}/resources/systems/*/*.yaml ${CMAKE_SOURCE_DIR}/resources/system-template/*.yaml
    ${CMAKE_SOURCE_DIR}/resources/node/*.sh)
  qt_add_resources(${target} quorate_procedures PREFIX /quorate BASE ${CMAKE_SOURCE_DIR}/resources FILES ${procedures})
endfunction()
quorate_add_procedures(quorate_procedure)
