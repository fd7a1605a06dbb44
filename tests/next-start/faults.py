# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the files that a start has opened into faults, and applies them."""
import contextlib
import os
import re
import zlib
from pathlib import Path
from typing import NamedTuple

# The base system is these packages, the essential ones, and all that they depend on.
BASE_PACKAGES = ["systemd-sysv", "dbus", "openssh-server", "sudo", "apt", "procps", "iproute2", "nftables", "curl", "openssl", "python3",
                 "perl", "mawk", "gawk", "tzdata", "locales", "netbase", "ca-certificates", "rust-coreutils"]
BASE_FILES = re.compile(r"/etc/(ld\.so|passwd|group|shadow|nsswitch|hosts$|hostname|resolv|machine-id|pam\.d/|ssl/certs/)"
                        r"|/(tmp|run|var/(tmp|log|cache)|usr/lib/locale)/")
# No fault in one of these may be missed.
VITAL_KINDS = ("configuration", "key", "certificate")
JUNK = b"}{ garbled: ) [\n\x7f\xfe not what it was\n"
ORIGINAL = "/var/tmp/next-start-original"


class Fault(NamedTuple):
    path: str
    mode: str
    kind: str
    is_for_root: bool

    def __str__(self):
        return f"{self.path} {self.mode}"


def base_packages(host):
    needs, wanted, found = {}, list(BASE_PACKAGES), set()
    for line in host.output("dpkg-query -Wf '${Package};${Essential};${Pre-Depends},${Depends}\n'").splitlines():
        name, essential, depends = line.split(";")
        needs[name] = re.findall(r"(?:^|,) *([^ ,:]+)", depends)
        if essential == "yes":
            wanted.append(name)
    while wanted:
        if (name := wanted.pop()) not in found:
            found.add(name)
            wanted += needs.get(name, [])
    return found


def package_owners(host):
    return {path.removeprefix("/usr"): listing.stem.split(":")[0]
            for listing in Path(host.root, "var/lib/dpkg/info").glob("*.list") for path in listing.read_text().splitlines()}


def kind_of(host, path):
    if path.endswith(".py"):
        return "module"
    if re.search(r"\.so(\.|$)", path):
        return "library"
    start = host.run('head -c 8000 "$1"', path).stdout
    if start.startswith((b"\x7fELF", b"#!")):
        return "program"
    if b"PRIVATE KEY-----" in start or path.endswith(".key"):
        return "key"
    if b"-----BEGIN " in start:
        return "certificate"
    return "resource" if re.match(r"/usr/(share|lib)/(?!systemd/)", path) else "configuration"


def faults_of(host, opened, data, own_packages):
    """Python's modules and the libraries of other packages are many and alike, so they are sampled. README.md has the rule."""
    base, owners = base_packages(host), package_owners(host)
    faults, samples = [], {}
    for name, users in sorted(opened.items()):
        path = re.sub(r"__pycache__/(\w+)\..*", r"\1.py", name)
        package = owners.get(path.removeprefix("/usr"))
        if package in base or BASE_FILES.match(path) or re.search(data, path) or not os.path.lexists(host.root + path):
            continue
        kind = kind_of(host, path)
        modes = ["removed", "garbled"]
        if users - {0} or kind == "program":  # Root reads any file, but does not run any.
            modes.append("unreadable")
        of_file = [Fault(path, mode, kind, users == {0}) for mode in modes]
        is_own = package is None or re.fullmatch(own_packages, package)
        if kind == "module" or (kind not in VITAL_KINDS and not is_own):
            samples.setdefault(os.path.dirname(path) if is_own else package, []).extend(of_file)
        else:
            faults += of_file
    seed = os.environ.get("QUORATE_SAMPLE_SEED", "1")
    return faults + [group[zlib.crc32(f"{seed}{name}".encode()) % len(group)] for name, group in samples.items()]


def garbled(content):
    """Keeps what a superficial check would look at: a program's header, a script's first line, and the frame of a PEM block."""
    if content.startswith(b"\x7fELF"):
        return content[:len(content) // 2]
    if content.startswith(b"#!"):
        return content.splitlines(keepends=True)[0] + JUNK
    if b"-----BEGIN " in content:
        return re.sub(rb"(?m)^[A-Za-z0-9+/]{64}$", lambda line: line[0][::-1], content)
    return JUNK


@contextlib.contextmanager
def applied(host, fault):
    """The file is replaced and never written to, so the running service keeps what it has opened."""
    content = host.run('cat "$1"', fault.path).stdout
    permissions = "700" if fault.kind == "program" and not fault.is_for_root else "600"
    script = {"removed": 'rm "$1"',
              "garbled": 'cat >"$2.new"; chown --reference "$1" "$2.new"; chmod --reference "$1" "$2.new"; mv "$2.new" "$1"',
              "unreadable": f'cat >"$2.new"; chmod {permissions} "$2.new"; touch -r "$1" "$2.new"; mv "$2.new" "$1"'}[fault.mode]
    if fault.kind == "module":
        script += '; touch -c "$1"'  # Python would otherwise use its compiled copy.
    host.run('ln -P "$1" "$2"; ' + script, fault.path, ORIGINAL, data=garbled(content) if fault.mode == "garbled" else content)
    try:
        yield
    finally:
        host.run('mv "$2" "$1"', fault.path, ORIGINAL)
