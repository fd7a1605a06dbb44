#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the C++ files that were created after the commit BASE. A moved file is not new.

new_files.py tidy BUILD [FILE…]   run clang-tidy on them, or on the given files
new_files.py warnings LOG         fail if the build log has a compiler warning about one of them
"""
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

BASE = "63e04a1"
ROOT = Path(__file__).resolve().parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "quorate-tidy"
BATCH_SIZE = 12
OTHER_SYSTEMS = {f"core/os/{name}.cpp" for name in ("NativeRoots", "Windows", "WindowsConsole", "WindowsFiles")}
OTHER_SYSTEMS.add("tests/installer/StandInSsh.cpp")


def output(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout


def new_files() -> list[str]:
    if output("git", "rev-parse", "--is-shallow-repository").strip() == "true":
        output("git", "fetch", "--unshallow")
    added = output("git", "diff", "--name-only", "--diff-filter=A", "-M30%", "-l0", BASE)
    untracked = output("git", "ls-files", "--others", "--exclude-standard")
    return sorted(name for name in (added + untracked).splitlines() if name.endswith((".cpp", ".h")))


def compile_flags(build: Path) -> dict[str, list[str]]:
    """The compiler's options for each source, from the first target that compiles it."""
    flags: dict[str, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        flags.setdefault(os.path.relpath(entry["file"], ROOT), words[1 : words.index("-o")])
    return flags


def inputs_of(name: str, flags: list[str]) -> list[str]:
    """The file and the headers of this project that it includes."""
    rule = output("clang++", "-MM", *flags, name)
    return sorted({os.path.relpath(ROOT / word, ROOT) for word in shlex.split(rule.replace("\\\n", ""))[1:]})


@dataclass
class Linter:
    build: Path
    checked: list[str]  # findings in these headers count
    flags: dict[str, list[str]]
    inputs: dict[str, list[str]]
    version: str

    def command(self, names: list[str], source: str) -> list[str]:
        headers = sorted({each for name in names for each in self.inputs[name] if each in self.checked})
        options = ["--quiet", f"--header-filter=({'|'.join(map(re.escape, headers))})$"]
        if source.endswith(".h"):  # it is compiled as if it were a source
            options.insert(0, "--checks=-clang-diagnostic-pragma-once-outside-header,-clang-diagnostic-unused-const-variable")
        return ["clang-tidy", *options, source, "--", *self.flags[names[0]]]

    def record_of(self, name: str) -> Path:
        """A pass is remembered by the content of all inputs."""
        key = hashlib.sha256((self.version + shlex.join(self.command([name], name)).replace(str(ROOT), "")).encode())
        for each in [".clang-tidy", *self.inputs[name]]:
            key.update((ROOT / each).read_bytes())
        return CACHE / key.hexdigest()

    def check(self, names: list[str]) -> list[str]:
        """Returns the files that fail. Sources are joined, because two thirds of the time go into Qt's headers."""
        records = [self.record_of(name) for name in names]
        with tempfile.NamedTemporaryFile(dir=self.build.resolve(), suffix=".cpp") as joined:
            joined.write(b"".join((ROOT / name).read_bytes() for name in names))
            joined.flush()
            command = self.command(names, joined.name if len(names) > 1 else names[0])
            result = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if result.returncode == 0:
            for record in records:
                record.touch()
            return []
        if len(names) > 1:  # the joining may be the cause, so only a file that fails alone counts
            return [failed for name in names for failed in self.check([name])]
        print(f"clang-tidy failed on {names[0]}:\n{result.stdout}", flush=True)
        return names


def tidy(build: Path, given: list[str]) -> bool:
    checked = sorted(set(new_files() + given))
    names = [name for name in given or checked if name not in OTHER_SYSTEMS]
    known = compile_flags(build)

    def flags_of(name: str) -> list[str]:
        if name.endswith(".cpp"):
            return known[name]
        neighbour = max(known, key=lambda source: len(os.path.commonprefix([source, name])))
        return [*known[neighbour], "-xc++"]

    CACHE.mkdir(parents=True, exist_ok=True)
    version = output("clang-tidy", "--version")
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        inputs = dict(zip(names, pool.map(lambda name: inputs_of(name, flags_of(name)), names)))
        included = {each for name in names if name.endswith(".cpp") for each in inputs[name]}
        units = [name for name in names if name.endswith(".cpp") or name not in included]
        linter = Linter(build, checked, {name: flags_of(name) for name in units}, inputs, version)
        targets: dict[str, list[str]] = {}
        for name in units:
            if not linter.record_of(name).exists():
                targets.setdefault(name if name.endswith(".h") else shlex.join(known[name]), []).append(name)
        batches = [each[at : at + BATCH_SIZE] for each in targets.values() for at in range(0, len(each), BATCH_SIZE)]
        failed = [name for result in pool.map(linter.check, sorted(batches, key=len, reverse=True)) for name in result]
    print(f"clang-tidy: {len(names)} files, {len(batches)} batches checked, {len(failed)} files failed")
    return not failed


def warnings(log: Path) -> bool:
    lines = [line for line in log.read_text(errors="replace").splitlines() if ": warning: " in line]
    clean = True
    for name in new_files():
        for line in lines:
            if f"{name}:" in line:
                print(f"A new file must compile without a warning: {line}")
                (ROOT / name).touch()  # so that the next build reports it again
                clean = False
    return clean


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["tidy", folder, *files]:
            sys.exit(not tidy(Path(folder), files))
        case ["warnings", file]:
            sys.exit(not warnings(Path(file)))
        case _:
            sys.exit(__doc__)
