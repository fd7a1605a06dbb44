// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/TypedText.h"

#include <QJsonDocument>
#include <QStringDecoder>

namespace quorate {

QByteArray asPlainUtf8(const QByteArray& bytes)
{
    QByteArray out = bytes;
    if (bytes.startsWith("\xff\xfe") || bytes.startsWith("\xfe\xff")) {
        out = QString(QStringDecoder(QStringDecoder::Utf16)(bytes)).toUtf8();
    } else if (bytes.startsWith("\xef\xbb\xbf")) {
        out.remove(0, 3);
    }
    return out.contains('\r') ? out.replace("\r\n", "\n").replace('\r', '\n') : out;
}

Result<QJsonObject> parseTypedJson(const QByteArray& bytes, const JsonLimits& limits)
{
    const QByteArray utf8 = asPlainUtf8(bytes);
    if (utf8.trimmed().isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("not-json"),
                    Text::tr("the file is empty"));
    }
    auto object = parseJsonObject(utf8, limits);
    if (object || checkLimits(utf8, limits)) {
        return object; // within the limits from here on
    }
    QJsonParseError error;
    QJsonDocument::fromJson(utf8, &error);
    if (error.error == QJsonParseError::NoError) {
        return object; // JSON, but not an object
    }
    const QString before = QString::fromUtf8(utf8.left(std::max(error.offset - 1, 0)));
    return fail(ErrorKind::Validation, QStringLiteral("not-json"),
                Text::tr("line %1, column %2: %3")
                    .arg(before.count(u'\n') + 1)
                    .arg(before.size() - before.lastIndexOf(u'\n'))
                    .arg(error.errorString()),
                Text::tr("Correct the file at this position"));
}

} // namespace quorate
