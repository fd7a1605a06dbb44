# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab host as the machine sees it: its commands, its files, and who opens them."""
import contextlib
import ctypes
import os
import re
import select
import struct
import subprocess
import threading
from pathlib import Path

LAB_SCRIPT = Path(__file__).parent.parent / "lab/hosts.sh"
FAN_CLOEXEC, FAN_CLASS_CONTENT, FAN_MARK_ADD, FAN_MARK_FILESYSTEM, FAN_OPEN_PERM, FAN_ALLOW = 1, 4, 1, 0x100, 0x10000, 1
EVENT = struct.Struct("IBBHQii")
LIBC = ctypes.CDLL(None, use_errno=True)


class Host:
    def __init__(self, lab, number):
        self.lab, self.number = lab, number
        pid = Path(lab, f"host-{number}/pid").read_text().strip()
        for _generation in range(2):
            pid = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()[0]
        self.root = os.path.join("/proc", pid, "root")
        if os.path.samefile(self.root, "/"):
            raise RuntimeError(f"host-{number} has not booted")

    def run(self, script, *arguments, check=True, data=b""):
        done = subprocess.run([LAB_SCRIPT, "run", self.lab, self.number, "sh", "-ec", script, "sh", *arguments],
                              input=data, capture_output=True, check=False)
        if check and done.returncode != 0:
            raise RuntimeError(f"{script} {arguments}: {done.stderr.decode(errors='replace')}")
        return done

    def output(self, script, *arguments):
        return self.run(script, *arguments).stdout.decode(errors="replace")

    @contextlib.contextmanager
    def recording(self, cgroups):
        """Yields {path: user IDs} for what the processes in the matching control groups open on the host's own disk.

        Each open waits for an answer, so even the shortest process is still there to be identified."""
        group = LIBC.fanotify_init(FAN_CLOEXEC | FAN_CLASS_CONTENT, os.O_RDONLY | os.O_NONBLOCK)
        if group < 0 or LIBC.fanotify_mark(group, FAN_MARK_ADD | FAN_MARK_FILESYSTEM, ctypes.c_uint64(FAN_OPEN_PERM), -1,
                                           os.fsencode(self.root + "/")) != 0:
            raise OSError(ctypes.get_errno(), "fanotify cannot watch the host's disk")
        opened, finished = {}, threading.Event()
        listener = threading.Thread(target=listen, args=(group, cgroups, opened, finished))
        listener.start()
        try:
            yield opened
        finally:
            finished.set()
            listener.join()


def listen(group, cgroups, opened, finished):
    with open(group, "r+b", buffering=0) as events:
        while not finished.is_set():
            if not select.select([events], [], [], 0.1)[0]:
                continue
            for *_, file, pid in EVENT.iter_unpack(events.read(100 * EVENT.size)):
                with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # The process may have been killed.
                    if re.search(cgroups, Path(f"/proc/{pid}/cgroup").read_text()):
                        user = re.search(r"Uid:\t\d+\t(\d+)", Path(f"/proc/{pid}/status").read_text())[1]
                        opened.setdefault(os.readlink(f"/proc/self/fd/{file}"), set()).add(int(user))
                with contextlib.suppress(FileNotFoundError):
                    events.write(struct.pack("iI", file, FAN_ALLOW))
                os.close(file)
