// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/Activation.h"

#include <algorithm>

namespace quorate::product {
namespace {

/// Checks a file against the other selected files and against what the nodes have.
class ActivationJudge {
public:
    ActivationJudge(const std::vector<NodeProducts>& nodes, SystemKind system, TimePoint now)
        : m_nodes(nodes)
        , m_system(system)
        , m_now(now)
    {}

    JudgedActivation judge(const ChosenFile& chosen, const std::vector<JudgedActivation>& before)
    {
        JudgedActivation out;
        out.name = chosen.first;
        if (!chosen.second) {
            return refuse(std::move(out), chosen.second.error().message);
        }
        out.file = *chosen.second;
        const Activation& what = out.file->what;
        if (out.file->system && *out.file->system != m_system) {
            return refuse(std::move(out),
                          Text::tr("This file is not for %1").arg(displayName(m_system)));
        }
        if (what.validUntil && *what.validUntil <= m_now) {
            return refuse(std::move(out),
                          Text::tr("Expired on %1").arg(toIso(*what.validUntil).left(10)));
        }
        const bool twice = std::ranges::any_of(before, [&](const JudgedActivation& other) {
            return other.file && other.file->what.product == what.product
                   && other.file->what.version == what.version;
        });
        if (twice) {
            return refuse(std::move(out), Text::tr("Selected more than once"));
        }
        return compare(std::move(out));
    }

private:
    static JudgedActivation refuse(JudgedActivation out, const Text& why)
    {
        out.severity = Severity::Error;
        out.text = why;
        out.goesTo.clear();
        return out;
    }

    [[nodiscard]] JudgedActivation compare(JudgedActivation out) const
    {
        const Activation& what = out.file->what;
        std::optional<Version> replaced;
        for (const NodeProducts& node : m_nodes) {
            const Activation* newest = node.newest(what.product);
            if (node.error) {
                continue;
            }
            if (newest != nullptr && what.version < newest->version) {
                return refuse(std::move(out), Text::tr("%2 has the newer version %1. Installing an "
                                                       "older file beside it may disconnect users")
                                                  .arg(newest->version.toString(), node.name));
            }
            if (newest == nullptr || newest->version < what.version) {
                out.goesTo.push_back(node.node);
                replaced = newest != nullptr ? std::optional(newest->version) : replaced;
            }
        }
        if (out.goesTo.empty()) {
            return refuse(std::move(out), Text::tr("Already installed on every node"));
        }
        out.replaces = replaced;
        out.text = replaced
                       ? Text::tr("Supersedes %1, which may disconnect users until it is removed")
                             .arg(replaced->toString())
                       : Text::tr("New product");
        if (out.file->opaque) {
            out.severity = Severity::Warning;
            out.text = Text::sentences({out.text, Text::tr("Quorate can read only the name of this "
                                                           "file, so its expiry date is unknown")});
        }
        return out;
    }

    const std::vector<NodeProducts>& m_nodes;
    SystemKind m_system;
    TimePoint m_now;
};

bool mayBeBase(const Activation& what) { return what.kind != ProductKind::AddOn; }

/// Checks for a node that would have add-ons but no base product.
Text missingBase(const std::vector<JudgedActivation>& files, const std::vector<NodeProducts>& nodes)
{
    for (const NodeProducts& node : nodes) {
        const auto comesHere = [&node](const JudgedActivation& each) {
            return std::ranges::count(each.goesTo, node.node) > 0;
        };
        const bool anything = std::ranges::any_of(files, comesHere);
        const bool base = std::ranges::any_of(node.activations, mayBeBase)
                          || std::ranges::any_of(files, [&](const JudgedActivation& each) {
                                 return comesHere(each) && mayBeBase(each.file->what);
                             });
        if (anything && !base) {
            return Text::tr("These files are add-ons, and %1 has no base product. Include the "
                            "activation file of a base product")
                .arg(node.name);
        }
    }
    return {};
}

} // namespace

ActivationChoice judgeActivations(const std::vector<ChosenFile>& chosen,
                                  const std::vector<NodeProducts>& nodes, SystemKind system,
                                  TimePoint now)
{
    ActivationChoice choice;
    ActivationJudge judge(nodes, system, now);
    for (const ChosenFile& file : chosen) {
        choice.files.push_back(judge.judge(file, choice.files));
    }
    const auto silent = std::ranges::find_if(
        nodes, [](const NodeProducts& node) { return node.error.has_value(); });
    if (silent != nodes.end()) {
        choice.refusal = Text::tr("The products on %1 are unknown (%2). All nodes need the same "
                                  "products, so wait until it responds")
                             .arg(silent->name, silent->error->message);
    } else if (std::ranges::all_of(choice.files, [](const JudgedActivation& each) {
                   return each.goesTo.empty();
               })) {
        choice.refusal = Text::tr("None of these files can be installed");
    } else {
        choice.refusal = missingBase(choice.files, nodes);
    }
    return choice;
}

} // namespace quorate::product
