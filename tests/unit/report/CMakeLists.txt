# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME report_unit LABEL unit PLACES 2
  SOURCES ActionsTest.cpp EvidenceTest.cpp PdfTest.cpp ReportTest.cpp Runs.cpp SignerTest.cpp PackageChangesTest.cpp TamperTest.cpp ZipTest.cpp
    ../procedure/Samples.cpp
    ../run/RunPlans.cpp
  LINKS quorate::report quorate::metering_report quorate::simulate quorate::system LibArchive::LibArchive)
