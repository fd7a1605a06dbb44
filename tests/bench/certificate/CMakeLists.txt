# SPDX-License-Identifier: GPL-3.0-or-later
quorate_bench(NAME certificate SOURCES Endpoints.cpp CertificateBench.cpp LINKS quorate::net)
add_dependencies(certificate_bench quoratectl)
