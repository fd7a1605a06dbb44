#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that the jq programs of the shipped definitions give the same results with several versions of libjq.

Usage: jq.py HELPER CASES LIBRARIES…

CASES has the lines that quorate-helper has received: ID.shipped for each definition, and other files from tests.
Each folder of LIBRARIES has the unpacked packages of one libjq and its glibc.
"""
import json
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

SEEDS_FOR_EACH_CHANGE = 2
# Quorate passes an integer of more than 15 digits as a string.
# Numbers stay below 2^63. Beyond that, jq 1.6 prints them differently, and the result of % is undefined.
OTHER_VALUES = (None, True, 0, -1.5, 999999999999999, "", "x", " 7", "18446744073709551615", [], [None], {})
OTHER_NUMBERS = ("", "x", "007", " 7 ", "-1", "1.50", "1e3", "nan", "9007199254740993")
OTHER_TEXTS = ("", "\n", "x", "Größe: ü\n")


class Case(NamedTuple):
    name: str
    change: str
    program: str
    input: Any


def changed_json(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    for other in OTHER_VALUES:
        yield f"{path} = {json.dumps(other)}", other
    if isinstance(value, dict):
        for key, member in value.items():
            yield f"{path}.{key} is missing", {name: kept for name, kept in value.items() if name != key}
            for change, other in changed_json(member, f"{path}.{key}"):
                yield change, {**value, key: other}
    if isinstance(value, list):
        for index, member in enumerate(value):
            for change, other in changed_json(member, f"{path}[{min(index, 2)}]"):
                yield change, [*value[:index], other, *value[index + 1 :]]


def changed_text(text: str, path: str) -> Iterator[tuple[str, str]]:
    for other in (*OTHER_TEXTS, text.replace("\n", "\r\n"), text[: len(text) // 2]):
        yield f"{path} = {json.dumps(other[:12])}", other
    for line in re.finditer(r".+\n?", text):
        kind = re.split(r"[\d=]", line[0].strip())[0][:24]
        yield f"{path} lacks {kind}", text[: line.start()] + text[line.end() :]
        for index, number in enumerate(re.finditer(r"\b\d+\b", line[0][:200])):
            before, after = text[: line.start() + number.start()], text[line.start() + number.end() :]
            for other in OTHER_NUMBERS:
                yield f"{path} has {other!r} as number {index + 1} of {kind}", before + other + after


# Only what a host or a server can change is changed. The form of an answer is Quorate's own.
def changed_answer(answer: dict[str, Any], path: str) -> Iterator[tuple[str, Any]]:
    for status in (1, None):
        yield f"{path} fails with {status}", {"ok": False, "status": status, "text": "", "error": "failed", "json": None}
    if answer["json"] is not None:
        for change, value in changed_json(answer["json"], f"{path}.json"):
            yield change, {**answer, "json": value}
        return
    for change, text in changed_text(answer["text"], f"{path}.text"):
        yield change, {**answer, "text": text}


def changed_input(value: Any, program: str, path: str = "") -> Iterator[tuple[str, Any]]:
    if not isinstance(value, dict):
        return
    if "json" in value and "text" in value:
        yield from changed_answer(value, path)
        return
    for key, member in value.items():
        if key not in program:
            continue
        for change, other in changed_input(member, program, f"{path}.{key}"):
            yield change, {**value, key: other}


def requests_in(files: list[Path]) -> list[Any]:
    return [json.loads(line) for line in sorted({line for file in files for line in file.read_text().split("\n") if line})]


def shipped_programs(folder: Path) -> dict[str, str]:
    """The name of each program, by its text without what Quorate puts around it."""
    names = {}
    for file in sorted(folder.glob("*.shipped")):
        for program, given in requests_in([file]):
            if given is None:
                text = program.split(".[0]|(", 1)[1].removesuffix("\n)")
                names[text] = f"{file.stem} #{len(names)}: {' '.join(text.split())[:40]} … {' '.join(text.split())[-40:]}"
    return names


def cases_in(folder: Path, names: dict[str, str]) -> list[Case]:
    cases = []
    seeds = Counter[tuple[str, str]]()
    for program, given in requests_in([file for file in folder.iterdir() if file.is_file()]):
        name = next((name for text, name in names.items() if f"({text}\n)" in program), None)
        if name is None:
            continue
        cases.append(Case(name, "as recorded" if given else "compiled", program, given))
        for change, other in changed_input(given and given[0], program):
            seeds[name, change] += 1
            if seeds[name, change] <= SEEDS_FOR_EACH_CHANGE:
                cases.append(Case(name, change, program, [other, *given[1:]]))
    return cases


def result(request: tuple[str, Any], reply: dict[str, Any]) -> Any:
    """Each version words its errors differently, so only their presence counts. A poll without an output has failed too."""
    program, given = request
    needs_output = given is not None and program.startswith(".[1]as$node|")
    return "an error" if reply["errors"] or (needs_output and not reply["outputs"]) else reply["outputs"]


def results(helper: str, libraries: Path, requests: list[tuple[str, Any]]) -> list[Any]:
    folders = ":".join(str(folder) for folder in libraries.glob("**/lib/*-linux-gnu"))
    loader = next(libraries.glob("**/lib/*-linux-gnu/ld-linux*"))
    lines = "".join(json.dumps(request) + "\n" for request in requests).encode()
    output = subprocess.run([loader, "--library-path", folders, helper, "--jq"], input=lines, stdout=subprocess.PIPE, check=True)
    replies = [json.loads(line, parse_int=float) for line in output.stdout.splitlines()]
    return [result(request, reply) for request, reply in zip(requests, replies, strict=True)]


def difference(values: list[Any], path: str = "") -> str:
    if all(isinstance(value, list) and len(value) == len(values[0]) for value in values):
        return next(difference(list(members), path) for members in zip(*values, strict=True) if differ(members))
    if all(isinstance(value, dict) for value in values):
        keys = sorted({key for value in values for key in value})
        for key in keys:
            if differ(members := [value.get(key) for value in values]):
                return difference(members, f"{path}.{key}")
    return f"{path or '.'} is " + " | ".join(json.dumps(value)[:100] for value in values)


def differ(values: Any) -> bool:
    return any(value != values[0] for value in values)


def main(helper: str, folder: Path, libraries: list[Path]) -> bool:
    builtins = {str(results(helper, library, [("builtins | length", 0)])) for library in libraries}
    if len(builtins) < max(len(libraries), 2):
        sys.exit("The helper did not load a different libjq from each folder.")
    names = shipped_programs(folder)
    cases = cases_in(folder, names)
    reached = {case.name for case in cases if case.input}
    if not reached:
        sys.exit("No recorded input belongs to a shipped program.")
    requests = [(case.program, case.input) for case in cases]
    columns = [results(helper, library, requests) for library in libraries]
    different = [(case, row) for case, *row in zip(cases, *columns, strict=True) if differ(row)]
    for case, row in different:
        print(f"{case.name}\n    when {case.change}, {difference(row)}")
    for name in sorted(set(names.values()) - reached):
        print(f"only compiled: {name}")
    print(f"{len(different)} of {len(cases)} cases differ between {', '.join(library.name for library in libraries)}.")
    print(f"They run {len(reached)} of the {len(names)} shipped programs.")
    return not different


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    sys.exit(not main(sys.argv[1], Path(sys.argv[2]), [Path(name) for name in sys.argv[3:]]))
