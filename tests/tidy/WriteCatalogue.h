// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/language/Catalogue.h"

#include <QXmlStreamWriter>

namespace quorate::language {

/// `code` is a language code, such as "de".
inline QByteArray writeCatalogue(const Catalogue& catalogue, const QString& code)
{
    QByteArray ts;
    QXmlStreamWriter out(&ts);
    out.setAutoFormatting(true);
    out.writeStartDocument();
    out.writeDTD(QStringLiteral("\n<!DOCTYPE TS>"));
    out.writeStartElement(QStringLiteral("TS"));
    out.writeAttribute(QStringLiteral("version"), QStringLiteral("2.1"));
    out.writeAttribute(QStringLiteral("language"), code);
    out.writeAttribute(QStringLiteral("sourcelanguage"), QStringLiteral("en"));
    QString context;
    for (const Message& message : catalogue) {
        if (message.context != context) {
            if (!context.isEmpty()) {
                out.writeEndElement();
            }
            context = message.context;
            out.writeStartElement(QStringLiteral("context"));
            out.writeTextElement(QStringLiteral("name"), context);
        }
        const bool isCounted = message.source.contains(QLatin1String("%n"));
        out.writeStartElement(QStringLiteral("message"));
        if (isCounted) {
            out.writeAttribute(QStringLiteral("numerus"), QStringLiteral("yes"));
        }
        out.writeTextElement(QStringLiteral("source"), message.source);
        out.writeStartElement(QStringLiteral("translation"));
        if (message.texts.isEmpty()) {
            out.writeAttribute(QStringLiteral("type"), QStringLiteral("unfinished"));
        }
        if (isCounted) {
            for (const QString& text : message.texts) {
                out.writeTextElement(QStringLiteral("numerusform"), text);
            }
        } else {
            out.writeCharacters(message.texts.value(0));
        }
        out.writeEndElement();
        out.writeEndElement();
    }
    out.writeEndDocument();
    return ts;
}

} // namespace quorate::language
