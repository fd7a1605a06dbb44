// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/NamedFiles.h"

#include <algorithm>

namespace quorate::platform::kubernetes {

std::vector<NamedFile> namedFiles(const Kubeconfig& kubeconfig, const QString& context)
{
    std::vector<NamedFile> out;
    const auto add = [&out](const QString& path, const Place& place) {
        if (!path.isEmpty()) {
            out.push_back({path, place.file});
        }
    };
    const QString& wanted = context.isEmpty() ? kubeconfig.currentContext() : context;
    const auto found = std::ranges::find(kubeconfig.contexts(), wanted, &KubeContext::name);
    if (found == kubeconfig.contexts().end()) {
        return out;
    }
    const auto user = std::ranges::find(kubeconfig.users(), found->user, &KubeUser::name);
    if (user != kubeconfig.users().end()) {
        add(user->tokenFile, user->place);
        for (const Material* one : {&user->certificate, &user->key}) {
            add(one->data ? QString() : one->path, user->place);
        }
    }
    return out;
}

} // namespace quorate::platform::kubernetes
