// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/InputList.h"

#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"

#include <QGridLayout>
#include <QPushButton>

#include <algorithm>

namespace quorate::ui {

InputList::InputList(const Theme& theme, QWidget* parent)
    : ThemedWidget(theme, parent)
    , m_grid(new QGridLayout(this))
{
    setObjectName(QStringLiteral("importFiles"));
    setAccessibleName(tr("Files"));
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setColumnStretch(2, 1);
}

void InputList::setInputs(const certificate::Inputs& inputs, bool hasKey)
{
    using Fit = certificate::Part::Fit;
    std::vector<certificate::Part> parts = partsOf(inputs);
    if (hasKey && std::ranges::count(parts, Fit::Good, &certificate::Part::fit) == 0) {
        parts.push_back({inputs.size(), Text::tr("Private key"), Text::tr("Matches"), Fit::Good});
    }
    QStringList names;
    std::ranges::transform(inputs, std::back_inserter(names), &certificate::Input::name);
    if (parts != m_parts || names != m_names) {
        m_parts = std::move(parts);
        m_names = names;
        rebuild();
    }
}

void InputList::rebuild()
{
    discardWidgets(*m_grid);
    m_grid->setHorizontalSpacing(theme().px(20));
    m_grid->setVerticalSpacing(theme().px(8));
    int column = 0;
    for (const QString& title : {tr("Part"), tr("File"), tr("Contents")}) {
        m_grid->addWidget(
            new TextLabel(theme(), TextStyle::CaptionStrong, title, this, Tone::Muted), 0,
            column++);
    }
    int row = 0;
    for (const certificate::Part& part : m_parts) {
        addRow(part, ++row);
    }
    for (int at = 0; at < m_grid->count(); ++at) {
        m_grid->itemAt(at)->widget()->show(); // at once, so that the dialog can be measured
    }
}

void InputList::addRow(const certificate::Part& part, int row)
{
    using Fit = certificate::Part::Fit;
    const QString name = m_names.value(qsizetype(part.input), tr("Keychain"));
    m_grid->addWidget(new TextLabel(theme(), TextStyle::Body, part.title.translated(), this), row,
                      0);
    m_grid->addWidget(new ElidedLabel(theme(), name, this), row, 1);
    if (part.fit == Fit::Good || part.fit == Fit::Bad) {
        auto* verdict = new AttentionList(theme(), this);
        const bool isGood = part.fit == Fit::Good;
        verdict->setAccessibleName(part.title.translated());
        verdict->setItems({{.glyph = isGood ? Glyph::Check : Glyph::Cross,
                            .tone = isGood ? Tone::Ok : Tone::Bad,
                            .text = part.contents.translated()}});
        m_grid->addWidget(verdict, row, 2);
    } else {
        auto* contents = new TextLabel(theme(), TextStyle::Body, part.contents.translated(), this,
                                       part.fit == Fit::Spare ? Tone::Muted : Tone::Plain);
        contents->setWordWrap(true);
        m_grid->addWidget(contents, row, 2);
    }
    if (qsizetype(part.input) < m_names.size()) {
        auto* remove = new QPushButton(tr("Remove"), this);
        remove->setObjectName(QLatin1String("remove-") + name);
        remove->setProperty("kind", QStringLiteral("link"));
        remove->setAccessibleName(tr("Remove %1").arg(visibleText(name)));
        remove->setAutoDefault(false);
        m_grid->addWidget(remove, row, 3);
        connect(remove, &QPushButton::clicked, this,
                [this, input = part.input] { Q_EMIT removeRequested(input); });
    }
}

void InputList::onThemeChanged()
{
    rebuild();
    ThemedWidget::onThemeChanged();
}

} // namespace quorate::ui
