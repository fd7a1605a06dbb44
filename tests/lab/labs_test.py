#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests what labs.py runs and remembers, with the real ctest on a project whose lab tests are stand-ins."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
A, B, KUBEADM = TESTS = "hosts_a_one", "hosts_b_one", "hosts_kubeadm_one"


class Labs(unittest.TestCase):
    def setUp(self):
        self.project = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["git", "init", "-q", self.project], check=True)
        self.write(".gitignore", "build\n")
        self.write("tests/lab/schedule.txt", f"{B} debian-12 1\n")
        shutil.copy(HERE / "inputs.txt", self.project / "tests/lab")
        self.set_record()
        for script, system in ("a", "etcd"), ("b", "galera"), ("kubeadm", "kubeadm"):
            self.write(f"tests/hosts/{script}.sh", f"case_one() {{ connect {system}; }}\n")
            self.write(f"resources/systems/{system}/system.yaml", f"run: start_{system}\n")
            self.write(f"resources/standard/{system}.sh", f"start_{system}() {{ :; }}\n")
        self.define_tests()

    def define_tests(self, daily=None):
        # Each test takes both slots, so that their order is known.
        lines = ['add_test(image sh -c ": >built")', "set_tests_properties(image PROPERTIES LABELS lab FIXTURES_SETUP image)"]
        for name in TESTS:
            self.write(f"build/dev/{name}", "")
            labels = "lab" if name == daily else "lab;rare"
            lines.append(f'add_test({name} sh -ec "test -e built; echo {name} >>ran; . ./{name}")')
            lines.append(f'set_tests_properties({name} PROPERTIES LABELS "{labels}" SKIP_RETURN_CODE 77')
            lines.append("RESOURCE_GROUPS labs:2 FIXTURES_REQUIRED image)")
        self.write("build/dev/CTestTestfile.cmake", "\n".join(lines))

    def write(self, path, text):
        (self.project / path).parent.mkdir(parents=True, exist_ok=True)
        (self.project / path).write_text(text)

    def set_record(self, *lines):
        self.write("tests/lab/passes.txt", "\n".join(["# the record", *lines]))

    def record(self):
        return (self.project / "tests/lab/passes.txt").read_text()

    def runs(self, *arguments, status=0, changed="", environment=None):
        self.write("build/dev/ran", "")
        result = subprocess.run(
            [HERE / "labs.py", *arguments],
            cwd=self.project,
            env=os.environ | (environment or {}),
            input=changed,
            capture_output=True,
            text=True,
            check=False,
            start_new_session=True,
        )
        self.output = result.stdout + result.stderr
        self.assertEqual(result.returncode, status, self.output)
        return (self.project / "build/dev/ran").read_text().split()

    def test_only_a_pass_is_remembered(self):
        self.write(f"build/dev/{B}", "exit 1")
        self.assertEqual(self.runs(status=1), [A, B])
        self.write(f"build/dev/{B}", "exit 77")
        self.assertEqual(self.runs(), [B])
        self.write(f"build/dev/{B}", "echo '[  SKIPPED ] Lab.Case'")
        self.assertEqual(self.runs(), [B])
        self.write(f"build/dev/{B}", "")
        self.assertEqual(self.runs(), [B])
        self.assertEqual(self.runs(), [])
        self.assertRegex(self.record(), rf"^# the record\n{A} +\w{{16}} [-\d]+T[\d:]+Z +\d+\n{B} [^\n]+\n$")

    def test_a_pass_lasts_until_an_input_changes(self):
        self.runs()
        for path, due in (
            ("README.md", []),
            ("docs/picture.png", []),
            ("ui/New.cpp", []),
            ("core/metering/New.cpp", []),
            ("resources/standard/kubeadm.sh", []),
            ("resources/standard/galera.sh", [B]),
            ("resources/systems/etcd/system.yaml", [A]),
            ("tests/hosts/a.sh", [A]),
            ("tests/hosts/lib.sh", [A, B]),
            ("core/New.cpp", [A, B]),
        ):
            file = self.project / path
            self.write(path, (file.read_text() if file.exists() else "") + "# changed\n")
            self.assertEqual(sorted(self.runs()), due, path)
        self.write("tests/lab/schedule.txt", f"{B} newest 1\n")
        self.assertEqual(self.runs(), [B])
        (self.project / "core/New.cpp").unlink()
        self.assertEqual(sorted(self.runs()), [A, B])

    def test_a_failure_ends_a_pass(self):
        self.runs()
        self.write(f"build/dev/{A}", "exit 1")
        self.assertEqual(self.runs("--again", A, status=1), [A])
        self.assertEqual(self.runs(status=1), [A])

    def test_an_interruption_loses_no_pass(self):
        self.write(f"build/dev/{B}", "kill -9 0")
        self.assertEqual(self.runs(status=-9), [A, B])
        self.write(f"build/dev/{B}", "")
        self.assertEqual(self.runs(), [B])

    def test_another_profile_is_not_recorded(self):
        self.assertEqual(self.runs(environment={"QUORATE_LAB_PROFILE": "newest"}), [A, B])
        self.assertEqual(self.runs(), [A, B])

    def test_minutes_leave_what_is_too_long_or_not_measured(self):
        self.set_record(f"{A} - - 700")
        self.assertEqual(self.runs("--minutes", "10"), [])
        self.assertFalse((self.project / "build/dev/built").exists())
        self.assertRegex(self.output, f"Never measured.*{B}")
        self.set_record(f"{A} - - 700", f"{B} - - 500")
        self.assertEqual(self.runs("--minutes", "10"), [B])
        self.assertRegex(self.output, rf"(?s)due +700 s +{A}\n.*--labs: 1, about 12 min")

    def test_a_slow_test_uses_up_the_minutes_of_the_next(self):
        self.set_record(f"{A} - - 2", f"{B} - - 1")
        self.write(f"build/dev/{A}", "sleep 3")
        self.assertEqual(self.runs("--minutes", "0.06"), [A])

    def test_kubeadm_runs_only_when_it_is_named(self):
        self.assertEqual(self.runs("one"), [A, B])
        self.assertEqual(self.runs("kubeadm"), [KUBEADM])

    def test_ci_takes_the_affected_then_the_oldest_and_only_reads(self):
        self.set_record(f"{A} - 2027-01-02T00:00Z 1", f"{B} - 2027-01-01T00:00Z 2", f"{KUBEADM} - - 1")
        before = self.record()
        self.assertEqual(self.runs("--ci"), [B, A])
        self.assertEqual(self.runs("--ci", changed="core/run/Machine.cpp\ntests/hosts/a.sh\ntests/hosts/kubeadm.sh"), [A, B])
        self.define_tests(daily=B)
        self.assertEqual(self.runs("--ci", changed="tests/hosts/a.sh"), [B, A])
        self.assertEqual(self.record(), before)

    def test_ci_fails_without_the_daily_test(self):
        self.define_tests(daily=A)
        self.set_record(f"{A} - - 9000", f"{B} - - 1")
        self.assertEqual(self.runs("--ci", status=1), [B])

    def test_bad_arguments_are_refused(self):
        self.assertEqual(self.runs("none", status=1), [])
        self.assertIn("No lab test matches 'none'", self.output)
        for arguments in ["("], ["--minutes", "0"], ["--minutes", "nan"], ["--minutes", "soon"]:
            self.assertEqual(self.runs(*arguments, status=2), [])


if __name__ == "__main__":
    unittest.main()
