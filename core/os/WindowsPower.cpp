// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Workstation.h"

#include <QObject>

#include <qt_windows.h>

namespace quorate::os {
namespace {

LRESULT CALLBACK refuseEndOfSession(HWND window, UINT message, WPARAM first, LPARAM second)
{
    return message == WM_QUERYENDSESSION ? FALSE : DefWindowProcW(window, message, first, second);
}

/// Only a top-level window can object to a logoff, and quoratectl has none. This one stays hidden.
HWND makeObjector(const std::wstring& reason)
{
    WNDCLASSW kind{};
    kind.lpfnWndProc = refuseEndOfSession;
    kind.hInstance = GetModuleHandleW(nullptr);
    kind.lpszClassName = L"QuorateWork";
    RegisterClassW(&kind); // fails if it is registered already
    const HWND window = CreateWindowExW(0, kind.lpszClassName, L"Quorate", WS_OVERLAPPED, 0, 0, 0,
                                        0, nullptr, nullptr, kind.hInstance, nullptr);
    ShutdownBlockReasonCreate(window, reason.c_str());
    return window;
}

} // namespace

void keepAwake(const QString& reason, QObject* work)
{
    std::wstring text = reason.toStdWString();
    REASON_CONTEXT context{};
    context.Version = POWER_REQUEST_CONTEXT_VERSION;
    context.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
    context.Reason.SimpleReasonString = text.data();
    const HANDLE request = PowerCreateRequest(&context);
    PowerSetRequest(request, PowerRequestSystemRequired);
    PowerSetRequest(request, PowerRequestExecutionRequired); // for Modern Standby
    QObject::connect(work, &QObject::destroyed, work, [request, window = makeObjector(text)] {
        ShutdownBlockReasonDestroy(window);
        DestroyWindow(window);
        PowerClearRequest(request, PowerRequestExecutionRequired);
        PowerClearRequest(request, PowerRequestSystemRequired);
        CloseHandle(request);
    });
}

} // namespace quorate::os
