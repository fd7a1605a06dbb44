# SPDX-License-Identifier: GPL-3.0-or-later
# Counts what quoratectl has asked of etcd's hosts, by its log. For the test and the benchmark of an upgrade.
# shellcheck shell=bash disable=SC2034,SC2154 # lib.sh sets $home, and the callers use the limits

readonly upgrade_polls_max=120
readonly upgrade_discoveries_max=9

forget_requests() { rm -f "$home"/logs/quoratectl*.log; }
requests_with() { cat "$home"/logs/quoratectl*.log | grep -c "\[status [0-9]*, [0-9]* ms\] host-[0-9]*: .*$1"; }
etcd_discoveries() { requests_with etcd_find; }
etcd_polls() { requests_with q_facts; }
