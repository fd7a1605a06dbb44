// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/language/Catalogue.h"

#include <QXmlStreamReader>

#include <algorithm>

namespace quorate::language {
namespace {

QStringList readTranslation(QXmlStreamReader& in)
{
    const bool isUnfinished = in.attributes().hasAttribute(QLatin1String("type"));
    QStringList texts;
    QString single;
    while (!in.atEnd() && in.readNext() != QXmlStreamReader::EndElement) {
        if (in.isStartElement()) { // <numerusform>
            texts.append(in.readElementText());
        } else if (in.isCharacters()) {
            single += in.text();
        }
    }
    if (texts.isEmpty()) {
        texts.append(single);
    }
    return isUnfinished || texts.contains(QString()) ? QStringList() : texts;
}

} // namespace

Result<Catalogue> readCatalogue(const QByteArray& ts)
{
    Catalogue catalogue;
    QXmlStreamReader in(ts);
    QString context;
    while (!in.atEnd()) {
        if (in.readNext() != QXmlStreamReader::StartElement) {
            continue;
        }
        if (in.name() == QLatin1String("name")) {
            context = in.readElementText();
        } else if (in.name() == QLatin1String("source")) {
            catalogue.push_back({.context = context, .source = in.readElementText()});
        } else if (in.name() == QLatin1String("translation") && !catalogue.empty()) {
            catalogue.back().texts = readTranslation(in);
        }
    }
    if (in.hasError()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-catalogue"),
                    QStringLiteral("Line %1 of the translations cannot be read: %2")
                        .arg(in.lineNumber())
                        .arg(in.errorString()));
    }
    return catalogue;
}

} // namespace quorate::language
