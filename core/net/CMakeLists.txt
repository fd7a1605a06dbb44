# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME net
  SOURCES BulkUpload.cpp Certificates.cpp CurlError.cpp CurlLoop.cpp CurlProxy.cpp CurlTrust.cpp
    FileWindow.cpp Http.cpp
    HttpClient.cpp HttpExchange.cpp TrustStore.cpp
    UploadTransfer.cpp
    Handshake.cpp Opening.cpp Visits.cpp
  LINKS quorate::base Qt6::Network
  PRIVATE_LINKS CURL::libcurl OpenSSL::SSL OpenSSL::Crypto Threads::Threads)
