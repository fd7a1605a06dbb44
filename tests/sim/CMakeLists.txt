# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME sim_run LABEL sim PLACES 2 TIMEOUT 1500
  SOURCES AdmissionTest.cpp SimTest.cpp MaintenanceTest.cpp MutationTest.cpp SystemsTest.cpp SimRuns.cpp ../unit/run/RunPlans.cpp
    KindsTest.cpp RecordedPlanTest.cpp OutageTest.cpp TakeOverTest.cpp ../unit/procedure/OutageSamples.cpp
  LINKS quorate::simulate quorate::system)
quorate_rare_cases(sim_run Systems.*EverySingleFault Repairs.*EverySingleFault Admission.*AtEverySize TakeOvers.*AtEveryRecord)
