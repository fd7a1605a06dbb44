# SPDX-License-Identifier: GPL-3.0-or-later
# The runner alone, for its tests and for programs without the rest.
quorate_library(NAME runner
  SOURCES run/RunLog.cpp run/ClientWatch.cpp run/Pace.cpp run/Runner.cpp run/RunPolls.cpp team/RecordOf.cpp team/RunPublisher.cpp
  LINKS quorate::run quorate::procedure quorate::platform Qt6::Network)
quorate_library(NAME service
  SOURCES cluster/Account.cpp alert/ActivityFeed.cpp change/ActWords.cpp alert/AlertCommand.cpp alert/AlertNews.cpp alert/Alerts.cpp alert/Attention.cpp connection/ClusterActs.cpp connection/ClusterLink.cpp cluster/ClusterRegistry.h connection/ClusterRegistryImpl.cpp cluster/ClusterService.h connection/ClusterServiceImpl.cpp connection/ConfirmedVoters.cpp cluster/ConnectFlow.cpp cluster/Doors.cpp cluster/Environments.cpp connection/HistoryKeeper.cpp cluster/KeptPassword.cpp cluster/KnownClusters.cpp connection/NodeChanges.cpp alert/NodeNeeds.cpp connection/NodePolls.cpp plan/PlanNow.cpp alert/PoolWatch.cpp connection/PlatformHandle.cpp Pool.h run/ReportGlue.cpp run/RunService.cpp
    plan/Estimates.cpp change/Inspect.cpp cluster/CheckVerdict.cpp plan/Preflight.cpp change/ActChecks.cpp change/CommandChecks.cpp run/LeftLeases.cpp run/RunForwarding.cpp run/RunServiceImpl.cpp run/RunAdmission.cpp plan/Admission.cpp run/Rollback.cpp run/StoppedRun.cpp plan/HostNotices.cpp plan/Patching.cpp run/RunBook.cpp Services.cpp cluster/StatusWords.cpp alert/Timeline.cpp alert/Outage.cpp alert/Webhook.cpp alert/StoredWebhook.cpp cluster/TrustChange.cpp plan/UpgradeService.h
    plan/UpgradeServiceImpl.cpp Context.cpp ProcessLock.cpp SupportBundle.cpp UsageRecorder.cpp
    certificate/BoardLook.cpp certificate/ByHand.cpp alert/CertificateNeeds.cpp certificate/CertificateService.h certificate/CertificateServiceImpl.cpp certificate/ExchangeChange.cpp certificate/ExchangeRestore.cpp certificate/ExchangeService.cpp certificate/ExchangeService.h certificate/ExchangeServiceImpl.cpp certificate/ServerTrust.cpp certificate/SigningRequests.cpp certificate/SiteWatch.cpp
    change/BackupChanges.cpp change/ChangeRun.cpp change/ChangeErrors.cpp change/ChangeWords.cpp change/StepEntries.cpp change/LastBackups.cpp change/MemberChanges.cpp change/HostMemberChanges.cpp change/ProductChanges.cpp change/ServiceChanges.cpp change/ReplicationChanges.cpp certificate/WebServerFront.cpp cluster/Systems.cpp plan/VendorPackages.cpp
    cluster/ConnectionEdit.cpp cluster/HostList.cpp cluster/HostReport.cpp cluster/HostSurvey.cpp cluster/InputLogs.cpp cluster/SecretSettings.cpp cluster/SshAliases.cpp
    certificate/AddedAuthorities.cpp certificate/HostExchange.cpp shared/DutyRouter.cpp shared/SharedChecks.cpp shared/Sharers.cpp
    recovery/Advice.cpp recovery/BackupFiles.cpp recovery/Causes.cpp recovery/Recovery.cpp recovery/Remedies.cpp
    recovery/Trouble.cpp run/Headline.cpp run/StopAdvice.cpp
    task/ClusterTasks.cpp task/TaskGuide.cpp task/TaskInput.cpp team/OtherRuns.cpp team/OtherRunWatch.cpp run/DueRun.cpp alert/RunAlert.cpp alert/OpenAlerts.cpp alert/WatchLock.cpp alert/Metrics.cpp cluster/LostSight.cpp plan/SavedPlan.cpp
    plan/RepositoryUpgrade.cpp plan/UpdateQueries.cpp change/HostHooks.cpp alert/UpdateWatch.cpp run/Salvage.cpp run/TakeOverOffer.cpp run/TakeOvers.cpp run/RunActivity.cpp
  LINKS quorate::domain quorate::quorum quorate::platform quorate::platforms quorate::net quorate::store quorate::secret quorate::certificate quorate::product
    quorate::procedure quorate::package quorate::run quorate::runner quorate::simulate quorate::report quorate::log quorate::metering_store Qt6::Network
  PRIVATE_LINKS quorate::power CURL::libcurl OpenSSL::Crypto)
