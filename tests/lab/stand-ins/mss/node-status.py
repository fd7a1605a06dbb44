#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stand-in for the kubelet and the node controller: it registers this node, renews its lease and marks silent nodes.

As in Kubernetes, a node that has died is listed as Ready until its lease has expired. The argument is the node's address.
"""

import json
import socket
import ssl
import sys
import time
from datetime import datetime, timezone
from http.client import HTTPException, HTTPSConnection
from pathlib import Path
from typing import Any

HOST = socket.gethostname()
LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
LEASE_SECONDS = 40
SERVING = Path("/var/opt/opentext/csp/state/serving")
TOKEN = Path("/etc/csp/tokens.csv").read_text().split(",")[0]
CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
CONTEXT.check_hostname = False
CONTEXT.verify_mode = ssl.CERT_NONE
SERVER = HTTPSConnection("127.0.0.1", 6443, timeout=10, context=CONTEXT)


def call(method: str, path: str, body: object = None) -> Any:
    """Returns None if the object is missing or exists already."""
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": kind}
    SERVER.request(method, path, None if body is None else json.dumps(body), headers)
    response = SERVER.getresponse()
    text = response.read()
    if response.status in (404, 409):
        return None
    if response.status >= 300:
        raise HTTPException(text)
    return json.loads(text)


def now() -> datetime:
    return datetime.now(timezone.utc)


def report(node: str, ready: str, **more: object) -> None:
    stamp = now().strftime("%Y-%m-%dT%H:%M:%SZ")
    condition = {"type": "Ready", "status": ready, "lastHeartbeatTime": stamp, "lastTransitionTime": stamp}
    conditions = [condition, {"type": "DiskPressure", "status": "False"}, {"type": "EtcdIsVoter", "status": "True"}]  # as k3s has them
    call("PATCH", f"/api/v1/nodes/{node}/status", {"status": {"conditions": conditions, **more}})


def register() -> None:
    labels = {f"node-role.kubernetes.io/{role}": "true" for role in ("control-plane", "etcd")}
    call("POST", "/api/v1/nodes", {"metadata": {"name": HOST, "labels": labels}})
    info = {
        "bootID": Path("/proc/sys/kernel/random/boot_id").read_text().strip(),
        "kubeletVersion": call("GET", "/version")["gitVersion"],
    }
    addresses = [{"type": "InternalIP", "address": sys.argv[1]}, {"type": "Hostname", "address": HOST}]
    report(HOST, "False", nodeInfo=info, addresses=addresses)


def renew() -> None:
    spec = {"holderIdentity": HOST, "leaseDurationSeconds": LEASE_SECONDS, "renewTime": now().strftime("%Y-%m-%dT%H:%M:%S.%fZ")}
    if not call("PATCH", f"{LEASES}/{HOST}", {"spec": spec}):
        call("POST", LEASES, {"metadata": {"name": HOST}, "spec": spec})


def reconcile() -> None:
    leases = call("GET", LEASES)["items"]
    alive = {
        lease["metadata"]["name"]
        for lease in leases
        if (now() - datetime.fromisoformat(lease["spec"]["renewTime"])).total_seconds() < LEASE_SECONDS
    }
    for node in call("GET", "/api/v1/nodes")["items"]:
        name = node["metadata"]["name"]
        ready = node["status"].get("conditions", [{}])[0].get("status")
        if name == HOST and ready != "True":
            report(name, "True")
        elif name not in alive and ready == "True":
            report(name, "Unknown")
    if call("GET", "/api/v1/namespaces/default/configmaps/scaled-down"):
        SERVING.unlink(missing_ok=True)
    else:
        SERVING.touch()


def main() -> None:
    is_registered = False
    while True:
        try:
            if is_registered:
                renew()
                reconcile()
                Path("/var/tmp/has-been-ready").touch()
            else:
                register()
                is_registered = True
        except (OSError, HTTPException):
            SERVER.close()
        time.sleep(1)


main()
