# SPDX-License-Identifier: GPL-3.0-or-later
# Without sanitizers: they need far more address space than a jq program is allowed.
quorate_plain_program(NAME quorate-helper SOURCES main.cpp OF os LINKS Qt6::Network jq::jq)
