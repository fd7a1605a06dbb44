# SPDX-License-Identifier: GPL-3.0-or-later
"""A writer and a watcher for a system in the host lab. hosts.sh starts it on the lab's network.

The writer records every write that the cluster acknowledges and reads all of them back at the end. The watcher samples
the availability rule. It shares no code with Quorate and uses other evidence than the system definitions do.

Usage: hosts-load.py DIR NAMESPACE SYSTEM HOSTS run|leader
"run" continues until SIGTERM, then prints a summary and writes it to DIR/load.json.
"""
import base64
import ctypes
import errno
import http.client
import json
import os
import signal
import socket
import ssl
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

VIRTUAL_ADDRESS = "10.78.0.100"
API_BALANCER = "10.78.0.1"
TIMEOUT = 4  # seconds; long enough that a busy machine does not look like an outage
PART_OF_AN_OUTAGE = ("there was no primary", "no replica was streaming")
# etcd may drop a write as it recovers, so the longest pause can exceed the outage by this many seconds.
ETCD_WRITE_TIMEOUT = float(os.environ.get("QUORATE_ETCD_WRITE_TIMEOUT", "1"))


def address(host):
    return f"10.78.0.{10 + host}"


def fetch(where, port, path, body=None, timeout=TIMEOUT, tls=None, headers=None):
    connection = (http.client.HTTPSConnection(where, port, timeout=timeout, context=tls) if tls
                  else http.client.HTTPConnection(where, port, timeout=timeout))
    try:
        connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body), headers or {})
        response = connection.getresponse()
        if response.status not in (200, 201):
            raise OSError(f"HTTP status {response.status}")
        return response.read()
    finally:
        connection.close()


def attempt(function, *arguments):
    """Returns None if the call fails, as any call to a cluster under test may."""
    try:
        return function(*arguments)
    except Exception:  # noqa: BLE001 - a host that is down fails in a different way for each client library
        return None


def encode(text):
    return base64.b64encode(text.encode()).decode()


class System:
    """sample() returns the hosts that serve, the hosts that lead, and {violation: seconds for which it is tolerated}."""

    def __init__(self, namespace, count):
        self.namespace = namespace
        self.hosts = list(range(1, count + 1))
        self.pool = ThreadPoolExecutor(count)
        self.run = str(time.time_ns())

    def ask_all(self, function):
        answers = self.pool.map(lambda host: attempt(function, host), self.hosts)
        return {host: answer for host, answer in zip(self.hosts, answers) if answer is not None}


class Etcd(System):
    """DIR/etcd-client may hold ca.crt, client.crt and client.key for TLS, and a file "user" with NAME:PASSWORD."""

    def __init__(self, namespace: str, count: int) -> None:
        super().__init__(namespace, count)
        files = Path(sys.argv[1], "etcd-client")
        self.tls = ssl.create_default_context(cafile=files / "ca.crt") if (files / "ca.crt").exists() else None
        if self.tls and (files / "client.crt").exists():
            self.tls.load_cert_chain(files / "client.crt", files / "client.key")
        self.user = (files / "user").read_text().strip().split(":", 1) if (files / "user").exists() else None
        self.tokens: dict[int, str] = {}

    def call(self, host: int, path: str, body: dict, timeout: float = TIMEOUT) -> dict:
        headers = {}
        if self.user and path.startswith("kv/"):
            headers["Authorization"] = self.tokens.pop(host, None) or self.call(
                host, "auth/authenticate", {"name": self.user[0], "password": self.user[1]})["token"]
        answer = json.loads(fetch(address(host), 2379, f"/v3/{path}", body, timeout, self.tls, headers))
        if headers:
            self.tokens[host] = headers["Authorization"]
        return answer

    def write(self, host, number):
        self.call(host, "kv/put", {"key": encode(f"{self.run}/{number}"), "value": encode("x")}, ETCD_WRITE_TIMEOUT)

    def stored(self):
        """Returns the writes that every running member has."""
        query = {"key": encode(f"{self.run}/"), "range_end": encode(f"{self.run}0"), "keys_only": True}
        answers = self.ask_all(lambda host: self.call(host, "kv/range", query))
        return set.intersection(*({int(base64.b64decode(pair["key"]).split(b"/")[1]) for pair in answer.get("kvs", [])}
                                  for answer in answers.values()))

    def sample(self):
        up = self.ask_all(lambda host: self.call(host, "maintenance/status", {}))
        leaders = [host for host, status in up.items() if status.get("leader") == status["header"]["member_id"]]
        return list(up), leaders, {} if 2 * len(up) > len(self.hosts) else {"etcd had no majority": 0}


class Keepalived(System):
    """HAProxy stores nothing, so the writer's requests only measure the longest interruption."""

    stored = None

    def __init__(self, namespace, count):
        super().__init__(namespace, count)
        self.routes = self.ask_all(self.open_routes)

    def open_routes(self, host):
        """Opens the kernel's table of the host's addresses. This moves the pool's thread into the host's network."""
        with open(f"/run/netns/{self.namespace}-{host}") as network:
            if ctypes.CDLL(None).setns(network.fileno(), 0) != 0:
                raise OSError("setns failed")
        return open("/proc/thread-self/net/fib_trie", "rb", buffering=0)

    def write(self, host, number):
        fetch(VIRTUAL_ADDRESS, 80, "/", timeout=0.5)

    def owns(self, host):
        self.routes[host].seek(0)
        return f"-- {VIRTUAL_ADDRESS}\n".encode() in self.routes[host].readall()

    def sample(self):
        owners = [host for host in self.hosts if self.owns(host)]
        up = [host for host in self.hosts if attempt(fetch, address(host), 80, "/")]
        # An orderly handover takes less than a second. Without one, VRRP needs more than three.
        violations = {0: {"nobody owned the address": 3}, 1: {}}.get(len(owners), {"two hosts owned the address": 1})
        return up, owners, violations


class Patroni(System):
    def __init__(self, namespace, count):
        super().__init__(namespace, count)
        import psycopg2
        self.driver = psycopg2
        self.etcd = Etcd(namespace, count)
        self.connections = {}
        self.has_table = False

    def query(self, user, host, statement, values=()):
        connection = self.connections.pop((user, host), None) or self.driver.connect(
            host=address(host), user="postgres", password="lab", sslmode="disable", connect_timeout=TIMEOUT,
            tcp_user_timeout=1000 * TIMEOUT)
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute(statement, values)
        self.connections[user, host] = connection
        return cursor.fetchall() if cursor.description else None

    def write(self, host, number):
        if self.query("writer", host, "select pg_is_in_recovery()")[0][0]:
            raise OSError("not the primary")
        if not self.has_table:
            self.query("writer", host, "create table if not exists writes (run text, number int)")
            self.has_table = True
        self.query("writer", host, "insert into writes values (%s, %s)", (self.run, number))

    def stored(self):
        (primary,) = self.sample()[1]
        return {row[0] for row in self.query("reader", primary, "select number from writes where run = %s", (self.run,))}

    def sample(self):
        statement = "select pg_is_in_recovery(), exists (select from pg_stat_wal_receiver where status = 'streaming')"
        up = self.ask_all(lambda host: self.query("watcher", host, statement)[0])
        primaries = [host for host, (is_replica, _) in up.items() if not is_replica]
        violations = self.etcd.sample()[2]
        # A switchover briefly has no primary, and the replicas then have to reconnect.
        if len(primaries) > 1:
            violations["there were two primaries"] = 0.5
        if not primaries:
            violations["there was no primary"] = 20
        if not any(streams for _, streams in up.values()):
            violations["no replica was streaming"] = 30
        return list(up), primaries, violations


class Galera(System):
    def __init__(self, namespace: str, count: int) -> None:
        super().__init__(namespace, count)
        import pymysql
        self.driver = pymysql

    def query(self, host: int, statement: str, *values: object) -> tuple:
        """With wsrep_sync_wait, even a read succeeds only on a node that has the quorum and has caught up."""
        with self.driver.connect(host=address(host), user="writer", password="lab", database="lab", autocommit=True,
                                 init_command="set wsrep_sync_wait = 1", connect_timeout=TIMEOUT, read_timeout=TIMEOUT) as connection:
            cursor = connection.cursor()
            cursor.execute(statement, values)
            return cursor.fetchall()

    def write(self, host: int, number: int) -> None:
        self.query(host, "insert into writes values (%s, %s)", self.run, number)

    def stored(self) -> set[int]:
        return set.intersection(*({row[0] for row in self.query(host, "select number from writes where run = %s", self.run)}
                                  for host in self.hosts))

    def sample(self) -> tuple[list[int], list[int], dict[str, float]]:
        up = self.ask_all(lambda host: self.query(host, "select 1 from writes limit 1"))
        return list(up), [], {} if up else {"no node had the quorum": 0}


class Kubeadm(System):
    """The hosts are the control planes. DIR/api-client holds ca.crt and client.pem."""

    def __init__(self, namespace: str, count: int) -> None:
        super().__init__(namespace, count)
        self.etcd = Etcd(namespace, count)
        files = Path(sys.argv[1], "api-client")
        self.tls = ssl.create_default_context(cafile=files / "ca.crt")
        self.tls.load_cert_chain(files / "client.pem")

    def call(self, path: str, body: dict | None = None, timeout: float = 1) -> dict:
        return json.loads(fetch(API_BALANCER, 6443, path, body, timeout, self.tls, {"Content-Type": "application/json"}))

    def write(self, host: int, number: int) -> None:
        time.sleep(0.2)  # every API server caches each object
        self.call("/api/v1/namespaces/default/configmaps", {"metadata": {"name": f"{self.run}-{number}", "labels": {"run": self.run}}})

    def stored(self) -> set[int]:
        found = self.call(f"/api/v1/namespaces/default/configmaps?labelSelector=run={self.run}", timeout=30)
        return {int(item["metadata"]["name"].split("-")[1]) for item in found["items"]}

    @staticmethod
    def is_on(where: str) -> bool:
        """A running host refuses the connection. The API would report the pods of a lost one as ready for most of a minute."""
        with socket.socket() as connection:
            connection.settimeout(TIMEOUT)
            return connection.connect_ex((where, 1)) == errno.ECONNREFUSED

    def broken_budgets(self) -> dict[str, float]:
        broken: dict[str, float] = {}
        for budget in self.call("/apis/policy/v1/poddisruptionbudgets")["items"]:
            labels = ",".join(f"{key}={value}" for key, value in budget["spec"]["selector"]["matchLabels"].items())
            pods = self.call(f"/api/v1/namespaces/{budget['metadata']['namespace']}/pods?labelSelector={labels}")["items"]
            running = [pod for pod in pods if "deletionTimestamp" not in pod["metadata"]
                       and any((each["type"], each["status"]) == ("Ready", "True") for each in pod["status"].get("conditions", []))
                       and self.is_on(pod["status"]["hostIP"])]
            if len(running) < budget["status"]["desiredHealthy"]:
                broken[f"{budget['metadata']['name']} fell below its disruption budget"] = 0
        return broken

    def sample(self) -> tuple[list[int], list[int], dict[str, float]]:
        time.sleep(0.2)
        up, leaders, violations = self.etcd.sample()
        broken = attempt(self.broken_budgets)
        return up, leaders, violations | ({"the budgets could not be read": 30} if broken is None else broken)


class Load:
    def __init__(self, system, folder):
        self.system = system
        self.folder = folder
        self.stop = threading.Event()
        self.acknowledged = set()
        self.longest_pause = 0
        self.excess = {}  # for each broken rule, how much longer than tolerated it was broken
        self.departures = []
        self.most_down = 0

    def write(self):
        hosts = self.system.hosts
        number = turn = 0
        last = None
        while not self.stop.wait(0.05):
            number += 1
            try:
                self.system.write(hosts[turn % len(hosts)], number)
            except Exception:  # noqa: BLE001 - whatever the failure, the write was not acknowledged
                turn += 1
                continue
            self.acknowledged.add(number)
            if last is None:
                (self.folder / "load.started").touch()
            else:
                self.longest_pause = max(self.longest_pause, time.monotonic() - last)
            last = time.monotonic()
        if last is not None:
            self.longest_pause = max(self.longest_pause, time.monotonic() - last)

    def watch(self):
        since = {}
        before = (self.system.hosts, [])
        while not self.stop.wait(0.2):
            now = time.monotonic()
            up, leaders, violations = self.system.sample()
            for text in violations.keys() - since.keys():
                print(time.strftime("%T"), text, flush=True)
            since = {text: since.get(text, now) for text in violations}
            for text, tolerated in violations.items():
                if now - since[text] >= tolerated:
                    self.excess[text] = max(self.excess.get(text, 0), now - since[text] - tolerated)
            self.departures += [host for host in before[0] if host not in up]
            self.most_down = max(self.most_down, len(self.system.hosts) - len(up))
            if (up, leaders) != before:
                print(time.strftime("%T"), "serving:", up, "leading:", leaders, flush=True)
            before = (up, leaders)

    def count_lost(self):
        if self.system.stored is None:
            return 0
        for _ in range(20):
            stored = attempt(self.system.stored)
            if stored is not None:
                return len(self.acknowledged - stored)
            time.sleep(1)
        sys.exit("The writes could not be read back.")

    def violations(self):
        allowance = self.folder / "load.outage"
        outage = int(allowance.read_text()) if allowance.exists() else 0
        found = [text for text, excess in self.excess.items() if text not in PART_OF_AN_OUTAGE or excess >= outage]
        if 0 < outage < self.longest_pause:
            found.append(f"the outage lasted longer than {outage} s")
        return sorted(found)

    def run(self):
        signal.signal(signal.SIGTERM, lambda *_: self.stop.set())
        with ThreadPoolExecutor(2) as threads:
            for task in [threads.submit(self.write), threads.submit(self.watch)]:
                task.result()
        lost = self.count_lost()
        violations = self.violations()
        summary = json.dumps({
            "passed": bool(self.acknowledged) and not lost and not violations,
            "acknowledged": len(self.acknowledged), "lost": lost, "longestPause": round(self.longest_pause, 2),
            "violations": violations, "departures": self.departures, "mostDown": self.most_down})
        (self.folder / "load.json").write_text(summary + os.linesep)
        print(summary)


def main():
    folder, namespace, name, count, verb = sys.argv[1:]
    system = {"etcd": Etcd, "galera": Galera, "keepalived": Keepalived, "kubeadm": Kubeadm, "patroni": Patroni}[name](namespace, int(count))
    if verb == "run":
        Load(system, Path(folder)).run()
        return
    leaders = system.sample()[1]
    if len(leaders) != 1:
        sys.exit(f"{len(leaders)} hosts lead.")
    print(leaders[0])


if __name__ == "__main__":
    main()
