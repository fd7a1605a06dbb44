// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/NeedBar.h"

#include "ui/cluster/StateWords.h"

#include <algorithm>

namespace quorate::ui {

bool isLow(const Theme& theme, const QWidget& widget)
{
    constexpr int kRoomy = 600; // pixels at 100 %
    return widget.window()->height() < theme.px(kRoomy);
}

NeedBar::NeedBar(const UiContext& context, IsShown isShown, QWidget* parent)
    : NoticeBar(context.theme, parent)
    , m_context(context)
    , m_isShown(std::move(isShown))
{
    setObjectName(QStringLiteral("needBar"));
    connect(&context.attention, &service::Attention::changed, this, &NeedBar::refresh);
    connect(this, &NoticeBar::actionChosen, this, [this] {
        if (const auto need = m_need) { // copy: m_need changes while it is handled
            Q_EMIT needChosen(*need);
        }
    });
}

void NeedBar::refresh()
{
    const auto& needs = m_context.attention.needs();
    const auto first =
        std::ranges::find_if(needs, [this](const service::Need& need) { return !m_isShown(need); });
    if (first == needs.end()) {
        m_need.reset();
        setNotice(Glyph::None, Tone::Plain, {});
        return;
    }
    m_need = *first;
    const auto* of = m_context.clusters.service(first->cluster);
    const QString name = of != nullptr ? clusterName(m_context.clusters, of->status()->identity)
                                       : first->clusterName;
    const bool isBrief = isLow(m_context.theme, *this);
    QString text = isBrief ? QStringLiteral("%1: %2").arg(name, first->title)
                           : QStringLiteral("%1: %2. %3").arg(name, first->title, first->text);
    if (needs.size() > 1 && !isBrief) {
        text += QLatin1Char(' ')
                + (needs.size() == 2 ? tr("One more thing needs you.")
                                     : tr("%1 more things need you.").arg(needs.size() - 1));
    }
    setNotice(first->severity == Severity::Error ? Glyph::Cross : Glyph::Triangle,
              first->severity == Severity::Error ? Tone::Bad : Tone::Warn, text, first->action);
}

} // namespace quorate::ui
