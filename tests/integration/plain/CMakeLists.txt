# SPDX-License-Identifier: GPL-3.0-or-later
# quoratectl, and all that it is made of, for tests that start it by the hundred.
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24) # as in the product
get_property(core GLOBAL PROPERTY QUORATE_CORE)
quorate_plain_library(NAME plain
  OF ${core} quoratectl
  LINKS Qt6::Network Qt6::Sql tl::expected yaml-cpp CURL::libcurl OpenSSL::SSL OpenSSL::Crypto
    LibArchive::LibArchive ZLIB::ZLIB protozero::protozero Qt6Keychain::Qt6Keychain Threads::Threads spdlog::spdlog CLI11::CLI11 haru::haru)
quorate_add_procedures(quorate_plain)
quorate_add_translations(quorate_plain)
quorate_add_fonts(quorate_plain)
quorate_plain_program(NAME quoratectl_plain SOURCES ../../../app/quoratectl/main.cpp LINKS quorate::plain)
target_compile_definitions(quoratectl_plain PRIVATE QUORATE_VERSION="${PROJECT_VERSION}")
add_dependencies(quoratectl_plain quorate-helper)
