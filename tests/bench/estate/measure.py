# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts Quorate's programs, reads what they use, and writes the rows of the table."""

import os
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

Command = Sequence[str | Path]
PATIENCE_SECONDS = 180


def row(*cells: str) -> None:
    """The figure, ours, the peer, the ratio, the target and the verdict."""
    line = "\t".join((*cells, *[""] * (6 - len(cells))))
    print(line, flush=True)
    with Path(os.environ.get("QUORATE_BENCH_ROWS", os.devnull)).open("a") as rows:
        print(line, file=rows)


def verdict(is_met: bool) -> str:
    return "met" if is_met else "missed"


def limit_row(figure: str, value: float, unit: str, limit: float) -> None:
    row(
        figure,
        f"{value:.3g} {unit}",
        "",
        "",
        f"≤ {limit:g} {unit}",
        verdict(value <= limit),
    )


def ratio_row(
    figure: str, ours: list[float], peer: list[float], unit: str, target: float
) -> None:
    ratio = statistics.median(ours) / statistics.median(peer)
    cells = (
        f"{statistics.median(each):.3g} {unit} (n {len(each)})" for each in (ours, peer)
    )
    row(figure, *cells, f"{ratio:.2f}", f"≤ {target:g} ×", verdict(ratio <= target))


def wait_until(what: str, is_done: Callable[[], bool]) -> float:
    """Returns the seconds that it took."""
    began = time.monotonic()
    while not is_done():
        if time.monotonic() - began > PATIENCE_SECONDS:
            sys.exit(f"Timed out waiting for {what}.")
        time.sleep(0.1)
    return time.monotonic() - began


def run(*command: str | Path) -> None:
    done = subprocess.run(
        command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))} failed:\n{done.stdout}{done.stderr}")


def time_and_memory(command: Command, report: Path) -> tuple[float, float]:
    """Milliseconds and peak MiB. A child of this script would start with the script's own peak."""
    began = time.monotonic()
    run("/usr/bin/time", "-f", "%M", "-o", report, *command)
    return (time.monotonic() - began) * 1000, int(report.read_text()) / 1024


@contextmanager
def running(command: Command, pass_fds: Sequence[int] = ()) -> Iterator[int]:
    """Gives the process ID."""
    quiet = subprocess.DEVNULL
    with subprocess.Popen(
        command, stdin=quiet, stdout=quiet, stderr=quiet, pass_fds=pass_fds
    ) as process:
        try:
            yield process.pid
            if process.poll() is not None:
                sys.exit(f"{command[0]} has ended with {process.returncode}.")
        finally:
            process.terminate()
            try:
                process.wait(timeout=20)
            except subprocess.TimeoutExpired:
                process.kill()


@contextmanager
def display(folder: Path) -> Iterator[Path]:
    """Starts an X server for the windows, and gives the file that has its pixels."""
    read, write = os.pipe()
    screen = ["-screen", "0", "1600x1000x24", "-fbdir", str(folder)]
    command = ["Xvfb", "-displayfd", str(write), "-nolisten", "tcp", "-noreset"]
    with running([*command, *screen], [write]):
        os.close(write)
        with os.fdopen(read) as number:
            os.environ.update(
                DISPLAY=f":{int(number.readline())}", QT_QPA_PLATFORM="xcb"
            )
        yield folder / "Xvfb_screen0"


@dataclass
class Usage:
    """Processor time in seconds, or in percent of a core."""

    own: float = 0  # with the helpers
    hosts: float = 0


def usage_of(pid: int) -> Usage:
    """Threads and children that have ended are not counted; at rest there are none."""
    usage = Usage()
    for task in Path(f"/proc/{pid}/task").iterdir():
        try:
            usage.own += int((task / "schedstat").read_text().split()[0]) / 1e9
            for child in (task / "children").read_text().split():
                of_child = usage_of(int(child))
                if Path(f"/proc/{child}/comm").read_text().startswith("quorate"):
                    usage.own += of_child.own
                else:
                    usage.hosts += of_child.own + of_child.hosts
        except (FileNotFoundError, ProcessLookupError):
            continue
    return usage


def shares_of_a_core(pids: Sequence[int], seconds: float) -> list[Usage]:
    before = [usage_of(pid) for pid in pids]
    time.sleep(seconds)
    after = [usage_of(pid) for pid in pids]
    scale = 100 / seconds
    return [
        Usage((end.own - start.own) * scale, (end.hosts - start.hosts) * scale)
        for start, end in zip(before, after, strict=True)
    ]


def peak_mib(pid: int) -> float:
    status = Path(f"/proc/{pid}/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) / 1024
