// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PackedJson.h"

#include "core/base/Json.h"

#include <QJsonDocument>

#include <zlib.h>

namespace quorate {
namespace {

constexpr QLatin1String kPackedField("packed");
constexpr int kUnpackedValuesMax = 2'000'000;

} // namespace

QJsonObject packedJson(const QJsonObject& object, qsizetype plainBytesMax)
{
    constexpr qsizetype kLengthBytes = 4; // qCompress puts them before zlib's stream
    const QByteArray text = QJsonDocument(object).toJson(QJsonDocument::Compact);
    if (text.size() <= plainBytesMax) {
        return object;
    }
    return {{kPackedField, QString::fromLatin1(qCompress(text).mid(kLengthBytes).toBase64())}};
}

bool isPacked(const QJsonObject& object) { return object.contains(kPackedField); }

Result<QJsonObject> unpackedJson(const QJsonObject& object)
{
    if (!isPacked(object)) {
        return object;
    }
    // qUncompress has no limit, so a few kilobytes could fill the memory.
    const QByteArray packed = QByteArray::fromBase64(object[kPackedField].toString().toLatin1());
    QByteArray text(kUnpackedBytesMax, Qt::Uninitialized);
    auto size = uLongf(text.size());
    if (uncompress(reinterpret_cast<Bytef*>(text.data()), &size,
                   reinterpret_cast<const Bytef*>(packed.constData()), uLong(packed.size()))
        != Z_OK) {
        return fail(ErrorKind::Protocol, QStringLiteral("bad-packed-json"),
                    Text::tr("The compressed data is damaged or too large"));
    }
    text.truncate(qsizetype(size));
    return parseJsonObject(text, {.bytesMax = kUnpackedBytesMax, .valuesMax = kUnpackedValuesMax});
}

} // namespace quorate
