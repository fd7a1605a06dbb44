# SPDX-License-Identifier: GPL-3.0-or-later
# The static libraries of dependencies.sh do not say what they need themselves.
set(CMAKE_CXX_FLAGS "-DCURL_STATICLIB -DLIBARCHIVE_STATIC" CACHE STRING "")
set(CMAKE_EXE_LINKER_FLAGS "-L${CMAKE_FIND_ROOT_PATH}/lib" CACHE STRING "")
set(CMAKE_CXX_STANDARD_LIBRARIES
  "-lnghttp2 -lonig -lssl -lcrypto -lz -lws2_32 -lcrypt32 -lbcrypt -lshlwapi -ladvapi32 -lshell32 -luser32" CACHE STRING "")
