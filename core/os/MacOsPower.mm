// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Workstation.h"

#include <QObject>

#import <Foundation/Foundation.h>

namespace quorate::os {

void keepAwake(const QString& reason, QObject* work)
{
    @autoreleasepool {
        id<NSObject> activity =
            [[[NSProcessInfo processInfo] beginActivityWithOptions:NSActivityUserInitiated
                                                            reason:reason.toNSString()] retain];
        QObject::connect(work, &QObject::destroyed, work, [activity] {
            [[NSProcessInfo processInfo] endActivity:activity];
            [activity release];
        });
    }
}

} // namespace quorate::os
