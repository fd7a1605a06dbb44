# SPDX-License-Identifier: GPL-3.0-or-later
# The system of the hosts behind the stand-in `ssh`. Its poll is so cheap that Quorate polls it as often as it may.
format: 2
id: demo
title: Demo
ssh: {sudo: false}
poll:
  answers:
    up: {run: '[ ! -e down ]'}
  jq: '{ready: .up.ok, version: "1.0"}'
rules: [{at-least: 2}]
