# SPDX-License-Identifier: GPL-3.0-or-later
# Like mingw.cmake, but with clang and with the headers and runtime of Debian 13's MinGW, which dependencies.sh has unpacked.
include(${CMAKE_CURRENT_LIST_DIR}/mingw.cmake)
list(GET CMAKE_FIND_ROOT_PATH 0 dependencies)
set(target x86_64-w64-mingw32)
set(mingw ${dependencies}/mingw/${target})
file(GLOB gcc ${dependencies}/mingw/lib/gcc/${target}/*-posix)
set(QUORATE_MINGW_RUNTIME ${gcc}/libstdc++-6.dll ${gcc}/libgcc_s_seh-1.dll ${mingw}/lib/libwinpthread-1.dll)
set(CMAKE_CXX_COMPILER clang++-22)
set(CMAKE_CXX_COMPILER_TARGET ${target})
# Clang does not find Debian's MinGW by itself. Thread-local storage must be emulated, as it is in libstdc++.
string(JOIN " " CMAKE_CXX_FLAGS_INIT -nostdlibinc -isystem ${gcc}/include/c++ -isystem ${gcc}/include/c++/${target}
  -idirafter ${mingw}/include -femulated-tls -pthread -Xclang -fno-pch-timestamp)
set(CMAKE_EXE_LINKER_FLAGS_INIT "-Wno-unused-command-line-argument -fuse-ld=lld -B${mingw}/lib -B${gcc} -L${gcc} -L${mingw}/lib")

# The static libraries of dependencies.sh do not say what they need themselves.
string(APPEND CMAKE_CXX_FLAGS_INIT " -DCURL_STATICLIB -DLIBARCHIVE_STATIC")
string(APPEND CMAKE_EXE_LINKER_FLAGS_INIT " -L${dependencies}/lib")
set(CMAKE_CXX_STANDARD_LIBRARIES
  "-lnghttp2 -lonig -lssl -lcrypto -lz -lws2_32 -lcrypt32 -lbcrypt -lshlwapi -ladvapi32 -lshell32 -luser32" CACHE STRING "")
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES CMAKE_FIND_ROOT_PATH)
set(CMAKE_AUTORCC_OPTIONS --no-zstd) # this machine's rcc has it, but the cross-built Qt does not
