#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles every source of the product for macOS on Apple silicon. Nothing is linked or run.

Usage: compile.py TOOLS BUILD [PATH…]
run.sh fills TOOLS. BUILD says which options each source needs. With paths, only the sources in them are compiled.

zig brings clang, libc++ and the headers of macOS' C library. Qt's headers are those of its Linux build.
"""
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[3]
FOLDERS = ("app", "core", "ui")
NOT_FOR_MACOS = re.compile(r"core/os/(Linux|Windows)|app/screenshots/")
# With the availability annotations, libc++ refuses what the oldest macOS' own copy of it lacks.
LIBCXX_SETTINGS = """ABI_NAMESPACE=__1 ABI_VERSION=1 HARDENING_MODE=_LIBCPP_HARDENING_MODE_NONE HAS_FILESYSTEM HAS_LOCALIZATION
    HAS_MONOTONIC_CLOCK HAS_RANDOM_DEVICE HAS_TERMINAL HAS_THREADS HAS_UNICODE HAS_VENDOR_AVAILABILITY_ANNOTATIONS
    HAS_WIDE_CHARACTERS PSTL_BACKEND_SERIAL"""


class Unit(NamedTuple):
    sources: list[Path]
    options: list[str]


def product_sources() -> set[Path]:
    found = (path for folder in FOLDERS for ending in ("cpp", "mm") for path in (ROOT / folder).rglob(f"*.{ending}"))
    return {path for path in found if not NOT_FOR_MACOS.match(str(path.relative_to(ROOT)))}


def units_of(build: Path, wanted: set[Path]) -> list[Unit]:
    units = []
    of_os = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        file = Path(entry["file"])
        joined = re.findall(r'#include "(/.*)"', file.read_text()) if file.parent.name == "Unity" else [file]
        options = [word for word in shlex.split(entry["command"]) if re.match(r"-[DIW](?!.*(BROTLI|DBUS|OPENGL))", word)]
        units.append(Unit([Path(name) for name in joined if Path(name) in wanted], options))
        if ROOT / "core/os/Unix.cpp" in map(Path, joined):
            of_os = options
    # The sources that only macOS has are in core/os, and get that library's options.
    units += [Unit([source], of_os) for source in wanted.difference(*(unit.sources for unit in units))]
    return sorted((unit for unit in units if unit.sources), key=lambda unit: -len(unit.sources))


def compiler(tools: Path) -> list[str]:
    oldest = re.findall(r"CMAKE_OSX_DEPLOYMENT_TARGET (\S+)", (ROOT / "CMakeLists.txt").read_text())[0]
    zig, qt = tools / "zig/lib/zig", tools / "qt/include/qt6"
    folders = [zig / name for name in ("libcxx/include", "libcxxabi/include", "include", "libc/include/any-macos-any")]
    folders += [qt, *(qt / f"Qt{module}" for module in ("Charts", "Core", "Gui", "Network", "Sql", "Svg", "Widgets"))]
    folders += [tools / "headers", *(tools / "headers").glob("*-linux-gnu")]
    command = [str(tools / "zig/bin/zig"), "clang", f"--target=arm64-apple-macos{oldest}", "-std=c++23", "-nostdinc", "-DQT_NO_OPENGL"]
    # A message that Foundation does not know would otherwise compile, and crash when it is sent.
    command.append("-Werror=objc-method-access")
    return command + [f"-D_LIBCPP_{word}" for word in LIBCXX_SETTINGS.split()] + [f"-isystem{folder}" for folder in folders]


def compiles(command: list[str], unit: Unit) -> bool:
    with tempfile.TemporaryDirectory() as folder:
        joined = Path(folder, "unit" + unit.sources[0].suffix)
        joined.write_text("".join(f'#include "{source}"\n' for source in unit.sources))
        words = [*command, *unit.options, "-c", str(joined), "-o", str(joined.with_suffix(".o"))]
        result = subprocess.run(words, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    print(result.stdout, end="", flush=True)
    return result.returncode == 0


def main(tools: Path, build: Path, paths: list[Path]) -> bool:
    sources = {source for source in product_sources() if any(map(source.is_relative_to, paths))}
    if not sources:
        sys.exit("These paths have no source of the product.")
    units = units_of(build, sources)
    command = compiler(tools)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        failed = list(pool.map(lambda unit: compiles(command, unit), units)).count(False)
    if failed:
        print(f"The product does not compile for macOS: {failed} of {len(units)} units have the errors above.")
    else:
        print(f"All {len(sources)} sources compile for macOS. Nothing was linked or run.")
    return not failed


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    sys.exit(not main(Path(sys.argv[1]), Path(sys.argv[2]), [ROOT / path for path in sys.argv[3:]] or [ROOT]))
