// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Os.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <qt_windows.h>

#include <aclapi.h>
#include <io.h>
#include <sddl.h>

#include <algorithm>
#include <array>
#include <numeric>

namespace quorate::os {
namespace {

bool isBroadGroup(PSID who)
{
    return std::ranges::any_of(
        std::array{WinWorldSid, WinAuthenticatedUserSid, WinBuiltinUsersSid, WinBuiltinGuestsSid,
                   WinInteractiveSid},
        [who](WELL_KNOWN_SID_TYPE group) { return IsWellKnownSid(who, group) != 0; });
}

/// What the access list grants to broad groups. No list grants everything.
ACCESS_MASK grantedToOthers(PACL list)
{
    ACCESS_MASK granted = list == nullptr ? GENERIC_ALL : 0;
    void* entry = nullptr;
    for (DWORD at = 0; list != nullptr && GetAce(list, at, &entry) != 0; ++at) {
        auto* allowed = static_cast<ACCESS_ALLOWED_ACE*>(entry);
        if (allowed->Header.AceType == ACCESS_ALLOWED_ACE_TYPE
            && (allowed->Header.AceFlags & INHERIT_ONLY_ACE) == 0
            && isBroadGroup(&allowed->SidStart)) {
            granted |= allowed->Mask;
        }
    }
    return granted;
}

} // namespace

bool syncFile(int handle) { return _commit(handle) == 0; }

void syncFolder(const QString& /*folder*/) {} // NTFS journals renames

QByteArray fileIdentity(const QString& path)
{
    const HANDLE file = CreateFileW(QDir::toNativeSeparators(path).toStdWString().c_str(), 0,
                                    FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                    OPEN_EXISTING, 0, nullptr);
    if (file == INVALID_HANDLE_VALUE) {
        return {};
    }
    BY_HANDLE_FILE_INFORMATION about{};
    GetFileInformationByHandle(file, &about);
    CloseHandle(file);
    return QByteArray::number(quint64(about.dwVolumeSerialNumber)) + ':'
           + QByteArray::number((quint64(about.nFileIndexHigh) << 32) | about.nFileIndexLow);
}

QString codePage(const QString& encoding)
{
    constexpr UINT kIso8859 = 28590;
    constexpr UINT kKoi8R = 20866;
    constexpr int kSize = 256;
    static const QRegularExpression numbered(
        QStringLiteral(R"(^(?:windows-?|cp|ibm|(iso-?8859-))(\d+)$)"));
    const QString name = encoding.toLower();
    const QRegularExpressionMatch match = numbered.match(name);
    const UINT page = name == u"koi8-r"
                          ? kKoi8R
                          : match.captured(2).toUInt() + (match.hasCaptured(1) ? kIso8859 : 0);
    CPINFO info{};
    if (page <= CP_THREAD_ACP || GetCPInfo(page, &info) == 0 || info.MaxCharSize != 1) {
        return {};
    }
    std::array<char, kSize> bytes{};
    std::iota(bytes.begin(), bytes.end(), '\0');
    std::array<wchar_t, kSize> characters{};
    return MultiByteToWideChar(page, 0, bytes.data(), kSize, characters.data(), kSize) == kSize
               ? QString::fromWCharArray(characters.data(), kSize)
               : QString();
}

void keepFromChildren(std::FILE* file)
{
    SetHandleInformation(reinterpret_cast<HANDLE>(_get_osfhandle(_fileno(file))),
                         HANDLE_FLAG_INHERIT, 0);
}

QFileDevice::Permissions permissionsOf(const QFileDevice& file)
{
    PACL list = nullptr;
    PSECURITY_DESCRIPTOR security = nullptr;
    const bool isRead =
        GetNamedSecurityInfoW(QDir::toNativeSeparators(file.fileName()).toStdWString().c_str(),
                              SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr, nullptr, &list,
                              nullptr, &security)
        == ERROR_SUCCESS;
    if (!isRead && !QFileInfo::exists(file.fileName())) {
        return {};
    }
    const ACCESS_MASK granted = grantedToOthers(list);
    LocalFree(security);
    QFileDevice::Permissions permissions = QFileDevice::ReadOwner | QFileDevice::WriteOwner;
    permissions.setFlag(QFileDevice::ReadOther,
                        (granted & (FILE_READ_DATA | GENERIC_READ | GENERIC_ALL)) != 0);
    permissions.setFlag(QFileDevice::WriteOther,
                        (granted & (FILE_WRITE_DATA | GENERIC_WRITE | GENERIC_ALL)) != 0);
    return permissions;
}

bool makePrivate(const QString& path)
{
    HANDLE token = nullptr;
    struct {
        TOKEN_USER user;
        std::array<char, SECURITY_MAX_SID_SIZE> sid;
    } owner{};
    DWORD size = 0;
    const bool isKnown = OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token) != 0
                         && GetTokenInformation(token, TokenUser, &owner, sizeof owner, &size) != 0;
    CloseHandle(token);
    wchar_t* user = nullptr;
    if (!isKnown || ConvertSidToStringSidW(owner.user.User.Sid, &user) == 0) {
        return false;
    }
    // Nothing is inherited from above (P), and a folder's contents inherit this entry (OICI).
    const std::wstring rule = std::wstring(L"D:P(A;") + (QFileInfo(path).isDir() ? L"OICI" : L"")
                              + L";FA;;;" + user + L")";
    LocalFree(user);
    PSECURITY_DESCRIPTOR security = nullptr;
    const bool isSet = ConvertStringSecurityDescriptorToSecurityDescriptorW(
                           rule.c_str(), SDDL_REVISION_1, &security, nullptr)
                           != 0
                       && SetFileSecurityW(QDir::toNativeSeparators(path).toStdWString().c_str(),
                                           DACL_SECURITY_INFORMATION, security)
                              != 0;
    LocalFree(security);
    return isSet;
}

} // namespace quorate::os
