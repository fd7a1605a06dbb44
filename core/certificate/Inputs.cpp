// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Inputs.h"

#include "core/certificate/Files.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <iterator>

namespace quorate::certificate {
namespace {

bool hasKeyIn(const Inputs& inputs, const Certificate& one)
{
    return std::ranges::any_of(inputs, [&one](const Input& input) {
        return std::ranges::any_of(input.contents.keys,
                                   [&one](const PrivateKey& key) { return key.belongsTo(one); });
    });
}

bool hasOwnerIn(const Inputs& inputs, const PrivateKey& key)
{
    return std::ranges::any_of(inputs, [&key](const Input& input) {
        return std::ranges::any_of(input.contents.certificates,
                                   [&key](const Certificate& one) { return key.belongsTo(one); });
    });
}

/// A self-signed server certificate often calls itself a CA.
bool isForServer(const Certificate& one, const Inputs& inputs)
{
    return !one.isAuthority || !one.names.isEmpty() || hasKeyIn(inputs, one);
}

std::vector<Certificate> serversIn(const Inputs& inputs)
{
    std::vector<Certificate> servers;
    for (const Input& input : inputs) {
        std::ranges::copy_if(
            input.contents.certificates, std::back_inserter(servers),
            [&inputs](const Certificate& one) { return isForServer(one, inputs); });
    }
    return servers;
}

Text namesText(const std::vector<Certificate>& certificates)
{
    QStringList names;
    for (const Certificate& one : certificates) {
        names.append(one.name);
    }
    names.removeDuplicates();
    return Text::list(names);
}

Text serversText(const std::vector<Certificate>& servers)
{
    const Certificate& first = *std::ranges::min_element(servers, {}, &Certificate::notAfter);
    const qsizetype more = first.names.size() - first.names.count(first.name);
    const Text names =
        servers.size() == 1 && more > 0
            ? Text::tr("%1 and %n more names", "%1 and %n more name", more).arg(first.name)
            : namesText(servers);
    return Text::tr("%1, until %2").arg(names, toIso(first.notAfter).section(u'T', 0, 0));
}

Part keyPart(const Inputs& inputs, std::size_t at)
{
    const std::vector<PrivateKey>& keys = inputs[at].contents.keys;
    const std::vector<Certificate> servers = serversIn(inputs);
    const Text title = Text::tr("Private key");
    if (servers.empty()) {
        return {at, title, keys.front().kind};
    }
    if (std::ranges::any_of(keys, [&](const PrivateKey& key) { return hasOwnerIn(inputs, key); })) {
        return {at, title, Text::tr("Matches"), Part::Fit::Good};
    }
    if (std::ranges::all_of(servers,
                            [&](const Certificate& one) { return hasKeyIn(inputs, one); })) {
        return {at, title, Text::tr("Not needed"), Part::Fit::Spare};
    }
    return {at, title, Text::tr("Does not match"), Part::Fit::Bad};
}

Part otherPart(const Bundle& contents, std::size_t at)
{
    if (!contents.revocations.isEmpty() || contents.problems.empty()) {
        return {at, Text::tr("Other"), Text::tr("No certificate or key"), Part::Fit::Spare};
    }
    return {at, Text::tr("Other"), contents.problems.front().text, Part::Fit::Bad};
}

} // namespace

Result<Inputs> readInputs(const QStringList& paths, const Secret& password)
{
    Inputs inputs;
    for (const QString& path : paths) {
        auto contents = readFiles({path}, password);
        if (!contents) {
            return fail(std::move(contents).error());
        }
        inputs.push_back({QFileInfo(QDir::cleanPath(path)).fileName(), path, *std::move(contents)});
    }
    return inputs;
}

void addInputs(Inputs& inputs, Inputs more)
{
    std::erase_if(inputs, [&more](const Input& input) {
        return !input.path.isEmpty() && std::ranges::count(more, input.path, &Input::path) > 0;
    });
    const std::vector<Certificate> former = serversIn(inputs);
    if (!former.empty() && !serversIn(more).empty()) {
        for (Input& input : inputs) {
            std::erase_if(input.contents.certificates, [&former](const Certificate& one) {
                return std::ranges::count(former, one) > 0;
            });
            std::erase_if(input.contents.keys,
                          [&more](const PrivateKey& key) { return !hasOwnerIn(more, key); });
            input.contents.problems.clear();
        }
        std::erase_if(inputs, [](const Input& input) {
            return input.contents.certificates.empty() && input.contents.keys.empty()
                   && input.contents.revocations.isEmpty();
        });
    }
    std::ranges::move(more, std::back_inserter(inputs));
}

Bundle merged(const Inputs& inputs)
{
    Bundle all;
    for (const Input& input : inputs) {
        const Bundle& own = input.contents;
        Bundle copy{.certificates = own.certificates,
                    .problems = own.problems,
                    .isOrdered = own.isOrdered,
                    .isServed = own.isServed,
                    .revocations = own.revocations,
                    .ignored = own.ignored};
        for (const PrivateKey& key : own.keys) {
            copy.keys.push_back({key.pkcs8.clone(), key.kind, key.publicPart});
        }
        if (inputs.size() == 1) {
            return copy;
        }
        for (Problem& problem : copy.problems) {
            problem.text = Text::layout("%1: %2").arg(input.name, problem.text);
        }
        merge(all, std::move(copy));
    }
    return all;
}

std::vector<Part> partsOf(const Inputs& inputs)
{
    std::vector<Part> parts;
    std::vector<Part> chains;
    std::vector<Part> keys;
    std::vector<Part> others;
    for (std::size_t at = 0; at < inputs.size(); ++at) {
        const Bundle& contents = inputs[at].contents;
        std::vector<Certificate> servers;
        std::vector<Certificate> authorities;
        for (const Certificate& one : contents.certificates) {
            (isForServer(one, inputs) ? servers : authorities).push_back(one);
        }
        if (!servers.empty()) {
            parts.push_back({at, Text::tr("Certificate"), serversText(servers)});
        }
        if (!authorities.empty()) {
            chains.push_back({at, Text::tr("Chain"), namesText(authorities)});
        }
        if (!contents.keys.empty()) {
            keys.push_back(keyPart(inputs, at));
        } else if (contents.certificates.empty()) {
            others.push_back(otherPart(contents, at));
        }
    }
    for (const std::vector<Part>* later : {&chains, &keys, &others}) {
        parts.insert(parts.end(), later->begin(), later->end());
    }
    return parts;
}

std::optional<Certificate> rootAmong(const Inputs& inputs, const std::vector<Certificate>& chain)
{
    if (chain.empty() || chain.back().isSelfIssued) {
        return std::nullopt;
    }
    for (const Input& input : inputs) {
        for (const Certificate& one : input.contents.certificates) {
            if (one.isSelfIssued && one.subject == chain.back().issuer) {
                return one;
            }
        }
    }
    return std::nullopt;
}

const Input* strayKeyIn(const Inputs& inputs)
{
    const auto found = std::ranges::find_if(inputs, [&inputs](const Input& input) {
        return std::ranges::any_of(input.contents.keys, [&inputs](const PrivateKey& key) {
            return !hasOwnerIn(inputs, key);
        });
    });
    return found == inputs.end() ? nullptr : &*found;
}

} // namespace quorate::certificate
