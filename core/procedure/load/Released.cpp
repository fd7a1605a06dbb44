// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/Released.h"

#include <span>

namespace quorate::procedure {
namespace {

struct ReleasedFile {
    const char* key;
    const char* sha256;
};

constexpr ReleasedFile kProceduresById[] = {
    {"cm-online", "18838abec3dcdcf5af60bf5c9f7369f29cddf7fed36edd54f062fc013e17867d"},
    {"kubernetes-node-maintenance",
     "788a0dfbc8ad03cccd8c611702347214607b2f7c3a77d25f674b8180e5038aa6"},
    {"mss-appliance", "3dc3bf877dc2474acf5a8c21709e67b298fca5ed47320ea7da79400a6e4f26a2"},
    {"mss-replicated", "1b123f3c1739abe36481cd9184a847faf9a5fe2145e6f7b15474872d3b550479"},
};

constexpr ReleasedFile kDefinitionsByDigest[] = {
    // mss-legacy, for mss-legacy-replicate, whose steps are unchanged
    {"b1ff52cde12cf80b7f3673b5c7a574569513c5e77ef47d8d9482286712605b3a",
     "745ef7379cdeefa559a237b82797adbca7751eb41966400ea3447b59877bfb7c"},
};

QByteArrayList releasedFiles(std::span<const ReleasedFile> files, const QByteArray& key)
{
    for (const ReleasedFile& file : files) {
        if (key == file.key) {
            return {QByteArray::fromHex(file.sha256)};
        }
    }
    return {};
}

} // namespace

QByteArrayList releasedProcedures(const ProcedureId& id)
{
    return releasedFiles(kProceduresById, id.value.toUtf8());
}

QByteArrayList releasedDefinitions(const QByteArray& digest)
{
    return releasedFiles(kDefinitionsByDigest, digest.toHex());
}

} // namespace quorate::procedure
