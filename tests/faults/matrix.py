# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts one cluster through its states, and compares what Quorate says with what the client finds. matrix.sh starts it.

Usage: matrix.py LAB SYSTEM HOSTS QUORATECTL
The exit status is 1 if a state was wrong, and 3 if the remaining states need a new cluster.
"""
import json
import os
import re
import signal
import sqlite3
import subprocess
import sys
import threading
import time
from contextlib import closing
from pathlib import Path

from cluster import FAILSAFE, Client, Hosts, states_of

LAB, SYSTEM, COUNT, QUORATECTL = sys.argv[1:]
HOME = Path(LAB).parent / "console"
RESULTS = Path(LAB).parent / "results.json"
RECORDED = Path(__file__).parent / "recorded" / f"{SYSTEM}.jsonl"
OUTAGE_ALERTS = ("not-serving", "majority-lost")
ALERT_SECONDS, RESOLVE_SECONDS, RECOVERY_SECONDS = 45, 60, 150
STEADY_SECONDS = 4
# By then the system has reacted. Patroni's leader lock lasts 20 s here.
SETTLE_SECONDS = {"etcd": 8, "galera": 12, "keepalived": 10, "patroni": 26}[SYSTEM]


def wait_for(condition, seconds):
    limit = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > limit:
            return False
        time.sleep(0.5)
    return True


def ctl(*words):
    return subprocess.run([QUORATECTL, "--home", HOME, *words], capture_output=True, text=True, check=False, timeout=RECOVERY_SECONDS)


def status():
    result = ctl("--json", "status")
    return result.returncode, json.loads(result.stdout)


class Monitor:
    def __init__(self):
        self.process = subprocess.Popen([QUORATECTL, "--home", HOME, "--json", "monitor", "--metrics", HOME / "quorate.prom"],
                                        stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        self.outages = []  # the time and kind of each alert
        self.resolved = 0
        self.degraded_at = 0
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        for alert in map(json.loads, self.process.stdout):
            if alert["kind"] in OUTAGE_ALERTS:
                self.outages.append((time.monotonic(), alert["kind"]))
            if alert["kind"] == "degraded":
                self.degraded_at = time.monotonic()
            self.resolved += alert.get("resolves") in OUTAGE_ALERTS

    def is_calm(self):
        metrics = HOME / "quorate.prom"
        ready = re.findall(r'state="ready"} 1', metrics.read_text()) if metrics.exists() else []
        return self.resolved == len(self.outages) and len(ready) == int(COUNT)

    def memory(self):
        return int(re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[1])

    @staticmethod
    def last_new_leader():
        with closing(sqlite3.connect(HOME / "quorate.db")) as store:
            return store.execute("select node from incidents where state = 'new-leader' order by number desc").fetchone()


class State:
    def __init__(self, fault, target, hosts, client, monitor):
        self.fault, self.name = fault, f"{fault}/{target}"
        self.hosts, self.client, self.monitor = hosts, client, monitor
        self.leader = client.leader()
        other = self.leader % len(hosts.all) + 1
        self.victims = {"leader": [self.leader], "other": [other], "two": [self.leader, other], "all": hosts.all}[target]
        self.hidden = self.victims if fault in ("off", "cut-from-quorate") else []
        self.wrong, self.followed = [], []
        self.alert_seconds = self.answers = None
        self.began = time.monotonic()

    def expect(self, condition, complaint):
        if not condition:
            self.wrong.append(complaint)

    def allowed_codes(self):
        """Of `status`. Unknown (3) is true only if the hosts that Quorate cannot reach could change the answer."""
        may_decide = 2 * len(self.hidden) > len(self.hosts.all) or (self.client.has_one_owner and set(self.writers) <= set(self.hidden))
        unknown = [3] if self.hidden and may_decide else []
        if not self.client.serves(self.writers):
            return [2, *unknown]
        # Patroni restarts its database, and a service may not need its disk for a while.
        may_be_healthy = self.fault in ("database-stopped", "database-killed", "disk-full") and self.client.is_whole()
        return [0, 1] if may_be_healthy else [1, *unknown]

    def observe(self):
        """Asks Quorate at a time in which the client sees no change."""
        for _ in range(5):
            wait_for(lambda: time.monotonic() - self.client.history[-1][0] > STEADY_SECONDS, RECOVERY_SECONDS)
            before = self.client.history[-1]
            recorder = os.environ.get("QUORATE_REWRITE") and subprocess.Popen(
                [Path(QUORATECTL).parent.parent / "tests" / "fault_recorder", HOME], stdout=subprocess.PIPE)
            self.code, self.report = status()
            self.answers = recorder and json.loads(recorder.communicate(timeout=RECOVERY_SECONDS)[0])
            if self.client.history[-1] == before:
                self.writers = before[1]
                return
        raise AssertionError("the cluster did not settle")

    def judge_alert(self):
        since = self.client.outage_since()
        if since is None or len(self.hidden) == len(self.hosts.all):
            return
        since = max(since, self.began)
        wait_for(lambda: self.alerts() or not self.client.outage_since(), since + ALERT_SECONDS - time.monotonic())
        if self.alerts():
            self.alert_seconds = max(round(self.alerts()[0] - since), 0)
        if self.client.outage_since():
            self.expect(self.alerts() and self.alert_seconds <= ALERT_SECONDS, f"no alert within {ALERT_SECONDS} s")

    def judge_failsafe(self):
        self.expect(self.writers == [self.leader], "the primary did not keep its role")
        self.expect(wait_for(lambda: self.monitor.degraded_at > self.began, ALERT_SECONDS), "no alert says that the cluster is degraded")
        self.expect(re.search(r"^quorate_serving\S* 1$", (HOME / "quorate.prom").read_text(), re.MULTILINE), "the metric says that users are not served")

    def alerts(self):
        return [at for at, _ in self.monitor.outages if at > self.began]

    def follow(self, advice):
        """Does what the advice says, on the hosts that it names, and nothing else."""
        named = [int(node.removeprefix("host-")) for node in advice["nodes"]]
        command = re.search(r'run "(systemctl [^"]+)"', advice["text"])
        if advice["command"]:
            words = advice["command"].split()[1:] + (["--param", "stabilisation=1 s"] if advice["procedure"].endswith("-start") else [])
            result = ctl(*words, "--yes")
            if result.returncode != 0 and "nothing-to-start" not in result.stderr:
                raise AssertionError(f"{advice['command']} failed: {(result.stdout + result.stderr)[-1500:]}")
        elif command:
            self.hosts.run(named, command[1])
        elif advice["cause"] == "unreachable":
            self.hosts.reconnect(named)
        elif advice["cause"] == "disk-full":
            self.hosts.run(named, "rm -f /var/filler")
        elif re.search("network between|VRRP packets", advice["title"]):
            self.hosts.stop_dropping(self.hosts.all, "peers")

    def recover(self):
        code, report, limit = self.code, self.report, time.monotonic() + RECOVERY_SECONDS
        while code != 0 or report.get("recovery") or not self.client.is_whole():
            if time.monotonic() > limit:
                raise AssertionError(f"the advice did not end the fault: {report['quorum']['reasons']} {report.get('recovery')}")
            if report.get("recovery"):
                self.followed.append(report["recovery"][0])
                self.follow(report["recovery"][0])
            time.sleep(3)
            code, report = status()

    def judge_writes(self, advised_at):
        """A failover loses what the former primary had not replicated. Only a primary that was still writing is Quorate's matter."""
        warned = {node for advice in self.followed if re.search(r"\b(are|be|is) lost", advice["text"]) for node in advice["nodes"]}

        def is_excused(write):
            was_deposed = write.at < advised_at and self.writers and write.host not in self.writers
            return f"host-{write.host}" in warned or (SYSTEM == "patroni" and was_deposed)

        lost = [write for write in self.client.lost() if not is_excused(write)]
        self.expect(not lost, f"{len(lost)} acknowledged writes were lost without a warning")

    def run(self):
        self.client.begin()
        if not wait_for(lambda: len(self.client.writes) > 1, RECOVERY_SECONDS):
            raise AssertionError("the client cannot write")
        self.began = time.monotonic()
        self.hosts.inflict(self.fault, self.victims)
        if self.fault == "disk-full":
            self.client.grow(min(set(self.hosts.all) - set(self.victims), default=1))
        time.sleep(SETTLE_SECONDS if self.leader in self.victims else min(SETTLE_SECONDS, 12))
        self.observe()
        self.codes = self.allowed_codes()
        self.expect(self.code in self.codes, f"status exits with {self.code}: {self.report['quorum']['sentence']}")
        self.expect(self.code == 0 or self.report.get("recovery"), "there is no advice")
        if self.answers:
            self.expect(list(self.answers.values()).count({}) == len(self.hidden), "the recording lacks a host")
        if self.fault == FAILSAFE:
            self.judge_failsafe()
        self.judge_alert()
        advised_at = time.monotonic()
        self.recover()
        if self.fault == "disk-full":
            self.expect(any(advice["cause"] == "disk-full" for advice in self.followed), "the advice did not name the full disk")
            self.hosts.run(self.victims, "rm -f /var/filler")
        self.judge_writes(advised_at)
        if not wait_for(self.monitor.is_calm, RESOLVE_SECONDS):
            raise AssertionError(f"the monitor did not see the recovery within {RESOLVE_SECONDS} s")
        had_outage = self.client.was_interrupted(self.began, self.leader)
        # With two nodes out, majority-lost reports a broken rule, even if the last node serves.
        true_kinds = ["majority-lost"] if len(self.victims) > 1 and self.fault not in ("cut-from-quorate", FAILSAFE) else []
        doubtful = [kind for at, kind in self.monitor.outages if at > self.began and kind not in true_kinds]
        self.expect(had_outage or not doubtful or self.client.leader() != self.leader, f"{doubtful} was alerted, but there was no outage")
        if self.client.leader() != self.leader:
            self.expect(wait_for(lambda: self.monitor.last_new_leader() == (f"host-{self.client.leader()}",), ALERT_SECONDS),
                        "no event names the new leader")

    def record(self):
        entries = {entry["state"]: entry for entry in map(json.loads, RECORDED.read_text().splitlines())} if RECORDED.exists() else {}
        advice = (self.report.get("recovery") or [{}])[0]
        entries[self.name] = {"state": self.name, "served": self.client.serves(self.writers), "exitCodes": self.codes,
                              "cause": advice.get("cause", ""), "procedure": advice.get("procedure", ""), "hosts": self.answers}
        RECORDED.write_text("".join(json.dumps(entries[name], separators=(",", ":")) + "\n" for name in sorted(entries)))

    def summary(self):
        steps = ", ".join(dict.fromkeys(advice["procedure"] or advice["cause"] for advice in self.followed))
        alert = "" if self.alert_seconds is None else f", alert after {self.alert_seconds} s"
        return (f"{'WRONG' if self.wrong else 'ok':5} {SYSTEM} {self.name} on {self.victims}: writers {getattr(self, 'writers', '?')}, "
                f"exit {getattr(self, 'code', '?')}{alert}; advice: {steps or 'none'}; {time.monotonic() - self.began:.0f} s, "
                f"monitor {self.monitor.memory()} kB" + "".join(f"\n      {complaint}" for complaint in self.wrong))


def try_states(monitor):
    results = json.loads(RESULTS.read_text()) if RESULTS.exists() else {}
    due = [state for state in states_of(SYSTEM)
           if "/".join(state) not in results and re.search(os.environ.get("QUORATE_FAULTS", ""), "/".join(state))]
    hosts, client = Hosts(LAB, SYSTEM, int(COUNT)), Client(LAB, SYSTEM, int(COUNT))
    for fault, target in due:
        if not wait_for(lambda: client.is_whole() and monitor.is_calm(), RECOVERY_SECONDS):
            sys.exit("The cluster is not healthy.")
        state, is_usable = State(fault, target, hosts, client, monitor), True
        try:
            state.run()
        except (AssertionError, subprocess.TimeoutExpired) as error:
            state.wrong.append(str(error))
            is_usable = False
        print(state.summary())
        if state.answers and not state.wrong:
            state.record()
        results[state.name] = bool(state.wrong)
        RESULTS.write_text(json.dumps(results))
        if not is_usable and (fault, target) != due[-1]:
            return 3
    print(f"{SYSTEM}: {len(results)} states, {sum(results.values())} wrong")
    return int(not results or any(results.values()))


def main():
    monitor = Monitor()
    try:
        return try_states(monitor)
    finally:
        monitor.process.kill()


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    os._exit(main())  # a client's thread may still wait for a frozen server
