// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/ItemCard.h"

#include "ui/common/widget/Card.h"
#include "ui/common/widget/Fold.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"

namespace quorate::ui {

StateMark lookOf(product::Mark mark)
{
    switch (mark) {
    case product::Mark::Good: return {Glyph::Check, Tone::Ok, {}};
    case product::Mark::Unknown: return {Glyph::Ring, Tone::Unknown, {}};
    case product::Mark::Warning: return {Glyph::Triangle, Tone::Warn, {}};
    case product::Mark::Bad: return {Glyph::Cross, Tone::Bad, {}};
    case product::Mark::Plain: break;
    }
    return {Glyph::None, Tone::Plain, {}};
}

KeyValueItem factOf(const QString& key, const product::MarkedText& value)
{
    const StateMark look = lookOf(value.mark);
    return {key, value.text.translated(), TextStyle::Body, look.tone, look.glyph};
}

ItemCard::ItemCard(const UiContext& context, QWidget* parent)
    : QWidget(parent)
{
    const Theme& theme = context.theme;
    auto* card = new Card(theme, {}, this);
    m_title = new TextLabel(theme, TextStyle::SentenceStrong, {}, card);
    m_title->setObjectName(QStringLiteral("itemTitle"));
    m_title->setWordWrap(true);
    m_actions = new ActionBar(theme, card);
    auto* head = new QHBoxLayout;
    head->setSpacing(theme.px(8));
    head->addWidget(m_title, 1);
    head->addWidget(m_actions);
    card->content()->addLayout(head);
    m_facts = new KeyValueList(theme, card);
    m_facts->setObjectName(QStringLiteral("itemFacts"));
    card->add(m_facts);
    m_properties = addPart(context, *card->content(), "itemProperties");
    m_events = addPart(context, *card->content(), "itemEvents");
    auto* column = flushLayout<QVBoxLayout>(this);
    column->addWidget(card);
    column->addStretch(1);
}

ItemCard::FoldedPart ItemCard::addPart(const UiContext& context, QLayout& column, const char* name)
{
    auto* actions = new ActionBar(context.theme, column.parentWidget());
    Fold* fold = addFold(context.theme, column, context.settings, name, {}, actions);
    auto* lines = new KeyValueList(context.theme, fold);
    lines->setObjectName(QLatin1String(name) + QLatin1String("List"));
    fold->add(lines);
    return {fold, actions, lines};
}

void ItemCard::setDetails(ItemDetails details)
{
    const auto showPart = [](const FoldedPart& shown, const ItemDetails::Part& part) {
        shown.fold->setVisible(!part.title.isEmpty());
        shown.fold->setTitle(part.title);
        shown.actions->setActions(part.actions);
        shown.lines->setItems(part.lines);
    };
    std::erase_if(details.facts, [](const KeyValueItem& fact) { return fact.value.isEmpty(); });
    m_title->setText(details.title);
    m_actions->setActions(details.actions);
    m_facts->setItems(details.facts);
    showPart(m_properties, details.properties);
    showPart(m_events, details.events);
    setVisible(!details.title.isEmpty());
}

} // namespace quorate::ui
