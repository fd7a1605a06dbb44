# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME metering
  SOURCES Analysis.cpp Checkouts.cpp Gunzip.cpp LicenceLog.cpp Lmstat.cpp Merge.cpp Names.cpp Packed.cpp Peaks.cpp Reading.cpp Sessions.cpp
    Settle.cpp Strays.cpp Sums.cpp Table.cpp TableHead.cpp TablePreview.cpp TextSource.cpp TimeText.cpp Usage.cpp Workbook.cpp Zone.cpp
  LINKS quorate::base Threads::Threads
  PRIVATE_LINKS LibArchive::LibArchive ZLIB::ZLIB)
