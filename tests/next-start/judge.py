# SPDX-License-Identifier: GPL-3.0-or-later
"""Damages each file that a node's services open as they start, asks the preflight checks, and lets a restart judge them."""
import argparse
import collections
import fnmatch
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from faults import VITAL_KINDS, applied, faults_of
from host import Host

HERE = Path(__file__).parent
CLUSTER_CHECKS = set(re.findall(r"(?m)^([a-z-]+):$", (HERE / "../../resources/standard/checks.yaml").read_text()))
RECOVERY_SECONDS = 240
CLAIM_LENGTH = 60  # Two messages make the same claim if they begin alike, apart from paths and numbers.
# The scripts get the units as their arguments. A start that hangs may ignore the request to stop.
RESTART = """
for unit; do [ "$(systemctl is-active "$unit")" != activating ] || systemctl kill -s KILL "$unit" || true; done
systemctl stop "$@" || true
systemctl reset-failed "$@" || true
systemctl start --no-block "$@"
"""
HAS_FAILED = """[ -z "$(systemctl list-jobs --no-legend "$@")" ] &&
  systemctl show -p SubState,NRestarts "$@" | grep -qE '=(failed|dead|auto-restart|[1-9])'"""
AWAIT = """
until systemctl is-active "$@" | awk '$0 != "active" {{ exit 1 }}' && sh -ec "$back"; do
  if [ "$(date +%s)" -gt {deadline} ] || {{ {failed}; }}; then exit 1; fi
  sleep 0.4
done
"""


class Node:
    def __init__(self, options):
        self.options, self.host = options, Host(options.lab, options.host)
        self.units = [f"{name}.service" for name in options.units.split()]

    def restart(self, seconds, failed):
        self.host.run(self.options.restart, *self.units, check=False)
        script = "back=$1; shift" + AWAIT.format(deadline=int(time.time() + seconds), failed=failed)
        return self.host.run(script, self.options.back, *self.units, check=False).returncode == 0

    def reload_units(self, fault):
        """A reboot or a package would do that before the next start."""
        if "/systemd/" in fault.path:
            self.host.run("systemctl daemon-reload")

    def comes_back(self):
        return self.restart(self.options.seconds, f"{HAS_FAILED} || ({self.options.failed})")

    def recover(self):
        self.host.run(self.options.repair)
        if not self.restart(RECOVERY_SECONDS, "false"):
            sys.exit("The node does not start without a fault:\n" + self.host.output("journalctl -n 40"))

    def opened_files(self):
        with self.host.recording(self.options.cgroups or "|".join(self.units)) as opened:
            self.recover()
        if not opened:
            sys.exit("The start has opened no file.")
        of_systemd = self.host.output('systemctl show --value -p FragmentPath,DropInPaths,EnvironmentFiles "$@"', *self.units)
        return {path: {0} for path in re.findall(r"/\S+", of_systemd) + self.options.file} | opened

    def preflight(self, quoratectl):
        """Each call starts from what the console knew of the healthy cluster."""
        with tempfile.TemporaryDirectory() as folder:
            home = shutil.copytree(self.options.home, f"{folder}/home")
            done = subprocess.run([quoratectl, "--home", home, "--json", "preflight", *self.options.preflight.split()],
                                  stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 3):
            sys.exit(f"quoratectl ended with {done.returncode}: {done.stdout}{done.stderr}")
        report = json.loads(done.stdout)
        if "checks" not in report:
            return {"refused": json.dumps(report)}
        return {check["id"]: check["text"] for check in report["checks"] if check["blocks"] and check["id"] not in self.options.ignore}

    def blocks(self, quoratectl):
        """Returns {check: text}. A cluster that is still settling must not hide a miss, so its checks have to block twice."""
        for _attempt in range(2):
            found = self.preflight(quoratectl)
            of_host = {name: text for name, text in found.items() if name not in CLUSTER_CHECKS | {"refused", "host"}}
            if of_host or not found:
                return of_host
        return found

    def expect_no_block(self):
        if found := self.blocks(self.options.quoratectl):
            sys.exit(f"The checks block a healthy node: {found}")


def is_excused(name, fault, verdict):
    if verdict == "missed" and fault.kind in VITAL_KINDS:
        return False
    rows = [line.split() for line in (HERE / "excused.txt").read_text().splitlines() if line[:1] not in ("", "#", " ")]
    return any(all(any(fnmatch.fnmatch(value, pattern) for pattern in patterns.split("|"))
                   for value, patterns in zip((verdict, name, fault.path, fault.mode), row, strict=True)) for row in rows)


def judge(node, fault, confirmed):
    """Returns the verdict, the blocking checks, and what the baseline did. `confirmed` has the blocks that a restart has proved."""
    baseline, before = os.environ.get("QUORATE_BASELINE"), "-"
    with applied(node.host, fault):
        blocks = node.blocks(node.options.quoratectl)
        if baseline:
            before = "blocked" if blocks and node.blocks(baseline) else "passed"
        claims = {(check, re.sub(r"\S*/\S*|\d+", "", text)[:CLAIM_LENGTH]) for check, text in blocks.items()}
        if blocks and claims <= confirmed and before != "passed" and not os.environ.get("QUORATE_RESTART_ALWAYS"):
            verdict = "blocked"
        else:
            node.reload_units(fault)
            verdict = {(True, True): "needless", (True, False): "caught",
                       (False, True): "harmless", (False, False): "missed"}[bool(blocks), node.comes_back()]
    node.reload_units(fault)
    if verdict == "caught":
        confirmed |= claims
    # After a needless block, the service may run with other settings. A fault that the cluster noticed has changed it too.
    if verdict in ("caught", "missed", "needless") or CLUSTER_CHECKS & set(blocks):
        node.recover()
    return verdict, blocks, before


def record(name, fault, verdict, blocks, before):
    file = HERE / f"results/{name}.tsv"
    lines = file.read_text().splitlines()[1:] if file.exists() else []
    rows = {tuple(line.split("\t")[:2]): line.split("\t") for line in lines}
    if before == "-" and fault[:2] in rows:
        before = rows[fault[:2]][-1]
    rows[fault[:2]] = [*fault[:3], verdict, ",".join(sorted(blocks)) or "-", before]
    table = [["file", "fault", "kind", "verdict", "checks", "baseline"], *sorted(rows.values())]
    file.write_text("".join("\t".join(row) + "\n" for row in table))


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("lab", "quoratectl", "home", "name", "host"):
        parser.add_argument(name)
    parser.add_argument("--units", required=True, help="the services, separated by spaces")
    parser.add_argument("--preflight", required=True, help="the arguments of quoratectl preflight")
    parser.add_argument("--back", required=True, help="a script that succeeds once the node does its work again")
    parser.add_argument("--failed", default="false", help="a script that succeeds if the start has failed although the units run")
    parser.add_argument("--seconds", type=int, default=40, help="after which a start counts as failed")
    parser.add_argument("--restart", default=RESTART, help="a script that stops everything and begins the start")
    parser.add_argument("--repair", default=":", help="a script that undoes what a start with a fault may have left")
    parser.add_argument("--cgroups", help="a regular expression for the control groups to record; by default, those of the units")
    parser.add_argument("--data", default="^$", help="a regular expression for the service's data, which is left out")
    parser.add_argument("--packages", default=".*", help="a regular expression for the product's packages; others are sampled")
    parser.add_argument("--file", action="append", default=[], help="a further file, such as a link to another file system")
    parser.add_argument("--ignore", action="append", default=[], help="a check that always blocks in this lab")
    return parser.parse_args()


def main():
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # This puts the damaged file back.
    options = parse_options()
    node = Node(options)
    faults = faults_of(node.host, node.opened_files(), options.data, options.packages)
    chosen = [fault for fault in faults if re.search(os.environ.get("QUORATE_FAULTS", ""), f"{options.name} {fault} {fault.kind}")]
    print(f"{options.name}: {len(chosen)} of {len(faults)} faults in", *sorted({fault.path for fault in faults}))
    node.expect_no_block()
    counts, confirmed = collections.Counter(), set()
    for fault in chosen:
        began = time.monotonic()
        verdict, blocks, before = judge(node, fault, confirmed)
        is_wrong = verdict in ("missed", "needless") and not is_excused(options.name, fault, verdict)
        counts.update({verdict: 1, "wrong": int(is_wrong)})
        print(f"{'WRONG ' if is_wrong else ''}{options.name} {fault}: {verdict} ({time.monotonic() - began:.0f} s, baseline {before})")
        for check, text in blocks.items():
            print(f"    {check}: {' '.join(text.split())[:200]}")
        if os.environ.get("QUORATE_REWRITE"):
            record(options.name, fault, verdict, blocks, before)
    node.expect_no_block()
    print(f"{options.name}: {len(chosen)} faults:", ", ".join(f"{count} {verdict}" for verdict, count in sorted(counts.items())))
    return 1 if counts["wrong"] else 0


if __name__ == "__main__":
    sys.exit(main())
