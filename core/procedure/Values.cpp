// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/Values.h"

#include "core/base/VisibleText.h"

#include <QRegularExpression>

namespace quorate::procedure {

QString secretPlaceholder(qsizetype number) { return u"[secret-%1]"_s.arg(number); }

bool isSecretPlaceholder(const QString& text)
{
    static const QRegularExpression form(uR"(\A\[secret-\d+\]\z)"_s);
    return form.match(text).hasMatch();
}

Text valueProblem(const ValueSpec& spec, const QString& text)
{
    if (isSecretPlaceholder(text)) {
        return {}; // the secret itself has passed
    }
    if (text.size() > kCapturedMax) {
        return Text::tr("\"%1\" must have at most %2 characters")
            .arg(spec.title, QString::number(kCapturedMax));
    }
    if (visibleLines(text) != text) {
        return Text::tr("\"%1\" must not contain control characters").arg(spec.title);
    }
    if (spec.format.isEmpty()) {
        return text.isEmpty() ? Text::tr("\"%1\" must not be empty").arg(spec.title) : Text();
    }
    const QRegularExpression format(QRegularExpression::anchoredPattern(spec.format),
                                    QRegularExpression::DotMatchesEverythingOption);
    return format.match(text).hasMatch()
               ? Text()
               : Text::tr("\"%1\" must match the pattern %2").arg(spec.title, spec.format);
}

bool isAffirmative(const QString& text)
{
    const QString lower = text.trimmed().toLower();
    return !lower.isEmpty() && lower != QLatin1String("no") && lower != QLatin1String("false");
}

} // namespace quorate::procedure
