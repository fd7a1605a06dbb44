#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the real ssh for StandInSsh.cpp, and passes its prompts to the askpass program inside Wine.

ssh-relay.py PORT
"""
import contextlib
import os
import socketserver
import struct
import subprocess
import sys
import threading
from typing import IO


class Relay(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self) -> None:
        askpass, server, token, *arguments = self.rfile.read(int(self.rfile.readline())).decode("cp1252").split("\0")
        environment = os.environ | {
            "SSH_ASKPASS": os.path.abspath(__file__),
            "SSH_ASKPASS_REQUIRE": "force",
            "WINDOWS_ASKPASS": askpass,
            "QUORATE_ASKPASS_SERVER": server,
            "QUORATE_ASKPASS_TOKEN": token,
        }
        command = ["ssh", *(word.removeprefix("Z:") for word in arguments)]  # Wine's Z: is the root folder
        pipe = subprocess.PIPE
        ssh = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=pipe, env=environment)
        self.lock = threading.Lock()
        threading.Thread(target=self.pass_input, args=(ssh.stdin,), daemon=True).start()
        errors = threading.Thread(target=self.pass_output, args=(2, ssh.stderr))
        errors.start()
        self.pass_output(1, ssh.stdout)
        errors.join()
        with contextlib.suppress(OSError):
            self.wfile.write(struct.pack("<II", 0, ssh.wait() % 256))

    def pass_input(self, pipe: IO[bytes]) -> None:
        with contextlib.suppress(OSError, ValueError), pipe:
            while data := self.rfile.read1():
                pipe.write(data)
                pipe.flush()

    def pass_output(self, number: int, pipe: IO[bytes]) -> None:
        with contextlib.suppress(OSError), pipe:
            while data := os.read(pipe.fileno(), 65536):
                with self.lock:
                    self.wfile.write(struct.pack("<II", number, len(data)) + data)


if __name__ == "__main__":
    if "WINDOWS_ASKPASS" in os.environ:
        os.execvp("wine", ["wine", os.environ["WINDOWS_ASKPASS"], *sys.argv[1:]])
    socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Relay).serve_forever()
