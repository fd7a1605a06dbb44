# SPDX-License-Identifier: GPL-3.0-or-later
"""What the stand-ins for CipherTrust Manager and Pulse Secure share: routing, saved state and the tests' trace."""
import json
import os
import re
import socket
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

Json = dict[str, Any]
Reply = tuple[int, Any]  # bytes and text are sent as they are, anything else as JSON


@dataclass
class Request:
    path: str
    query: dict[str, str]
    authorization: str
    body: Json


class Refusal(Exception):
    """Ends a request with the status and the body that are its arguments."""


HOST = socket.gethostname()
PEER_PORT = 5432
routes: list[tuple[str, re.Pattern[str], Callable[..., Reply]]] = []
state_file = Path("/var/lib/stand-in/state.json")
state: Json = json.loads(state_file.read_text())
saving = threading.Lock()


def update(**changes: Any) -> None:
    with saving:
        state.update(changes)
        state_file.with_suffix(".new").write_text(json.dumps(state))
        os.replace(state_file.with_suffix(".new"), state_file)


def trace(event: str) -> None:
    """Records an event for tests/hosts/lib.sh, and waits while the test holds it."""
    with open("/var/log/trace", "a", encoding="utf-8") as log:
        log.write(f"{time.time():.6f} {event} {HOST}\n")
    while Path(f"/run/hold-{event}").exists():
        time.sleep(0.1)


def notice(mistake: str) -> None:
    """Records a departure from the vendor's procedure that the product would not prevent."""
    with open("/var/log/mistakes", "a", encoding="utf-8") as log:
        log.write(f"{HOST}: {mistake}\n")


def has_fault(name: str) -> bool:
    return (state_file.parent / f"fault-{name}").exists()


def later(seconds: float, work: Callable[[], object]) -> None:
    threading.Timer(seconds, work).start()


def call_peer(address: str, path: str, body: Json | None = None) -> Json | None:
    if address.endswith(".invalid"):  # a member that no longer exists
        return None
    connection = HTTPConnection(address, PEER_PORT, timeout=3)
    try:
        connection.request("POST", f"/stand-in/{path}", json.dumps(body or {}))
        return json.load(connection.getresponse())
    except (OSError, HTTPException, ValueError):
        return None
    finally:
        connection.close()


def route(method: str, pattern: str) -> Callable[[Callable[..., Reply]], Callable[..., Reply]]:
    def register(handler: Callable[..., Reply]) -> Callable[..., Reply]:
        routes.append((method, re.compile(pattern), handler))
        return handler
    return register


@route("POST", "/stand-in/state")
def exchange_state(request: Request) -> Reply:
    """For peers, the vendor's scripts and the tests. nginx does not pass /stand-in on."""
    if request.body:
        update(**request.body)
    return 200, dict(state)


def serve(admit: Callable[[Request], None]) -> None:
    """Serves the routes. `admit` sees every request first, and may refuse it."""

    class Handler(BaseHTTPRequestHandler):
        def answer(self) -> Reply:
            url = urlsplit(self.path)
            try:
                body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
            except ValueError:
                return 400, "The body is not JSON.\n"
            request = Request(url.path, dict(parse_qsl(url.query)), self.headers.get("Authorization", ""), body)
            try:
                admit(request)
                for method, pattern, handler in routes:
                    if method == self.command and (match := pattern.fullmatch(url.path)):
                        return handler(request, *match.groups())
            except Refusal as refusal:
                return refusal.args[0], refusal.args[1]
            return 404, "<html><body>Not found</body></html>\n"

        def do_GET(self) -> None:
            status, body = self.answer()
            if isinstance(body, bytes):
                kind, data = "application/octet-stream", body
            elif isinstance(body, str):
                kind, data = "text/html", body.encode()
            else:
                kind, data = "application/json", json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", kind)
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

        do_POST = do_PUT = do_PATCH = do_DELETE = do_GET

        def log_message(self, *_: Any) -> None:
            pass

    ThreadingHTTPServer.request_queue_size = 64
    ThreadingHTTPServer(("", PEER_PORT), Handler).serve_forever()
