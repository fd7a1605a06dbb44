#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: estate.py PROGRAMS-FOLDER [rest|outage|runs]…

Measures Quorate with many clusters and many stored runs. ../README.md describes the method.
"""

import os
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import cache
from pathlib import Path

from measure import (
    Command,
    display,
    limit_row,
    peak_mib,
    ratio_row,
    row,
    run,
    running,
    shares_of_a_core,
    time_and_memory,
    wait_until,
)

HERE = Path(__file__).resolve().parent
ROUNDS = int(os.environ.get("QUORATE_BENCH_ROUNDS", "3"))
FEW_CLUSTERS, MANY_CLUSTERS, HANGING_CLUSTERS = 10, 100, 10
FEW_RUNS, MANY_RUNS = 100, 5000
SETTLE_SECONDS = 15  # for the first scan of certificates, and the first list of updates
WATCH_SECONDS = 30  # a multiple of the intervals of polls and timers
HANG_SECONDS = 12  # until the first polls have timed out, and the logins begin
SANDBOX_PORT = "29600"
# The light theme's background of a failure, as Xvfb stores it.
FAILURE_PIXEL = bytes.fromhex("e4e6fb")
BANNER_PIXELS_MIN = 20_000


class Estate:
    def __init__(self, programs: Path, folder: Path, screen: Path) -> None:
        self.programs, self.folder, self.screen = programs, folder, screen
        self.hosts = folder / "hosts"
        self.home_of = cache(self.connect)

    def ctl(self, home: Path, *words: str | Path) -> Command:
        return [self.programs / "quoratectl", "--home", home, *words]

    def window(self, home: Path, *words: str) -> Command:
        return [self.programs / "quorate", "--home", home, *words]

    def connect(self, clusters: int) -> Path:
        home = self.folder / f"{clusters}-clusters"
        script = 'source "$0"; connect_clusters "$1" "$2" 1 "$3"'
        ctl = self.programs / "quoratectl"
        run("bash", "-c", script, HERE / "lib.sh", ctl, home, str(clusters))
        return home

    @contextmanager
    def watching(self, command: Command, clusters: int) -> Iterator[int]:
        """Gives the process ID once it has logged in to every host and come to rest."""
        for logins in self.hosts.glob("*/logins"):
            logins.unlink()
        with running(command) as pid:
            wait_until(
                "the logins",
                lambda: len(list(self.hosts.glob("*/logins"))) == 3 * clusters,
            )
            time.sleep(SETTLE_SECONDS)
            yield pid

    @contextmanager
    def fault(self, cluster: int, name: str, hosts: str) -> Iterator[None]:
        files = [self.hosts / f"c{cluster:03}-{host}" / name for host in hosts]
        for file in files:
            file.touch()
        yield
        for file in files:
            file.unlink()

    def shows_failure(self) -> bool:
        return self.screen.read_bytes().count(FAILURE_PIXEL) > BANNER_PIXELS_MIN

    def rest(self) -> None:
        metrics = self.folder / "metrics.prom"
        for name in ("window", "monitor"):
            usages = []
            for clusters in (MANY_CLUSTERS, FEW_CLUSTERS):
                home = self.home_of(clusters)
                monitor = self.ctl(home, "monitor", "--metrics", metrics)
                command = self.window(home) if name == "window" else monitor
                with self.watching(command, clusters) as pid:
                    usages += shares_of_a_core([pid], WATCH_SECONDS)
                if name == "monitor" and serving_in(metrics) != clusters:
                    sys.exit("The monitor has not seen every cluster serve.")
            many, few = usages
            figure = f"The {name} at rest with {MANY_CLUSTERS} clusters, against {FEW_CLUSTERS}"
            ratio_row(figure, [many.own], [few.own], "%", 12)
            limit_row("The same: share of a core", many.own, "%", 10)
            row("The same: the hosts", f"{many.hosts:.3g} %", f"{few.hosts:.3g} %")

    def outage(self) -> None:
        command = self.window(self.home_of(MANY_CLUSTERS))
        ways = (("hangs",), ("hangs", "mute"), ("unreachable",))
        delays = []
        with self.watching(command, MANY_CLUSTERS), ExitStack() as faults:
            for cluster in range(HANGING_CLUSTERS):
                for name in ways[cluster % len(ways)]:
                    faults.enter_context(self.fault(cluster + 1, name, "123"))
            time.sleep(HANG_SECONDS)
            # Each begins just after a poll has ended the last, which is the worst moment.
            for _ in range(ROUNDS + 1):
                wait_until("a page without a failure", lambda: not self.shows_failure())
                with self.fault(MANY_CLUSTERS, "down", "12"):
                    delays.append(wait_until("the outage", self.shows_failure))
            wait_until("the end of the outage", lambda: not self.shows_failure())
        print("  outage:", *(f"{each:.1f}" for each in delays), "s")
        limit_row(
            f"An outage in one of {MANY_CLUSTERS} clusters reaches the page while "
            f"{HANGING_CLUSTERS} hang; longest of {len(delays)}",
            max(delays),
            "s",
            15,
        )

    def runs(self) -> None:
        sandbox, cluster = self.programs / "quorate-sandbox", self.folder / "practice"
        place = ("--dir", cluster)
        shape = ("--system", "mss", "--nodes", "3", "--port", SANDBOX_PORT)
        try:
            run(sandbox, "up", *shape, *place)
            package = cluster / "p.qpkg"
            run(sandbox, "package", *place, "--version", "14.2.0", "-o", package)
            home = self.upgrade_once(cluster, package)
            self.compare_homes([self.aged(home, n) for n in (MANY_RUNS, FEW_RUNS)])
        finally:
            run(sandbox, "down", *place)

    def upgrade_once(self, cluster: Path, package: Path) -> Path:
        home, plan = self.folder / "1-run", cluster / "plan.yaml"
        file = cluster / "cluster.json"
        run(*self.ctl(home, "--cluster", file, "package", "stage", package))
        procedure = ("--procedure", "mss-appliance", "--package", package)
        run(*self.ctl(home, "plan", *procedure, "-o", plan))
        before = size_without_logs(home)
        consents = ("--yes", "--accept", "snapshot-taken", "--accept", "users-cut-off")
        run(*self.ctl(home, "upgrade", "--plan", plan, *consents))
        run(*self.ctl(home, "run", "list", "--local"))
        grown = (size_without_logs(home) - before) / 1e6
        limit_row("The data folder for a finished run of three nodes", grown, "MB", 0.3)
        return home

    def aged(self, original: Path, count: int) -> Path:
        home = self.folder / f"{count}-runs"
        shutil.copytree(original, home)
        run(HERE / "age-runs.py", home, str(count))
        run(*self.ctl(home, "run", "list", "--local"))
        return home

    def compare_homes(self, homes: list[Path]) -> None:
        against = f"with {MANY_RUNS:,} stored runs, against {FEW_RUNS}"
        for figure, commands in (
            ("`status`", [self.ctl(home, "status") for home in homes]),
            (
                "The first paint",
                [self.window(home, "--exit-after-first-paint") for home in homes],
            ),
        ):
            times: list[list[float]] = [[], []]
            memory: list[list[float]] = [[], []]
            for turn in (0, 1, 1, 0) * (2 * ROUNDS):
                took, mib = time_and_memory(commands[turn], self.folder / "time")
                times[turn].append(took)
                memory[turn].append(mib)
            ratio_row(f"{figure} {against}", times[0], times[1], "ms", 1.5)
            ratio_row("The same: memory", memory[0], memory[1], "MiB", 1.5)
        with ExitStack() as monitors:
            pids = [
                monitors.enter_context(running(self.ctl(home, "monitor")))
                for home in homes
            ]
            time.sleep(SETTLE_SECONDS)
            many, few = shares_of_a_core(pids, WATCH_SECONDS)
            ratio_row(f"The idle monitor {against}", [many.own], [few.own], "%", 1.5)
            peaks = [[peak_mib(pid)] for pid in pids]
            ratio_row("The same: memory", peaks[0], peaks[1], "MiB", 1.5)


def serving_in(metrics: Path) -> int:
    lines = metrics.read_text().splitlines()
    return sum(
        each.startswith("quorate_serving") and each.endswith(" 1") for each in lines
    )


def size_without_logs(home: Path) -> int:
    """The logs are rotated, so they do not grow with the runs."""
    return sum(
        file.stat().st_size
        for file in home.rglob("*")
        if file.is_file() and file.relative_to(home).parts[0] != "logs"
    )


def main() -> None:
    known = {"rest": Estate.rest, "outage": Estate.outage, "runs": Estate.runs}
    parts = sys.argv[2:] or list(known)
    if len(sys.argv) < 2 or not set(parts) <= set(known):
        sys.exit(__doc__)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that it cleans up
    with tempfile.TemporaryDirectory(prefix="quorate-estate.") as name:
        folder = Path(name)
        os.environ.update(
            QUORATE_SSH=str(HERE / "ssh"),
            STAND_IN_HOSTS=str(folder / "hosts"),
            DBUS_SESSION_BUS_ADDRESS="disabled:",
        )
        with display(folder) as screen:
            estate = Estate(Path(sys.argv[1]).resolve(), folder, screen)
            for part in parts:
                known[part](estate)


if __name__ == "__main__":
    main()
