#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds schedule.txt, inputs.txt and passes.txt against the project's real lab tests. Usage: schedule_test.py BUILD"""
import os
import re
import sys
import unittest
from dataclasses import replace
from pathlib import Path

import labs
from lab_inputs import (
    code_of,
    project_files,
    rows,
    shipped_systems,
    split_functions,
    subject_of,
)

DAILY_SECONDS_MAX = 300


class Schedule(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        build = os.path.abspath(sys.argv[1])
        os.chdir(Path(__file__).resolve().parents[2])
        cls.cases, _ = labs.read_cases(build)
        cls.names = {case.name for case in cls.cases}
        cls.host_cases = {name for name in cls.names if name.startswith("hosts_")}
        cls.profiles = {row[0]: row[1] for row in rows("tests/lab/schedule.txt")}

    def dependants(self, path):
        self.assertIn(path, project_files())
        return {name for name in self.names if subject_of(name).depends_on(path)}

    def chosen_by_ci(self, path):
        never_passed = [replace(case, digest="new") for case in self.cases if not case.is_kubeadm]
        return labs.likely_to_fit(labs.order_for_change(never_passed, [path]), labs.CI_MINUTES * 60)

    def test_the_lists_name_only_real_tests(self):
        self.assertEqual(set(self.profiles) - self.host_cases, set())
        self.assertEqual(set(labs.read_record()) - self.names, set())

    def test_every_test_has_a_measured_duration(self):
        self.assertEqual(self.names - set(labs.read_record()), set(), "run these once with ./dev test --labs PATTERN")

    def test_the_daily_test_is_one_upgrade_of_etcd_on_one_image(self):
        (daily,) = [case for case in self.cases if case.is_daily]
        self.assertEqual((daily.name, daily.fixtures), ("hosts_etcd_upgrade", {"newest"}))
        self.assertLessEqual(daily.last.seconds, DAILY_SECONDS_MAX)

    def test_ci_has_time_for_a_case_of_each_changed_definition(self):
        for system in set(shipped_systems()) - {"kubeadm"}:
            chosen = self.chosen_by_ci(f"resources/systems/{system}/system.yaml")
            self.assertIn(system, subject_of(chosen[1].name).systems)

    def test_a_quarter_of_the_cases_run_on_newest_with_each_system_but_none_that_needs_old_versions(self):
        newest = [name for name, profile in self.profiles.items() if profile == "newest"]
        self.assertGreaterEqual(4 * len(newest), len(self.host_cases))
        self.assertEqual(set(shipped_systems()) - set().union(*(subject_of(name).systems for name in newest)), set())
        for name in newest:
            case = split_functions(subject_of(name).script)["case_" + name.split("_", 2)[2]]
            self.assertNotIn("needs_old_versions", case, name)

    def test_the_engine_ssh_and_the_loader_count_for_all(self):
        for path in "core/run/Machine.cpp", "core/ssh/Client.cpp", "core/system/Definition.cpp", "tests/lab/lib/common.sh":
            self.assertEqual(self.dependants(path), self.names, path)
        for path in "resources/node/job.sh", "tests/hosts/lib.sh", "tests/lab/hosts.sh", "resources/standard/service.sh":
            self.assertEqual(self.dependants(path), self.host_cases, path)

    def test_the_window_the_texts_and_other_tests_count_for_none(self):
        for path in "README.md", "ui/shell/MainWindow.cpp", "translations/quorate_de.ts", "tests/sim/SimTest.cpp", "tests/lab/passes.txt":
            self.assertEqual(self.dependants(path), set(), path)

    def test_other_files_count_for_the_tests_that_use_them(self):
        for path, user, stranger in (
            ("resources/systems/etcd/system.yaml", "hosts_etcd_not_ready", "hosts_galera_upgrade"),
            ("resources/systems/galera/functions.sh", "hosts_errors_galera", "hosts_errors_etcd"),
            ("resources/systems/mss-legacy/system.yaml", "hosts_mss-legacy_installer_fails", "hosts_etcd_upgrade"),
            ("resources/standard/etcd-restore.sh", "hosts_restore_total_loss", "hosts_galera_upgrade"),
            ("resources/standard/nginx.sh", "hosts_keepalived-layouts_nginx", "hosts_galera_upgrade"),
            ("tests/hosts/etcd.sh", "hosts_etcd_tarball", "hosts_restore_total_loss"),
            ("tests/hosts/etcd-layout.sh", "hosts_restore_total_loss", "hosts_galera_upgrade"),
            ("tests/lab/stand-ins/mss/cspctl", "hosts_mss_vm_join", "hosts_mss-legacy_http"),
            ("tests/lab/stand-ins/appliance.py", "hosts_ciphertrust_panes", "hosts_etcd_upgrade"),
            ("tests/lab/stand-ins/appliance.py", "hosts_pulse-secure_panes", "hosts_etcd_upgrade"),
            ("core/platform/kubernetes/Discover.cpp", "kubernetes_maintenance_integration_rare", "hosts_etcd_upgrade"),
            ("core/platform/kubernetes/Discover.cpp", "hosts_mss_vm_join", "hosts_etcd_upgrade"),
            ("core/metering/Peaks.cpp", "hosts_monitor_galera", "hosts_etcd_upgrade"),
            ("docs/guide/command-line.md", "hosts_tutorial_first_upgrade", "hosts_etcd_upgrade"),
        ):
            self.assertEqual(self.dependants(path) & {user, stranger}, {user}, path)

    def test_each_case_depends_on_its_script_and_the_files_that_it_names(self):
        for name in self.host_cases:
            script = f"tests/hosts/{name.split('_')[1]}.sh"
            named = re.findall(r'\$source_dir"?/([\w./-]+)', code_of(script))
            for path in [script, *(path for path in named if os.path.isfile(path))]:
                self.assertTrue(subject_of(name).depends_on(path), f"{name} reads {path}; give that a row in inputs.txt")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
