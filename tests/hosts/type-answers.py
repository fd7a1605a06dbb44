#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs quoratectl in a terminal and answers its sign-in prompts like an operator.

type-answers.py SECONDS PASSWORDS CODES COMMAND...

Each answer takes SECONDS. It is the first line of one of the two files, and is removed from it unless it is the last.
"""
import os
import pty
import re
import signal
import sys
import threading
from pathlib import Path

PROMPT = re.compile(rb"Signing in to \S+:\r\n(.*)\r\n")


def take_line(path: Path) -> bytes:
    first, *rest = path.read_bytes().splitlines(keepends=True)
    if rest:
        path.write_bytes(b"".join(rest))
    return first


def read(terminal: int) -> bytes:
    try:
        return os.read(terminal, 4096)
    except OSError:
        return b""


def main() -> int:
    seconds, passwords, codes, *command = sys.argv[1:]
    child, terminal = pty.fork()
    if child == 0:
        os.execvp(command[0], command)
    signal.signal(signal.SIGTERM, lambda *_: os.kill(child, signal.SIGKILL))
    seen = b""
    while output := read(terminal):
        os.write(sys.stdout.fileno(), output.replace(b"\r", b""))
        seen += output
        if prompt := PROMPT.search(seen):
            seen = seen[prompt.end() :]
            answer = take_line(Path(codes if b"One-time" in prompt[1] else passwords))
            typing = threading.Timer(float(seconds), os.write, (terminal, answer))
            typing.daemon = True
            typing.start()
    status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    return status if status >= 0 else 128 - status


if __name__ == "__main__":
    sys.exit(main())
