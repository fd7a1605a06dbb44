// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/Kubeconfig.h"

#include "core/base/PlainFile.h"
#include "core/platform/kubernetes/config/KubeconfigReader.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

using procedure::yaml::Node;

/// A JSON file may be indented with tabs, which YAML does not allow. Each tab becomes one space, so
/// error positions stay correct.
QByteArray withoutTabs(const QByteArray& text)
{
    QByteArray out = text;
    bool inString = false;
    for (qsizetype at = 0; at < out.size(); ++at) {
        if (inString && out.at(at) == '\\') {
            ++at;
        } else if (out.at(at) == '"') {
            inString = !inString;
        } else if (out.at(at) == '\t' && !inString) {
            out[at] = ' ';
        }
    }
    return out;
}

bool isJson(const QByteArray& text)
{
    const auto first = std::find_if(text.begin(), text.end(), [](char c) {
        return c != ' ' && c != '\t' && c != '\r' && c != '\n';
    });
    return first != text.end() && *first == '{';
}

/// Overwrites all unshared strings in place.
void wipe(Node& node)
{
    if (node.text.isDetached()) {
        node.text.fill(QChar(0));
    }
    for (Node& item : node.items) {
        wipe(item);
    }
    for (auto& entry : node.entries) {
        wipe(entry.value);
    }
}

template <typename Named>
void addMissing(std::vector<Named>& to, const std::vector<Named>& from)
{
    for (const Named& candidate : from) {
        const bool isThere = std::any_of(
            to.begin(), to.end(), [&](const Named& known) { return known.name == candidate.name; });
        if (!isThere) {
            to.push_back(candidate);
        }
    }
}

template <typename Named>
const Named* find(const std::vector<Named>& list, const QString& name)
{
    const auto found = std::find_if(list.begin(), list.end(),
                                    [&](const Named& candidate) { return candidate.name == name; });
    return found != list.end() ? &*found : nullptr;
}

template <typename Named>
Text namesOf(const std::vector<Named>& list)
{
    constexpr std::size_t kShown = 8;
    QStringList names;
    for (const Named& entry : list) {
        if (names.size() >= qsizetype(kShown)) {
            names.append(QStringLiteral("… (%1)").arg(list.size()));
            break;
        }
        names.append(entry.name);
    }
    return names.isEmpty() ? Text::tr("none") : names.join(QStringLiteral(", "));
}

} // namespace

Result<Kubeconfig> Kubeconfig::parse(const QByteArray& text, const QString& fileName)
{
    if (text.trimmed().isEmpty()) { // clients treat it as a configuration without contexts
        Kubeconfig out;
        out.m_fileNames = fileName;
        out.m_notes.append(Text::tr("%1 is empty").arg(fileName));
        return out;
    }
    procedure::yaml::Limits limits;
    limits.bytesMax = KubeconfigLimits::kBytesMax;
    limits.depthMax = KubeconfigLimits::kDepthMax;
    limits.nodesMax = KubeconfigLimits::kValuesMax;
    limits.aliases = true;
    limits.tags = true;
    limits.moreDocuments = true;
    QByteArray yaml = isJson(text) ? withoutTabs(text) : text;
    auto root = procedure::yaml::parse(yaml, fileName, QStringLiteral("bad-kubeconfig"), limits);
    if (!root) {
        return fail(root.error());
    }
    auto out = KubeconfigReader(fileName).read(*root);
    wipe(*root);
    return out;
}

Result<Kubeconfig> Kubeconfig::load(const QString& file)
{
    auto text = readPlainFile(file, KubeconfigLimits::kBytesMax, "kubeconfig-unreadable");
    if (!text) {
        return fail(std::move(text).error());
    }
    auto out = parse(*text, file);
    wipeBytes(*text);
    return out;
}

Result<Kubeconfig> Kubeconfig::loadList(const QStringList& files)
{
    if (files.size() > KubeconfigLimits::kFilesMax) {
        return fail(ErrorKind::Validation, QStringLiteral("kubeconfig-list"),
                    Text::tr("The list has %1 kubeconfig files, but the limit is %2")
                        .arg(files.size())
                        .arg(KubeconfigLimits::kFilesMax),
                    Text::tr("Shorten the list in KUBECONFIG"));
    }
    Kubeconfig out;
    QStringList seen;
    for (const QString& name : files) {
        if (name.isEmpty() || seen.contains(name)) {
            continue;
        }
        seen.append(name);
        if (!QFileInfo::exists(name)) {
            out.m_notes.append(Text::tr("%1 does not exist and was skipped").arg(name));
            continue;
        }
        const auto read = load(name);
        if (!read) {
            return fail(read.error());
        }
        out.merge(*read);
    }
    if (out.m_fileNames.isEmpty()) {
        out.m_fileNames = seen.join(QStringLiteral(", "));
    }
    return out;
}

QStringList Kubeconfig::defaultFiles(const QProcessEnvironment& environment)
{
    const QString list = environment.value(QStringLiteral("KUBECONFIG"));
    if (!list.isEmpty()) {
        return list.split(QDir::listSeparator(), Qt::SkipEmptyParts);
    }
    const QString home = environment.value(QStringLiteral("HOME"), QDir::homePath());
    return {home + QStringLiteral("/.kube/config")};
}

void Kubeconfig::merge(const Kubeconfig& later)
{
    addMissing(m_contexts, later.m_contexts);
    addMissing(m_clusters, later.m_clusters);
    addMissing(m_users, later.m_users);
    if (m_currentContext.isEmpty()) {
        m_currentContext = later.m_currentContext;
    }
    m_notes += later.m_notes;
    m_fileNames += (m_fileNames.isEmpty() ? QString() : QStringLiteral(", ")) + later.m_fileNames;
}

Result<ResolvedContext> Kubeconfig::resolve(const QString& name) const
{
    const Place file{m_fileNames.isEmpty() ? QStringLiteral("kubeconfig") : m_fileNames, 0, 0};
    const QString wanted = name.isEmpty() ? m_currentContext : name;
    if (wanted.isEmpty()) {
        return fail(kubeconfigError(file, Text::tr("no current context is set"),
                                    Text::tr("Available contexts: %1").arg(namesOf(m_contexts))));
    }
    const KubeContext* context = find(m_contexts, wanted);
    if (context == nullptr) {
        return fail(kubeconfigError(file,
                                    Text::tr("context \"%1\" does not exist").arg(wanted.left(60)),
                                    Text::tr("Available contexts: %1").arg(namesOf(m_contexts))));
    }
    const KubeCluster* cluster = find(m_clusters, context->cluster);
    if (cluster == nullptr) {
        return fail(kubeconfigError(context->clusterPlace,
                                    Text::tr("context %1: cluster \"%2\" does not exist")
                                        .arg(context->name, context->cluster.left(60)),
                                    Text::tr("Available clusters: %1").arg(namesOf(m_clusters))));
    }
    static const KubeUser nobody;
    const KubeUser* user = context->user.isEmpty() ? &nobody : find(m_users, context->user);
    if (user == nullptr) {
        return fail(kubeconfigError(context->userPlace,
                                    Text::tr("context %1: user \"%2\" does not exist")
                                        .arg(context->name, context->user.left(60)),
                                    Text::tr("Available users: %1").arg(namesOf(m_users))));
    }
    return resolveContext(*context, *cluster, *user);
}

} // namespace quorate::platform::kubernetes
