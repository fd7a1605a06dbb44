#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the change, and what it can affect.

change.py base                    print the commit that the change counts from
change.py files                   list the files that differ from it
change.py reaches BUILD TARGET…   list the targets that the change reaches; BUILD must not be a unity build
change.py passed                  record that CI has passed on this commit

The base is the last commit that passed CI on this machine, or else the one in .ci/base.
"""
import functools
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "quorate-tidy"
PASSED = CACHE / "passed"
BUILD_SETTINGS = r"cmake/|CMakePresets\.json$"
LINT_SETTINGS = r"\.clang-tidy$|\.ci/new_files\.py$"
TEST_DATA = r"tests/(faults|fuzz|golden|recordings|unit)/(?!.*(\.cpp|\.h|\.md|CMakeLists\.txt)$)"


def output(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout


def fetch_history() -> None:
    if output("git", "rev-parse", "--is-shallow-repository").strip() == "true":
        output("git", "fetch", "--unshallow")


def differing(*options: str) -> list[str]:
    fetch_history()
    tracked = output("git", "diff", "--name-only", *options)
    return sorted((tracked + output("git", "ls-files", "--others", "--exclude-standard")).splitlines())


def base() -> str:
    fetch_history()
    for commit in (file.read_text().strip() for file in (PASSED, ROOT / ".ci/base") if file.exists()):
        command = ["git", "merge-base", "--is-ancestor", commit, "HEAD"]
        if subprocess.run(command, cwd=ROOT, check=False, capture_output=True).returncode == 0:
            return commit
    sys.exit(".ci/base names no ancestor of this commit. Put the hash of the latest commit that has passed CI there.")


@functools.cache
def changed() -> list[str]:
    return differing("--no-renames", base())


def has_changed(*patterns: str) -> bool:
    return any(re.match(pattern, name) for pattern in patterns for name in changed())


def record_pass() -> None:
    if not differing("HEAD"):
        CACHE.mkdir(parents=True, exist_ok=True)
        PASSED.write_text(output("git", "rev-parse", "HEAD"))


@functools.cache
def includes_of(name: str) -> list[str]:
    return [each for each in re.findall(r'#include "([^"]+)"', (ROOT / name).read_text()) if (ROOT / each).exists()]


@functools.cache
def inputs_of(name: str) -> list[str]:
    """The file and the headers of this project that it includes. They are always named from the root."""
    found = [name]
    for each in found:
        found += [header for header in includes_of(each) if header not in found]
    return sorted(found)


def affected(names: list[str]) -> list[str]:
    """The sources that have to be linted again."""
    if has_changed(BUILD_SETTINGS, LINT_SETTINGS):
        return names
    return [name for name in names if not set(changed()).isdisjoint(inputs_of(name))]


def reaches(build: str, target: str) -> bool:
    """Whether a source, header or resource of the target or its libraries has changed, or data that tests read."""
    if has_changed(BUILD_SETTINGS, TEST_DATA):
        return True
    paths = [(ROOT / build / line).resolve() for line in output("ninja", "-C", build, "-t", "inputs", target).splitlines()]
    names = {os.path.relpath(path, ROOT) for path in paths if path.is_file()}
    headers = [inputs_of(name) for name in names if name.endswith(".cpp")]
    return not names.union(*headers).isdisjoint(changed())


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["base"]:
            print(base())
        case ["files"]:
            print("\n".join(changed()))
        case ["reaches", folder, *targets]:
            print(*(target for target in targets if reaches(folder, target)))
        case ["passed"]:
            record_pass()
        case _:
            sys.exit(__doc__)
