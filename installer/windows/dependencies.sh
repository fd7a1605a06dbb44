#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Cross-builds Quorate's dependencies for Windows from Debian's source packages, and prints the prefix that holds them.
# Qt and QtKeychain become DLLs; everything else is static. A package is rebuilt when its function below changes.
set -euo pipefail

readonly here=$(dirname "$(readlink -f "$0")")
readonly cache=${QUORATE_WINDOWS_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-windows}
readonly prefix=$cache/prefix target=x86_64-w64-mingw32
export CC=$target-gcc-posix CXX=$target-g++-posix MAKEFLAGS=-j$(nproc)

with_cmake() { # options…
  cmake -S . -B cross -G Ninja --toolchain "$here/mingw.cmake" -DCMAKE_BUILD_TYPE=Release -DCMAKE_FIND_ROOT_PATH="$prefix" \
    -DCMAKE_INSTALL_PREFIX="$prefix" -DCMAKE_PREFIX_PATH="$prefix" -DBUILD_SHARED_LIBS=OFF -DBUILD_TESTING=OFF "$@"
  cmake --build cross -j "$(nproc)"
  cmake --install cross
}
with_configure() { # options…
  [[ -x configure ]] || autoreconf -fi
  ./configure --host=$target --prefix="$prefix" --disable-shared --enable-static CFLAGS=-O2 CPPFLAGS="-I$prefix/include" \
    LDFLAGS="-L$prefix/lib" PKG_CONFIG_LIBDIR="$prefix/lib/pkgconfig" "$@"
}
with_qt() { with_cmake -DBUILD_SHARED_LIBS=ON -DCMAKE_CXX_FLAGS_RELEASE='-O1 -DNDEBUG' -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON "$@"; }

build_zlib() {
  $CC -O2 -c {adler32,compress,crc32,deflate,gz*,infback,inffast,inflate,inftrees,trees,uncompr,zutil}.c
  $target-ar rcs "$prefix/lib/libz.a" ./*.o
  cp zlib.h zconf.h "$prefix/include"
}
build_sqlite3() {
  (unset CC CXX && ./configure --disable-tcl && make sqlite3.c)
  $CC -O2 -DSQLITE_ENABLE_COLUMN_METADATA -c sqlite3.c
  $target-ar rcs "$prefix/lib/libsqlite3.a" sqlite3.o
  cp sqlite3.h "$prefix/include"
}
# Without modules, the legacy provider that old PKCS#12 files need is part of the library.
build_openssl() {
  CC=gcc-posix CXX=g++-posix ./Configure mingw64 --cross-compile-prefix=$target- --prefix="$prefix" --libdir=lib \
    --openssldir='C:/Program Files/Common Files/SSL' no-shared no-module no-tests no-autoload-config -O2
  make build_libs
  make install_dev
}
build_nghttp2() {
  with_configure --enable-lib-only
  make -C lib install
}
build_curl() {
  with_cmake -DBUILD_CURL_EXE=OFF -DHTTP_ONLY=ON -DCURL_USE_OPENSSL=ON -DUSE_NGHTTP2=ON -DCURL_USE_LIBSSH2=OFF -DUSE_LIBIDN2=OFF \
    -DCURL_USE_LIBPSL=OFF -DCURL_CA_BUNDLE=none -DCURL_CA_PATH=none -DOPENSSL_USE_STATIC_LIBS=ON -DCMAKE_C_FLAGS=-DNGHTTP2_STATICLIB
}
build_libarchive() {
  with_cmake -DENABLE_{OPENSSL,CNG,TAR,CPIO,CAT,TEST,WERROR,ICONV,LIBXML2,EXPAT}=OFF
  rm -f "$prefix"/{bin/libarchive.dll,lib/libarchive.dll.a}
  [[ ! -e $prefix/lib/libarchive_static.a ]] || mv "$prefix"/lib/libarchive{_static,}.a
}
build_yaml-cpp() { with_cmake -DYAML_CPP_BUILD_{TESTS,TOOLS,CONTRIB}=OFF; }
build_fmtlib() { with_cmake -DFMT_{DOC,TEST}=OFF; }
build_spdlog() { with_cmake -DSPDLOG_FMT_EXTERNAL=ON -DSPDLOG_BUILD_EXAMPLE=OFF; }
build_cli11() { with_cmake -DCLI11_BUILD_{TESTS,EXAMPLES,DOCS}=OFF; }
build_tl-expected() { with_cmake -DEXPECTED_BUILD_{TESTS,PACKAGE}=OFF -DEXPECTED_ENABLE_TESTS=OFF; }
build_protozero() { cp -r include/protozero "$prefix/include"; }
build_cpp-httplib() { cp httplib.h "$prefix/include"; }
build_libharu() {
  with_cmake -DLIBHPDF_SHARED=OFF -DCMAKE_DISABLE_FIND_PACKAGE_PNG=ON
  find "$prefix/lib" -name 'lib*hpdf*.a' ! -name libhpdf.a -exec mv {} "$prefix/lib/libhpdf.a" ';'
}
build_libonig() { with_cmake -DINSTALL_{DOCUMENTATION,EXAMPLES}=OFF -DBUILD_TEST=OFF; }
build_jq() {
  with_configure --with-oniguruma="$prefix" --disable-docs --disable-maintainer-mode CPPFLAGS="-I$prefix/include -DONIG_STATIC"
  make src/builtin.inc src/version.h
  make install-libLTLIBRARIES install-includeHEADERS
}
build_googletest() { with_cmake; }
build_qt6-base() {
  with_qt -DINPUT_opengl=no -DINPUT_openssl=no -DFEATURE_{schannel,system_sqlite,system_zlib}=ON -DQT_BUILD_{EXAMPLES,TESTS}=OFF \
    -DFEATURE_{dbus,pkg_config,tabletevent,testlib,printsupport,concurrent,sql_odbc,vulkan,direct2d,direct2d1_1,jpeg,gif}=OFF
}
build_qt6-svg() { with_qt; }
build_qt6-charts() { with_qt; }
build_qtkeychain() { with_qt -DBUILD_WITH_QT6=ON -DBUILD_{TRANSLATIONS,TEST_APPLICATION}=OFF; }

mkdir -p "$prefix"/{include,lib} "$cache"/{done,logs}
for package in zlib sqlite3 qt6-base qt6-svg qt6-charts qtkeychain openssl nghttp2 curl libarchive yaml-cpp fmtlib spdlog cli11 \
  tl-expected protozero cpp-httplib libharu libonig jq googletest; do
  recipe=$(declare -f "build_$package")
  [[ $(cat "$cache/done/$package" 2>/dev/null) != "$recipe" ]] || continue
  echo "Building $package for Windows" >&2
  work=$cache/sources/$package log=$cache/logs/$package.log
  trap 'tail -n 30 "$log" >&2; echo "$package could not be built. The whole log is $log" >&2' ERR
  (
    [[ -e $work/fetched ]] || "$here/../debian-source.sh" "$work" "$package"
    touch "$work/fetched"
    cd "$work/$package"-*/
    "build_$package"
  ) >"$log" 2>&1
  grep '^WARNING: the mirror' "$log" >&2 || true
  echo "$recipe" >"$cache/done/$package"
  rm -rf "$work"
done
echo "$prefix"
