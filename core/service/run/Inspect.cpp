// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/run/Inspect.h"

#include "core/platform/feature/Inspections.h"
#include "core/service/shared/SharedChecks.h"

#include <QPointer>

namespace quorate::service {

Async<procedure::Inspection> inspect(Context& context, ClusterService& cluster,
                                     const procedure::InspectionRequest& request,
                                     const std::stop_token& stop)
{
    using procedure::Inspection;
    const auto inspections = cluster.platform().offered<platform::Inspections>();
    if (!inspections) {
        return inspections.error().code == QLatin1String("not-offered")
                   ? ready<Inspection>(Inspection{})
                   : ready<Inspection>(fail(inspections.error()));
    }
    return andThen((*inspections)->inspect(request, stop),
                   [&context, service = QPointer(&cluster), request](const Inspection& own) {
                       return service ? withSharedChecks(context, *service, request, own)
                                      : ready<Inspection>(fail(cancelledError()));
                   });
}

} // namespace quorate::service
