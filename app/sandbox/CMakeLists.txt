# SPDX-License-Identifier: GPL-3.0-or-later
# quorate-sandbox: the practice cluster. The library has what tests share with it: its files and processes.
find_package(PkgConfig REQUIRED)
pkg_check_modules(HTTPLIB REQUIRED IMPORTED_TARGET cpp-httplib)
quorate_library(NAME sandbox
  SOURCES ActivationFile.cpp Authority.cpp Files.cpp PackageFile.cpp Processes.cpp Settings.cpp
  LINKS quorate::base OpenSSL::Crypto)
quorate_plain_program(NAME quorate-sandbox
  SOURCES Routes.cpp CertificateRoutes.cpp MemberRoutes.cpp MeteringRoutes.cpp NodeRoutes.cpp PackageRoutes.cpp ProductRoutes.cpp ReplicationRoutes.cpp
          Api.cpp ClusterCertificate.cpp Commands.cpp CommandsControl.cpp Consensus.cpp EventHub.cpp Faults.cpp LeaseRoutes.cpp Node.cpp
          Backups.cpp Host.cpp Members.cpp Operations.cpp Products.cpp Replication.cpp Services.cpp Software.cpp Views.cpp NodeRecord.cpp Options.cpp
          Peers.cpp Server.cpp ServiceSettings.cpp Supervisor.cpp Uploads.cpp main.cpp ActivationCommand.cpp
  OF sandbox base
  LINKS tl::expected OpenSSL::SSL OpenSSL::Crypto Threads::Threads PkgConfig::HTTPLIB)
