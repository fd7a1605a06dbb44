# SPDX-License-Identifier: GPL-3.0-or-later
name: Build, test and package
on: [push, pull_request]
permissions:
  contents: read
defaults:
  run:
    shell: bash

jobs:
  # The labs need root and namespaces of their own. The Windows programs are cross-built and tested under Wine here.
  debian:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: linux, command: .ci/run && ./dev package, packages: build/release/packages/quorate*}
          - {name: windows, command: ./dev windows --test, packages: build/windows/packages/quorate*}
    name: ${{ matrix.name }} on Debian
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: debian:12
      options: --privileged --init
      volumes: [/tmp] # the host lab cannot mount its overlays on the container's own
      env: {TMPDIR: /tmp}
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates zstd && git config --global --add safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the lint rules and the test of the deb need earlier commits
      - uses: actions/cache@v4
        with:
          path: ~/.cache
          key: ${{ matrix.name }}-${{ github.sha }}
          restore-keys: ${{ matrix.name }}-
      - run: ${{ matrix.command }}
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}
          path: ${{ matrix.packages }}

  windows:
    needs: debian
    runs-on: windows-2025
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: windows
      - name: Install, and upgrade a practice cluster in the window
        shell: pwsh
        run: |
          Start-Process -Wait (Get-Item quorate-*-setup.exe) /S
          $folder = "$env:LOCALAPPDATA\Programs\Quorate"
          $window = Start-Process -PassThru "$folder\quorate.exe" '--home data --demo-drive pictures'
          $window.WaitForExit()
          & "$folder\quorate-sandbox.exe" down --dir data\practice
          exit $window.ExitCode
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: windows-pictures
          path: pictures

  macos:
    runs-on: macos-26
    timeout-minutes: 300
    env:
      VCPKG_BINARY_SOURCES: clear;files,${{ github.workspace }}/vcpkg-cache,readwrite
    steps:
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: vcpkg-cache
          key: macos-${{ hashFiles('vcpkg.json', 'installer/macos/arm64-osx-quorate.cmake') }}
      - run: brew install ninja jq autoconf autoconf-archive automake libtool font-dejavu poppler
      - name: Get the pinned vcpkg
        run: |
          git clone https://github.com/microsoft/vcpkg "$RUNNER_TEMP/vcpkg"
          git -C "$RUNNER_TEMP/vcpkg" checkout "$(jq -r '."builtin-baseline"' vcpkg.json)"
      - name: Build
        run: |
          VCPKG_ROOT=$RUNNER_TEMP/vcpkg installer/macos/build.sh -DQUORATE_TESTS=ON -DVCPKG_MANIFEST_FEATURES=tests
          cmake --build build/macos --target unit_tests
      - uses: actions/upload-artifact@v4
        with:
          name: macos
          path: build/macos/packages/*.dmg
      # With CI=true, the tests that need a Linux server would fail instead of being skipped.
      - run: CI=false ctest --test-dir build/macos -L unit -LE rare --output-on-failure

  # On an older macOS, which also lacks the libraries of the build.
  macos-bundle:
    needs: macos
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: macos
      - name: Verify the signature, and upgrade a practice cluster in the window
        run: |
          hdiutil attach -nobrowse -mountpoint image ./*.dmg
          codesign --verify --deep --strict image/quorate.app
          programs=$PWD/image/quorate.app/Contents/MacOS
          "$programs/quorate-helper" --jq </dev/null
          "$programs/quorate" --home data --demo-drive pictures
          "$programs/quoratectl" --home data status
          "$programs/quorate-sandbox" down --dir data/practice
