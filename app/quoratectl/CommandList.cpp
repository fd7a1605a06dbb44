// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Arguments.h"

namespace quorate::ctl {
namespace {

/// Adds the options shared by all usage reports to a command's own.
std::vector<const char*> meterOptions(std::vector<const char*> own)
{
    for (const char* shared : {"--by", "--from", "--to", "--where", "--zone", "--pseudonyms",
                               "--database", "--csv", "--pdf", "-o"}) {
        own.push_back(shared);
    }
    return own;
}

std::vector<CommandSpec> certificateCommands()
{
    return {
        {"cert show",
         "FILE...|HOST:PORT",
         "Show certificates and when they expire; \"-\" is standard input",
         {"--days"}},
        {"cert board",
         "",
         "Show what every endpoint serves, earliest expiry first",
         {"--endpoint", "--list", "--days", "--calendar", "--table"}},
        {"cert check",
         "FILE...",
         "Rehearse a certificate for a cluster: names, endpoints, who would stop trusting it",
         {"--for", "--pair", "--key-password"}},
        {"cert apply",
         "FILE...",
         "Give a cluster this certificate, and watch until every endpoint serves it",
         {"--for", "--pair", "--key-password", "--keep-pair", "--yes"}},
        {"cert restore",
         "",
         "Go back to the certificate before the last one",
         {"--for", "--pair", "--keep-pair", "--yes"}},
        {"cert request",
         "[NAME...]",
         "Make a key and a signing request (NAME.csr) for these names, or for those that a cluster "
         "needs",
         {"--for", "--pair", "--key", "--key-file", "--key-password", "--organisation", "-o"}},
        {"cert requests",
         "",
         "List the requests that were made here, or forget one with its key",
         {"--forget"}},
        {"cert trust",
         "HOST...",
         "Show which servers trust each other's certificates, and which pairs are missing",
         {"--trusted", "--save", "--days", "--yes"}},
        {"cert judge",
         "FILE...",
         "Say whether clients trust a server with this certificate, and why not",
         {"--host", "--ca", "--at"}},
    };
}

std::vector<CommandSpec> clusterCommands()
{
    return {
        {"clusters", "", "List the clusters that were connected", {}},
        {"clusters remove", "CLUSTER", "Forget a cluster, its pins and its password", {}},
        {"connect",
         "[FILE|ADDRESS|HOST...]",
         "Connect a cluster and remember it: a cluster file, a node's address, or with --system "
         "its SSH hosts",
         {"--environment", "--system", "--ssh-config", "--setting", "--name"}},
        {"system list", "", "List the system definitions", {}},
        {"system new", "ID", "Create a system definition of your own", {"--copy"}},
        {"system check", "DIR", "Validate a system definition and its procedures", {}},
        {"system try",
         "DIR HOST",
         "Poll one host, and show the raw answers, the result of jq and the verdict",
         {"--ssh-config", "--setting", "--repeat"}},
        {"status", "", "Show the quorum and every node; the exit code is the state", {"--watch"}},
        {"nodes", "", "List the nodes", {}},
        {"cluster read-only", "on|off", "Refuse every change of this cluster, or allow them", {}},
        {"cluster environment",
         "[NAME]",
         "Show or set what the cluster is for: production, staging, test or practice",
         {}},
        {"cluster lease-namespace",
         "[NAME]",
         "Show where the maintenance lease is kept and who holds it, or keep it elsewhere",
         {}},
        {"node cordon", "NODE", "Let a node take no new work", {"--yes", "--confirm"}},
        {"node uncordon", "NODE", "Let a cordoned node take work again", {"--yes", "--confirm"}},
        {"node drain",
         "NODE",
         "Take a node out of service",
         {"--yes", "--confirm", "--unmanaged-too", "--local-data-too", "--grace", "--limit"}},
        {"node resume", "NODE", "Let a drained node work again", {"--yes", "--confirm"}},
        {"node reboot",
         "NODE",
         "Restart a node; if Quorate can't, you do it while it watches",
         {"--yes", "--confirm"}},
        {"node shutdown",
         "NODE",
         "Shut a node down; if Quorate can't, you do it while it watches",
         {"--yes", "--confirm"}},
        {"node clear-logs", "NODE", "Clear the service logs of a node", {"--yes", "--confirm"}},
        {"services", "", "List a cluster's workloads and warnings, if any", {}},
        {"redeploy", "KIND NAMESPACE/NAME", "Restart every instance of a workload", {"--yes"}},
    };
}

std::vector<CommandSpec> runCommands()
{
    return {
        {"package inspect",
         "FILE...",
         "Verify a package and show what it is",
         {"--sha256", "--keyring", "--package-version"}},
        {"package stage",
         "FILE...",
         "Put a package on every node",
         {"--sha256", "--keyring", "--package-version"}},
        {"package list", "", "List the packages on the nodes", {}},
        {"procedures", "", "List the procedures of the cluster's system, or all", {}},
        {"plan",
         "",
         "Make a plan",
         {"--procedure", "--package", "-o", "--reserve", "--backup-folder", "--param", "--nodes",
          "--sha256", "--keyring", "--package-version"}},
        {"simulate", "PLAN", "Try a plan on a model cluster with faults", {"--runs", "--seed"}},
        {"upgrade",
         "",
         "Carry out a plan",
         {"--plan", "--package", "--yes", "--accept", "--report"}},
        {"run list", "", "List the runs", {}},
        {"run show", "[RUN]", "Show a run, step by step", {}},
        {"run resume", "[RUN]", "Resume an existing run", {"--report"}},
        {"run pause", "[RUN]", "Pause a run where it is safe", {}},
        {"run cancel", "[RUN]", "End a run; what is open is closed first", {"--report"}},
        {"run retry", "[RUN]", "Repeat the step that failed", {"--step", "--report"}},
        {"run skip", "[RUN]", "Skip the current step", {"--step", "--report"}},
        {"run confirm", "[RUN]", "Mark the manual step as done", {"--step", "--report"}},
        {"run deny", "[RUN]", "Mark the manual step as not done", {"--step", "--report"}},
        {"run restored", "[RUN]", "Mark what a run left open as restored by hand", {}},
        {"run report", "[RUN]", "Write report.html, report.json and evidence.zip", {"--report"}},
    };
}

std::vector<CommandSpec> productCommands()
{
    return {
        {"product list", "", "Show which node has which product, differences first", {}},
        {"product add",
         "FILE...",
         "Install activation files on the nodes that lack them",
         {"--yes", "--dry-run"}},
        {"product remove",
         "FILE",
         "Remove an activation file from its nodes; a copy is kept",
         {"--nodes", "--yes", "--confirm"}},
        {"product parity", "", "Show what nodes do not have in common", {"--mend", "--yes"}},
        {"service list", "", "List services, or the workloads of a cluster that has some", {}},
        {"service properties", "SERVICE", "Show how a service is set", {}},
        {"service set",
         "SERVICE KEY=VALUE...",
         "Change properties; KEY= without a value empties it",
         {"--set", "--unset", "--redeploy", "--dry-run", "--yes"}},
        {"service redeploy", "SERVICE", "Restart a service, node by node", {"--yes"}},
        {"service front",
         "[URL|none]",
         "Put the cluster behind a web server, or show which one is in use",
         {"--dry-run", "--yes"}},
        {"service logs", "SERVICE", "Show a service's latest logs", {"--minutes"}},
        {"backup list",
         "",
         "List backups: on which node, how old, and which are local",
         {"--backup-folder"}},
        {"backup take",
         "[NODE]",
         "Take a backup and bring it and its key here",
         {"--backup-folder", "--yes"}},
        {"backup prune",
         "",
         "Remove old backups from the nodes; copies here stay",
         {"--keep", "--backup-folder", "--yes", "--confirm"}},
        {"replication show", "", "Show how servers replicate, and what is wrong with it", {}},
        {"replication set-up",
         "NODE",
         "Let NODE hand its settings to all others, tested in both directions",
         {"--passphrase-file", "--yes", "--confirm"}},
        {"replication take-apart", "", "Make every server stand-alone, replicas first", {"--yes"}},
        {"member list", "", "List the members, and nodes that could join", {}},
        {"member join",
         "NODE",
         "Let a node join; it loses its own data",
         {"--yes", "--dry-run", "--confirm"}},
        {"member remove",
         "NODE",
         "Remove a member, even one that is lost",
         {"--yes", "--dry-run", "--confirm"}},
        {"member replace",
         "NODE NEW",
         "Remove a member, then let another node join",
         {"--yes", "--dry-run", "--confirm"}},
    };
}

std::vector<CommandSpec> usageCommands()
{
    return {
        {"meter import",
         "FILE",
         "Import usage data: CSV, TSV, a FlexNet log or lmstat output",
         {"--zone", "--dates", "--date", "--column", "--encoding", "--database"}},
        {"meter sessions", "", "List sessions, or sum them up with --by", meterOptions({"--open"})},
        {"meter peaks", "", "Show the most that was in use at once", meterOptions({})},
        {"meter hosts", "", "Show which hosts were used, by how many and for how long",
         meterOptions({})},
        {"meter denials", "", "Show who was refused, and who did not get in",
         meterOptions({"--within"})},
        {"meter report", "", "Write peaks, use, denials and a forecast",
         meterOptions({"--within", "--licences"})},
        {"meter keep",
         "[DAYS]",
         "Set how many days individual sessions are kept; older ones become sums",
         {"--yes", "--zone", "--database"}},
        {"meter pools",
         "[POOL]",
         "Show or set how many licences pools have",
         {"--licences", "--from", "--zone", "--database", "--csv", "--pdf", "-o"}},
        {"verify", "EVIDENCE", "Check the evidence of a run, without a network", {}},
    };
}

} // namespace

const std::vector<CommandSpec>& commands()
{
    static const std::vector<CommandSpec> list = [] {
        std::vector<CommandSpec> all;
        for (const auto& part : {clusterCommands(), runCommands(), productCommands(),
                                 usageCommands(), certificateCommands()}) {
            all.insert(all.end(), part.begin(), part.end());
        }
        return all;
    }();
    return list;
}

} // namespace quorate::ctl
