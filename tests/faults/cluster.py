# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of the matrix, and the client that judges them. Nothing here asks Quorate."""
import hashlib
import runpy
import secrets
import subprocess
import threading
import time
from collections import namedtuple
from pathlib import Path
from types import SimpleNamespace

LAB = Path(__file__).resolve().parent.parent / "lab"
load = SimpleNamespace(**runpy.run_path(str(LAB / "hosts-load.py")))

# For each part of a system: the name of its processes, and its unit. Patroni starts PostgreSQL, which has none.
PARTS = {"etcd": {"service": ("etcd", "etcd")},
         "galera": {"service": ("mariadbd", "mariadb")},
         "keepalived": {"manager": ("keepalived", "keepalived"), "proxy": ("haproxy", "haproxy")},
         "patroni": {"manager": ("patroni", "patroni"), "database": ("postgres", None)}}
HOST_FAULTS = ["off", "cut-from-peers", "cut-from-quorate", "disk-full"]
FAILSAFE = "store-stopped-in-failsafe"
WRITER_SECONDS = 3  # a host accepts writes if it has acknowledged one in this time

Write = namedtuple("Write", "number host at")


def states_of(system):
    faults = [f"{part}-{how}" for part in PARTS[system] for how in ("stopped", "killed", "frozen")] + HOST_FAULTS
    targets = ["other", "two"] if system == "galera" else ["leader", "other", "two"]
    # These come last, because the failsafe mode stays on.
    last = [(FAILSAFE, "two"), (FAILSAFE, "all")] if system == "patroni" else []
    return [(fault, target) for fault in faults for target in targets] + last


class Hosts:
    def __init__(self, folder, system, count):
        self.folder, self.system, self.all = folder, system, list(range(1, count + 1))
        self.off = set()
        for _, unit in PARTS[system].values():
            if unit:  # a killed service stays down, as it does once systemd has given up
                self.run(self.all, f"d=/etc/systemd/system/{unit}.service.d; mkdir -p $d; "
                         "printf '[Service]\\nRestart=no\\n' >$d/lab.conf; systemctl daemon-reload")

    def lab(self, verb, host, *words):
        return subprocess.Popen([LAB / "hosts.sh", verb, self.folder, str(host), *words], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)

    def each(self, verb, hosts, *words):
        calls = [self.lab(verb, host, *words) for host in hosts]
        if {call.wait() for call in calls} - {0}:
            raise AssertionError(f"the lab failed to {verb} {words} on {hosts}")

    def run(self, hosts, script):
        self.each("run", [host for host in hosts if host not in self.off], "sh", "-ec", script)

    def drop(self, hosts, table, match):
        self.run(hosts, f'nft "add table ip {table}; add chain ip {table} c {{ type filter hook input priority 0; }}; '
                 f'add rule ip {table} c {match} drop"')

    def stop_dropping(self, hosts, table):
        self.run(hosts, f'nft "add table ip {table}; delete table ip {table}"')

    def inflict(self, fault, victims):
        if fault == "off":
            self.each("off", victims)
            self.off |= set(victims)
        elif fault == "cut-from-peers":
            for host in self.all:
                peers = [load.address(peer) for peer in self.all if peer != host and {host, peer} & set(victims)]
                self.drop([host], "peers", f"ip saddr {{ {', '.join(peers)} }}")
        elif fault == "cut-from-quorate":
            self.drop(victims, "console", "tcp dport 22")
        elif fault == "disk-full":
            self.run(victims, "! cat /dev/zero >/var/filler 2>/dev/null")
        elif fault == FAILSAFE:
            self.run([1], "patronictl -c /etc/patroni/config.yml edit-config --force -q -s failsafe_mode=true")
            self.run(self.all, "timeout 60 sh -c 'until curl -s 127.0.0.1:8008/failsafe | grep -q host-; do sleep 1; done'")
            self.run(victims, "systemctl stop etcd")
        else:
            part, how = fault.split("-")
            name, unit = PARTS[self.system][part]
            freeze = f"pkill -STOP -x {name}"
            self.run(victims, {"stopped": f"systemctl stop {unit}" if unit else f"pkill -INT -o -x {name}",
                               "killed": f"{freeze}; pkill -KILL -x {name}", "frozen": freeze}[how])

    def reconnect(self, hosts):
        self.each("on", self.off & set(hosts))
        self.off -= set(hosts)
        self.stop_dropping(hosts, "console")


class Client:
    """Writes to every host all the time, as clients do that have not heard of a failover."""

    def __init__(self, folder, name, count):
        namespace = "qh-" + hashlib.sha256(folder.encode()).hexdigest()[:8]
        self.name = name
        self.system = getattr(load, name.capitalize())(namespace, count)
        self.has_one_owner = name in ("patroni", "keepalived")
        self.begin()
        self.history = [(time.monotonic(), [])]
        self.written_at, self.refused_at = {}, {}
        for host in self.system.hosts:
            threading.Thread(target=self.write, args=(host,), daemon=True).start()
        threading.Thread(target=self.watch, daemon=True).start()

    def begin(self):
        """Starts a new series. Its name is in every write, and is long so that a full disk matters soon."""
        self.system.run = secrets.token_hex(10 if self.name == "galera" else 2000)
        self.writes = []

    def write(self, host):
        number = host
        while True:
            number += len(self.system.hosts)
            writes = self.writes
            if load.attempt(lambda each: self.system.write(host, each) or True, number):
                self.written_at[host] = time.monotonic()
                writes.append(Write(number, host, time.monotonic()))
            else:
                self.refused_at[host] = time.monotonic()
            time.sleep(0.5)

    def grow(self, host):
        """InnoDB has room for many small writes."""
        if self.name == "galera":
            load.attempt(self.system.query, host, "insert into writes select %s, seq from seq_1_to_20000", secrets.token_hex(10))

    def watch(self):
        while True:
            now = time.monotonic()
            writers = [host for host in self.system.hosts if now - self.written_at.get(host, 0) < WRITER_SECONDS]
            if self.name == "keepalived":
                owners = [host for host in self.system.hosts if self.system.owns(host)]
                writers = owners if writers or len(owners) > 1 else []
            if writers != self.writers:
                self.history.append((now, writers))
            time.sleep(0.2)

    @property
    def writers(self):
        return self.history[-1][1]

    def serves(self, writers):
        return len(writers) == 1 if self.has_one_owner else bool(writers)

    def outage_since(self):
        since = None
        for at, writers in self.history:
            since = None if self.serves(writers) else since or at - (0 if writers else WRITER_SECONDS)
        return since

    def was_interrupted(self, since, leader):
        if self.has_one_owner and self.refused_at.get(leader, 0) > since:
            return True
        return any(at > since and not self.serves(writers) for at, writers in self.history)

    def is_whole(self):
        if len(self.writers) != (1 if self.has_one_owner else len(self.system.hosts)):
            return False
        self.system.sample()  # replaces the connections that a restart has closed
        up, _, violations = self.system.sample()
        return up == self.system.hosts and not violations

    def leader(self):
        return self.writers[0] if self.has_one_owner else (self.system.sample()[1] or [1])[0]

    def lost(self):
        if self.system.stored is None:
            return []
        writes = list(self.writes)
        stored = load.attempt(self.system.stored) or self.system.stored()  # the first may meet a dead connection
        return [write for write in writes if write.number not in stored]
