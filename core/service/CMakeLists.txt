# SPDX-License-Identifier: GPL-3.0-or-later
# The runner alone, for its tests and for programs without the rest.
quorate_library(NAME runner
  SOURCES Runner.cpp
  LINKS quorate::run quorate::procedure quorate::platform Qt6::Network)
quorate_library(NAME service
  SOURCES Account.cpp ActivityFeed.cpp ActWords.cpp AlertCommand.cpp AlertNews.cpp Alerts.cpp Attention.cpp ClusterActs.cpp ClusterLink.cpp ClusterRegistry.h ClusterRegistryImpl.cpp ClusterService.h ClusterServiceImpl.cpp ConnectFlow.cpp Doors.cpp Environments.cpp KeptPassword.cpp KnownClusters.cpp NodeChanges.cpp NodeNeeds.cpp NodePolls.cpp PlanNow.cpp PoolWatch.cpp PlatformHandle.cpp Pool.h ReportGlue.cpp RunService.cpp
    LeftLeases.cpp RunServiceImpl.cpp RunAdmission.cpp RunBook.cpp Services.cpp StatusWords.cpp Timeline.cpp TrustChange.cpp UpgradeService.h
    UpgradeServiceImpl.cpp Context.cpp
    BoardLook.cpp ByHand.cpp CertificateNeeds.cpp CertificateService.h CertificateServiceImpl.cpp ExchangeService.h ExchangeServiceImpl.cpp ServerTrust.cpp SigningRequests.cpp SiteWatch.cpp
    BackupChanges.cpp ChangeRun.cpp ChangeErrors.cpp LastBackups.cpp MemberChanges.cpp ProductChanges.cpp ReplicationChanges.cpp WebServerFront.cpp Systems.cpp VendorPackages.cpp
  LINKS quorate::domain quorate::quorum quorate::platform quorate::platforms quorate::net quorate::store quorate::secret quorate::certificate quorate::product
    quorate::procedure quorate::package quorate::run quorate::runner quorate::simulate quorate::report Qt6::Network)
