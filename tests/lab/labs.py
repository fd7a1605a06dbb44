#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the lab tests that are due, two at a time, and keeps passes.txt. Start it in the project's root; see README.md."""
import argparse
import json
import math
import os
import re
import subprocess
import sys
import time
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass, replace
from pathlib import Path

from lab_inputs import digest_of, rows, subject_of

RECORD = Path("tests/lab/passes.txt")
SLOTS = 2
CI_MINUTES = 8
UNKNOWN = "-"
OVERRIDES = ("QUORATE_LAB_PROFILE", "QUORATE_TEST_STABILISATION")


@dataclass(frozen=True)
class Pass:
    digest: str = UNKNOWN
    when: str = UNKNOWN
    seconds: float = math.inf


@dataclass(frozen=True)
class Case:
    name: str
    slots: int
    fixtures: frozenset[str]
    is_daily: bool
    digest: str
    last: Pass

    @property
    def is_due(self) -> bool:
        return self.digest != self.last.digest

    @property
    def is_kubeadm(self) -> bool:
        return "kubeadm" in self.name


def read_record() -> dict[str, Pass]:
    return {name: Pass(digest, when, float(seconds)) for name, digest, when, seconds in rows(str(RECORD))}


def write_record(name: str, latest: Pass) -> None:
    """Writes at once, so that an interruption loses no pass."""
    passes = read_record() | {name: latest}
    lines = [line for line in RECORD.read_text().splitlines() if line.startswith("#")]
    lines += [f"{test:50} {each.digest:16} {each.when:17} {each.seconds:4.0f}" for test, each in sorted(passes.items())]
    draft = RECORD.with_suffix(".new.txt")
    draft.write_text("\n".join(lines) + "\n")
    draft.replace(RECORD)


def read_cases(build: str) -> tuple[list[Case], dict[str, str]]:
    """The lab tests, and for each fixture the test that sets it up."""
    listing = subprocess.run(["ctest", "--test-dir", build, "-L", "^lab$", "--show-only=json-v1"], check=True, stdout=subprocess.PIPE)
    settings = {row[0]: row[1:] for row in rows("tests/lab/schedule.txt")}
    passes = read_record()
    cases, setups = [], {}
    for test in json.loads(listing.stdout[listing.stdout.index(b"{") :])["tests"]:
        name = test["name"]
        has = {each["name"]: each["value"] for each in test["properties"]}
        if "FIXTURES_SETUP" in has:
            setups[has["FIXTURES_SETUP"][0]] = name
            continue
        slots = has["RESOURCE_GROUPS"][0]["requirements"][0]["slots"]
        fixtures = frozenset(has.get("FIXTURES_REQUIRED", []))
        digest = digest_of(name, settings.get(name, []))
        cases.append(Case(name, slots, fixtures, "rare" not in has["LABELS"], digest, passes.get(name, Pass())))
    return cases, setups


def order_for_change(cases: list[Case], changed: list[str]) -> list[Case]:
    """The daily case, then the due cases that the change affects, and then those that passed longest ago. A file that few cases
    depend on counts first, because a change to the run engine would otherwise crowd out the cases of a changed definition."""
    dependants = [{case.name for case in cases if subject_of(case.name).depends_on(path)} for path in changed]

    def rank(case: Case) -> tuple[bool, float, str, float]:
        shared_by = [len(names) for names in dependants if case.is_due and case.name in names]
        return not case.is_daily, min(shared_by, default=math.inf), case.last.when, case.last.seconds

    return sorted(cases, key=rank)


def likely_to_fit(cases: list[Case], seconds: float) -> list[Case]:
    """The cases that would start if each took as long as last time."""
    busy_until = [0.0] * SLOTS
    chosen = []
    for case in cases:
        end = busy_until[case.slots - 1] + case.last.seconds
        if end <= seconds:
            busy_until = sorted([end] * case.slots + busy_until[case.slots :])
            chosen.append(case)
    return chosen


def run_test(build: str, name: str) -> tuple[str, float]:
    """Returns the outcome (passed, skipped or FAILED) and the seconds."""
    # QUORATE_REWRITE would make the cases rewrite their recordings, which is left to a plain ctest.
    environment = {key: value for key, value in os.environ.items() if key != "QUORATE_REWRITE"}
    command = ["ctest", "--test-dir", build, "--verbose", "--no-tests=error", "--fixture-exclude-any", ".", "-R", f"^{name}$"]
    began = time.monotonic()
    result = subprocess.run(command, env=environment, check=False, capture_output=True, text=True, errors="replace")
    seconds = time.monotonic() - began
    outcome = "passed"
    if result.returncode != 0:
        outcome = "FAILED"
    elif re.search(r"\*\*\*Skipped|\[  SKIPPED \]", result.stdout):
        outcome = "skipped"
    details = "" if outcome == "passed" else result.stdout + result.stderr
    print(f"{details}{outcome:7} {seconds:4.0f} s  {name}", flush=True)
    return outcome, seconds


def record(case: Case, outcome: str, seconds: float) -> None:
    if outcome == "passed":
        write_record(case.name, Pass(case.digest, time.strftime("%Y-%m-%dT%H:%MZ", time.gmtime()), max(seconds, 1)))
    elif outcome == "FAILED" and not case.is_due:
        write_record(case.name, replace(case.last, digest=UNKNOWN))


def run_cases(build: str, cases: list[Case], seconds: float, records: bool) -> dict[str, str]:
    """Starts the cases in their order, except those that would end too late. Returns the outcomes."""
    deadline = time.monotonic() + seconds
    waiting = list(cases)
    running: dict[Future[tuple[str, float]], Case] = {}
    outcomes = {}
    with ThreadPoolExecutor(SLOTS) as pool:
        while True:
            waiting = [case for case in waiting if time.monotonic() + case.last.seconds <= deadline]
            if waiting and waiting[0].slots + sum(case.slots for case in running.values()) <= SLOTS:
                case = waiting.pop(0)
                running[pool.submit(run_test, build, case.name)] = case
                continue
            if not running:
                return outcomes
            for future in wait(running, return_when=FIRST_COMPLETED).done:
                case = running.pop(future)
                outcomes[case.name] = future.result()[0]
                if records:
                    record(case, *future.result())


def describe(cases: list[Case]) -> str:
    measured = [case for case in cases if case.last.seconds < math.inf]
    minutes = math.ceil(sum(case.last.seconds * case.slots for case in measured) / SLOTS / 60)
    unmeasured = " ".join(case.name for case in cases if case not in measured)
    return f"{len(cases)}, about {minutes} min" + (f". Never measured, so run only without --minutes: {unmeasured}" if unmeasured else "")


def print_due(due: list[Case], with_names: bool) -> None:
    others = [case for case in due if not case.is_kubeadm]
    kubeadm = [case for case in due if case.is_kubeadm]
    if with_names:
        print("".join(f"    due {case.last.seconds:4.0f} s  {case.name}\n" for case in due), end="")
    print(f"Lab tests that are due, left to ./dev test --labs: {describe(others)}")
    print(f"Lab tests that are due, left to ./dev test --full kubeadm: {describe(kubeadm)}")


def minutes(text: str) -> float:
    if not 0 < float(text) < math.inf:
        raise ValueError(text)
    return float(text)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev test --labs", description="Runs the lab tests that are due.")
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression; kubeadm's tests run only if it names kubeadm")
    parser.add_argument("--minutes", type=minutes, help="start no test that would end later")
    parser.add_argument("--again", action="store_true", help="also run tests that are not due")
    parser.add_argument("--build", default="build/dev", help=argparse.SUPPRESS)
    parser.add_argument("--summary", action="store_true", help="only say how many are due")
    parser.add_argument("--ci", action="store_true", help="choose the tests for the changed paths on standard input; record nothing")
    arguments = parser.parse_intermixed_args()
    try:
        re.compile(arguments.pattern)
    except re.error as error:
        parser.error(f"'{arguments.pattern}' is no regular expression: {error}")
    if arguments.minutes is None:
        arguments.minutes = CI_MINUTES if arguments.ci else math.inf
    return arguments


def main() -> int:
    arguments = parse_arguments()
    cases, setups = read_cases(arguments.build)
    if arguments.summary:
        print_due([case for case in cases if case.is_due], with_names=False)
        return 0
    selected = [case for case in cases if re.search(arguments.pattern, case.name)]
    selected = [case for case in selected if not case.is_kubeadm or "kubeadm" in arguments.pattern]
    if not selected:
        sys.exit(f"No lab test matches '{arguments.pattern}'. `ctest --preset dev -N -L lab` lists them.")
    overrides = [name for name in OVERRIDES if name in os.environ]
    if overrides:
        print(f"Nothing is recorded, because {overrides[0]} is set.")
    if arguments.ci:
        queue = order_for_change(selected, sys.stdin.read().splitlines())
    else:
        queue = [case for case in selected if case.is_due or arguments.again or overrides]
        queue.sort(key=lambda case: case.last.seconds, reverse=True)

    # The labs are built before the minutes begin, and only those that will be used.
    seconds = arguments.minutes * 60
    fixtures = frozenset().union(*(case.fixtures for case in likely_to_fit(queue, seconds)))
    if any(run_test(arguments.build, setups[fixture])[0] == "FAILED" for fixture in sorted(fixtures)):
        return 1
    records = not (arguments.ci or overrides)
    outcomes = run_cases(arguments.build, [case for case in queue if case.fixtures <= fixtures], seconds, records)
    if arguments.ci and any(case.is_daily and case.name not in outcomes for case in queue):
        sys.exit(f"The daily lab test did not fit into {arguments.minutes:g} minutes, by its duration in {RECORD}.")

    failed = [name for name, outcome in outcomes.items() if outcome == "FAILED"]
    print(f"{list(outcomes.values()).count('passed')} of {len(outcomes)} lab tests passed.", *(f"FAILED: {name}" for name in failed))
    latest = read_record()
    print_due([case for case in cases if case.digest != latest.get(case.name, Pass()).digest], with_names=not arguments.ci)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
