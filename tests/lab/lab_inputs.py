# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the files that a lab test depends on, by the rules in inputs.txt. Paths count from the project's root, which must be the
current folder."""
import functools
import hashlib
import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

DIGEST_LENGTH = 16


def rows(path: str) -> list[list[str]]:
    return [line.split() for line in Path(path).read_text().splitlines() if line.strip() and not line.startswith("#")]


@functools.cache
def project_files() -> list[str]:
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    return sorted(name for name in set(listed.split("\0")) if Path(name).is_file())


@functools.cache
def code_of(path: str) -> str:
    """The file without its lines of comment."""
    return re.sub(r"(?m)^\s*#.*\n", "", Path(path).read_text())


def split_functions(code: str) -> dict[str, str]:
    """The text of each shell function. The rest is under the empty name."""
    function = re.compile(r"(?ms)^(\w+)\(\) *[{(].*?(?=^\w+\(\) *[{(]|\Z)")
    parts = {"": function.sub("", code)}
    for match in function.finditer(code):
        parts[match[1]] = parts.get(match[1], "") + match[0]
    return parts


@functools.cache
def words_in(code: str) -> frozenset[str]:
    return frozenset(re.findall(r"\w+", code))


def reached(words: Iterable[str], functions: dict[str, str]) -> set[str]:
    """The functions that are among the words, and all that those mention."""
    found = list(functions.keys() & words)
    for name in found:
        found += (functions.keys() & words_in(functions[name])).difference(found)
    return set(found)


@functools.cache
def shipped_systems() -> list[str]:
    return sorted(path.parent.name for path in Path("resources/systems").glob("*/system.yaml"))


@functools.cache
def standard_library() -> dict[str, dict[str, str]]:
    return {str(path): split_functions(code_of(str(path))) for path in Path("resources/standard").glob("*.sh")}


@functools.cache
def words_sent_by_quorate() -> frozenset[str]:
    """What the programs can run on the hosts of any system."""
    sources = [name for name in project_files() if re.match(r"(core|app/quoratectl)/.*\.(cpp|h)$", name)]
    literals = [literal for name in sources for literal in re.findall(r'"(?:[^"\\\n]|\\.)*"', Path(name).read_text())]
    shared = [code_of(name) for name in project_files() if re.match(r"resources/(node/|standard/.*\.yaml$)", name)]
    return words_in(" ".join(literals + shared).replace("\\n", " "))


@dataclass(frozen=True)
class Subject:
    """What a lab test exercises. One that runs no host case has no script and no systems."""

    test: str
    script: str = ""
    systems: tuple[str, ...] = ()

    @functools.cached_property
    def loaded(self) -> set[str]:
        if not self.script:
            return set()
        own = [code_of(str(path)) for system in self.systems for path in Path("resources/systems", system).rglob("*") if path.is_file()]
        words = words_sent_by_quorate().union(*map(words_in, [self.script, *own]))
        functions = {name: code for parts in standard_library().values() for name, code in parts.items()}
        used = reached(words, functions)
        return {path for path, parts in standard_library().items() if used.intersection(parts)}

    def is_selected(self, selector: str, path: str) -> bool:
        kind, _, pattern = selector.partition("=")
        match kind:
            case "test":
                return re.search(pattern, self.test) is not None
            case "system":
                return any(re.fullmatch(pattern, system) for system in self.systems)
            case "says":
                return script_says(self.script, pattern)
            case "loaded":
                return path in self.loaded
        raise SystemExit(f"tests/lab/inputs.txt: '{selector}' is no selector. The top of that file lists them.")

    def depends_on(self, path: str) -> bool:
        return any(self.is_selected(selector, path) for selector in selectors_of(path))


@functools.cache
def script_says(script: str, pattern: str) -> bool:
    return re.search(pattern, script) is not None


@functools.cache
def subject_of(test: str) -> Subject:
    if not test.startswith("hosts_"):
        return Subject(test)
    _, stem, case = test.split("_", 2)
    path = f"tests/hosts/{stem}.sh"
    sourced = [name for name in re.findall(r"(?m)^source .*/([\w-]+\.sh)", code_of(path)) if name != "lib.sh"]
    script = path + "\n" + "".join(code_of(f"tests/hosts/{name}") for name in [f"{stem}.sh", *sourced])
    functions = split_functions(script)
    said = " ".join(functions[name] for name in {""} | reached([f"case_{case}"], functions))
    named = [
        system
        for system in shipped_systems()
        if re.search(rf"(?<![\w/.-]){system}(?![\w/.])", said) or system in test.replace("_", "-")
    ]
    return Subject(test, script, tuple(named or shipped_systems()))


@functools.cache
def rules() -> list[list[str]]:
    return rows("tests/lab/inputs.txt")


@functools.cache
def selectors_of(path: str) -> list[str]:
    for pattern, *selectors in rules():
        if match := re.search(pattern, path):
            group = re.escape(match[1] or "") if match.groups() else ""
            return [selector.replace(r"\1", group) for selector in selectors]
    return ["test=."]


@functools.cache
def content_digest(path: str) -> bytes:
    return hashlib.sha256(path.encode() + b"\0" + Path(path).read_bytes()).digest()


def digest_of(test: str, settings: list[str]) -> str:
    """Changes whenever an input of the test does, or one of its settings."""
    subject = subject_of(test)
    inputs = b"".join(content_digest(path) for path in project_files() if subject.depends_on(path))
    return hashlib.sha256(" ".join(settings).encode() + inputs).hexdigest()[:DIGEST_LENGTH]
