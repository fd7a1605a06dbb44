# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME domain
  SOURCES Act.cpp Availability.cpp Command.cpp ClusterFile.cpp ClusterSnapshot.cpp Enums.cpp NodePlaces.cpp Observation.cpp Package.cpp SshHost.cpp TypedText.cpp Workers.cpp
    ClusterTraits.cpp Figures.cpp PlatformFacts.cpp RunRecord.cpp Updates.cpp Hooks.cpp PackageVersion.cpp
  LINKS quorate::base)
