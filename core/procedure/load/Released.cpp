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
    // ciphertrust
    {"668ff5427ac6813f3ac1ed965f942e091da35ba517beefa55327e173806d618b",
     "798271b711220a61f3c5a0e8859e2966aa160e88f2abbfa4e9182900080ee395"},
    // etcd
    {"cc1fa33e5e7544c92481132a1b341ad1c0cba580de336ecd35baaf326f1cca77",
     "d410acf818b7e0a2f706998e294ac82e9b85ec2e8e520da9c16bde28c91a17b7"},
    // keepalived
    {"aa4797c04729c9a47ecb41ef3075064b126d76ef936deede4ed99b778f697a0a",
     "3b86e5e343b04a0b4db51e7f03b0d7cbf3d87bc128e8226485143839c74a2a4b"},
    // key-manager
    {"d4507487b875a2bf508fe90a8e1c2ad9ec3a075c66571f29ac55d9e0c0d353d0",
     "2b3143bb9f57d42e0d6009f902a10956beb53a91fc8d5d9d4d0150f796389225"},
    // mss-legacy
    {"dab38d1c930a98048d06b9f07ebbe025dd73442506223c54a05efdba820fa9cc",
     "745ef7379cdeefa559a237b82797adbca7751eb41966400ea3447b59877bfb7c"},
    // mss-linux
    {"0b58a48327477ef8316d09fdf42482eda2982e67aa2faeac4ab9f00c39583435",
     "ab84585ddea5212426845f4da245a761d8ff80506a26057ac6e4e3973cb3b728"},
    // mss-vm
    {"a00cca29eb0a8bf9b262928bada685d08c56127fb2b03c0b1c10fa09df964473",
     "c355b0bd7735d473511cb334a98c065b1bcef4a225018a6919ac2dc5ba818c6f"},
    // patroni
    {"d25c83173a65a184e9999e6cb605b3de406c4a994e492993858b2543f77752e6",
     "10058ccfdc6a9e2f8a205ea470433872b73fae31cfc73b8f7d6f806f9b49e953"},
    // pulse-secure
    {"1697ebb8fa64ad604bb7e2ed96d4bef225fd7ea8ffc649de2e4f73faf53cd7a6",
     "46002bdd1ddd13244005c48a21feda02991f4b29b6ed411d3b335df00ee3e2a4"},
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
