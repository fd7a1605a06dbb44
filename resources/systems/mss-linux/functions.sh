# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh

# PATH. Asks this node's API server with the product's own kubectl.
api_get() { (cd /opt/opentext/csp/bin && timeout 6 bash -c ". ./env.sh >/dev/null; kubectl get --raw $1"); }
