#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the files that were created after the commit BASE. A moved file is not new.

new_files.py scripts                     run ShellCheck, ruff and mypy on them
new_files.py tidy BUILD [--deep|FILE…]   run clang-tidy on those that the change can affect, on all, or on the given files
new_files.py compile BUILD               check with g++ the product sources that the change can affect
new_files.py warnings LOG                fail if the build log has a compiler warning about one of them

change.py says what the change is.
"""
import functools
import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from change import CACHE, ROOT, affected, differing, inputs_of, output

BASE = "63e04a1"
BATCH_SIZE = 24
TIDY = "clang-tidy-22"
CLANG_ONLY = ("--gcc-install-dir=", "-Wno-missing-designated-field-initializers")
OTHER_SYSTEMS = {f"core/os/Windows{part}.cpp" for part in ("", "Console", "Files", "Power", "Roots")}
OTHER_SYSTEMS |= {f"tests/installer/{name}.cpp" for name in ("ConsoleProbe", "StandInSsh", "WindowsTest")}
OTHER_SYSTEMS.add("core/os/NativeRoots.cpp")


@functools.cache
def new_files(*endings: str) -> list[str]:
    return [name for name in differing("--diff-filter=A", "-M30%", "-l0", BASE) if name.endswith(endings)]


class Compilation(NamedTuple):
    target: str
    flags: list[str]


def compilations(build: Path) -> dict[str, Compilation]:
    """How each source is compiled by the first target that has it."""
    found: dict[str, Compilation] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        end = words.index("-o")
        found.setdefault(os.path.relpath(entry["file"], ROOT), Compilation(words[end + 1].split(".dir/")[0], words[1:end]))
    return found


def run(command: list[str]) -> tuple[bool, str]:
    result = subprocess.run(command, cwd=ROOT, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return result.returncode == 0, result.stdout


def check_in_batches(tool: str, sources: dict[str, Compilation], check: Callable[[list[str]], str]) -> bool:
    """`check` returns its findings. The sources of a target are checked together, because two thirds of the time go into Qt's
    headers. A pass is remembered by the content of all inputs."""

    def record_of(name: str) -> Path:
        key = hashlib.sha256((tool + shlex.join([name, *sources[name].flags]).replace(str(ROOT), "")).encode())
        for each in inputs_of(name):
            key.update((ROOT / each).read_bytes())
        return CACHE / key.hexdigest()

    def failures(names: list[str]) -> list[str]:
        records = [record_of(name) for name in names]
        findings = check(names)
        if not findings:
            for record in records:
                record.touch()
            return []
        if len(names) == 1:
            print(f"{names[0]}:\n{findings}", flush=True)
            return names
        # The joining may be the cause, so only a file that fails alone counts.
        return failures(names[: len(names) // 2]) + failures(names[len(names) // 2 :])

    CACHE.mkdir(parents=True, exist_ok=True)
    targets: dict[str, list[str]] = {}
    for name, how in sources.items():
        if not record_of(name).exists():
            targets.setdefault(shlex.join([how.target, *how.flags]), []).append(name)
    batches = [each[at : at + BATCH_SIZE] for each in targets.values() for at in range(0, len(each), BATCH_SIZE)]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        failed = [name for result in pool.map(failures, sorted(batches, key=len, reverse=True)) for name in result]
    print(f"{tool.split()[0]}: {len(sources)} files, {len(batches)} batches checked, {len(failed)} files failed", flush=True)
    return not failed


def tidy(build: Path, given: list[str], deep: bool) -> bool:
    checked = sorted(set(new_files(".cpp", ".h") + given))
    names = [name for name in given or checked if name not in OTHER_SYSTEMS]
    known = compilations(build)
    included = {each for name in names if name.endswith(".cpp") for each in inputs_of(name)}
    units = [name for name in names if name.endswith(".cpp") or name not in included]
    depth = [] if deep else ["-Xclang", "-analyzer-config", "-Xclang", "mode=shallow"]

    def compilation_of(name: str) -> Compilation:
        if name.endswith(".cpp"):
            return Compilation(known[name].target, [*known[name].flags, *depth])
        neighbour = max(known, key=lambda source: len(os.path.commonprefix([source, name])))
        return Compilation(name, [*known[neighbour].flags, *depth, "-xc++"])

    def check(batch: list[str]) -> str:
        headers = sorted({each for name in batch for each in inputs_of(name) if each in checked})
        options = ["--quiet", f"--header-filter=({'|'.join(map(re.escape, headers))})$"]
        if batch[0].endswith(".h"):  # it is compiled as if it were a source
            options.insert(0, "--checks=-clang-diagnostic-pragma-once-outside-header,-clang-diagnostic-unused-const-variable")
        with tempfile.NamedTemporaryFile(dir=build.resolve(), suffix=".cpp") as joined:
            joined.write(b"".join((ROOT / name).read_bytes() for name in batch))
            joined.flush()
            source = joined.name if len(batch) > 1 else batch[0]
            passed, said = run([TIDY, *options, source, "--", *compilation_of(batch[0]).flags])
        return "" if passed else said or "clang-tidy failed"

    tool = "clang-tidy " + output(TIDY, "--version") + (ROOT / ".clang-tidy").read_text()
    return check_in_batches(tool, {name: compilation_of(name) for name in (units if given or deep else affected(units))}, check)


def new_warnings(log: str) -> list[tuple[str, str]]:
    lines = [line for line in log.splitlines() if ": warning: " in line]
    return [(name, line) for name in new_files(".cpp", ".h") for line in lines if f"{name}:" in line]


def compile_with_gcc(build: Path) -> bool:
    """Releases are built with g++. Every source must compile with it, and a new one without a warning."""
    known = compilations(build)
    names = affected([name for name in known if name.startswith(("app/", "core/", "ui/", "tests/bench/", "tests/fixtures/"))])

    def check(batch: list[str]) -> str:
        with tempfile.NamedTemporaryFile("w", dir=build.resolve(), suffix=".cpp") as joined:
            joined.writelines(f'#include "{name}"\n' for name in batch)
            joined.flush()
            flags = [flag for flag in known[batch[0]].flags if not flag.startswith(CLANG_ONLY)]
            passed, said = run(["g++", "-fsyntax-only", "-Wno-subobject-linkage", *flags, joined.name])
        return "\n".join(line for _, line in new_warnings(said)) if passed else said or "g++ failed"

    return check_in_batches(output("g++", "--version"), {name: known[name] for name in names}, check)


def scripts() -> bool:
    def is_shell(name: str) -> bool:
        with open(ROOT / name, "rb") as file:
            return name.endswith(".sh") or re.match(rb"#!.*\b(ba)?sh\b", file.readline(80)) is not None

    python = new_files(".py")
    if not shutil.which("ruff"):
        print("ruff is not installed, so Pyflakes checks the Python files instead")
    commands = [
        ["shellcheck", "-x", *filter(is_shell, new_files(""))],
        ["ruff", "check", "--no-cache", *python] if shutil.which("ruff") else ["pyflakes3", *python],
        ["mypy", "--strict", "--cache-dir=build/mypy", *(name for name in python if not name.startswith("tests/"))],
    ]
    results = [run(command) for command in commands]
    for command, (passed, said) in zip(commands, results):
        print(f"{command[0]}: passed" if passed else f"{command[0]} failed:\n{said}", flush=True)
    return all(passed for passed, _ in results)


def warnings(log: Path) -> bool:
    found = new_warnings(log.read_text(errors="replace"))
    for name, line in found:
        print(f"A new file must compile without a warning: {line}")
        (ROOT / name).touch()  # so that the next build reports it again
    return not found


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["scripts"]:
            sys.exit(not scripts())
        case ["tidy", folder, "--deep"]:
            sys.exit(not tidy(Path(folder), [], deep=True))
        case ["tidy", folder, *files]:
            sys.exit(not tidy(Path(folder), files, deep=False))
        case ["compile", folder]:
            sys.exit(not compile_with_gcc(Path(folder)))
        case ["warnings", file]:
            sys.exit(not warnings(Path(file)))
        case _:
            sys.exit(__doc__)
