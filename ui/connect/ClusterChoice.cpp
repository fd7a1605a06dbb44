// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/ClusterChoice.h"

#include "core/base/VisibleText.h"
#include "core/service/cluster/Environments.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>

namespace quorate::ui {

ClusterChoice::ClusterChoice(const Theme& theme, Offer offer, QWidget* parent)
    : QWidget(parent)
    , m_offer(std::move(offer))
{
    const service::ClusterEntry& entry = m_offer.entry;
    setObjectName(QStringLiteral("cluster-%1").arg(entry.title()));
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(4));
    column->addLayout(makeFields(theme));
    auto* below = new QVBoxLayout;
    below->setContentsMargins(m_chosen->sizeHint().width() + theme.px(8), 0, 0, 0);
    column->addLayout(below);

    m_state = new TextLabel(theme, TextStyle::Body, {}, this);
    m_state->setObjectName(QStringLiteral("clusterState"));
    QStringList settings;
    std::ranges::transform(m_offer.toReview, std::back_inserter(settings),
                           [](const QString& line) { return visibleText(line); });
    auto* review = new TextLabel(theme, TextStyle::Fixed, settings.join(u'\n'), this);
    for (TextLabel* label : {m_state, review}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        below->addWidget(label);
    }
    m_reviewed =
        new QCheckBox(tr("Accept these settings, which can run commands or weaken a check"), this);
    m_reviewed->setObjectName(QStringLiteral("acceptSettings"));
    below->addWidget(m_reviewed);
    review->setVisible(!settings.isEmpty());
    m_reviewed->setVisible(!settings.isEmpty());

    const bool isOpen = !entry.error && m_offer.kind != Kind::Settled;
    m_chosen->setChecked(isOpen);
    setOpen(isOpen);
    if (entry.error) {
        showState({Text::sentences({entry.error->message, entry.error->cure})}, Tone::Bad);
    } else {
        showState(m_offer.notes, m_offer.kind == Kind::New ? Tone::Warn : Tone::Muted);
    }
    connect(m_chosen, &QCheckBox::toggled, this, &ClusterChoice::changed);
    connect(m_name, &QLineEdit::textChanged, this, &ClusterChoice::changed);
    connect(m_continue, &QPushButton::clicked, this, &ClusterChoice::continueWanted);
}

QLayout* ClusterChoice::makeFields(const Theme& theme)
{
    const ClusterFile& file = m_offer.entry.file;
    const QString title = visibleText(m_offer.entry.title());
    m_chosen = new QCheckBox(this);
    m_chosen->setObjectName(QStringLiteral("clusterCheck"));
    m_chosen->setAccessibleName(tr("Connect %1").arg(title));
    m_name = new QLineEdit(m_offer.entry.title(), this);
    m_name->setObjectName(QStringLiteral("clusterName"));
    m_name->setAccessibleName(tr("Name of %1").arg(title));
    m_name->setCursorPosition(0);
    m_name->setFixedWidth(theme.px(190));
    m_environment = new QComboBox(this);
    m_environment->setObjectName(QStringLiteral("clusterEnvironment"));
    m_environment->setAccessibleName(tr("Environment of %1").arg(title));
    m_environment->addItem(service::displayName(Environment::Untagged).translated(),
                           int(Environment::Untagged));
    for (const Environment each : service::environmentChoices()) {
        if (each != Environment::Practice || each == file.environment) {
            m_environment->addItem(service::displayName(each).translated(), int(each));
        }
    }
    m_environment->setCurrentIndex(m_environment->findData(int(file.environment)));
    QStringList hosts;
    std::ranges::transform(file.nodes, std::back_inserter(hosts), &ClusterFileNode::name);
    auto* place = new ElidedLabel(
        theme, Text::join({m_offer.system, hosts.join(u", ")}, " · ").translated(), this);
    place->setTone(Tone::Muted);
    m_continue = new QPushButton(tr("Continue…"), this);
    m_continue->setObjectName(QStringLiteral("continueButton"));
    m_continue->setProperty("kind", QStringLiteral("secondary"));
    m_continue->setAutoDefault(false);
    m_continue->hide();

    auto* row = new QHBoxLayout;
    row->setSpacing(theme.px(8));
    row->addWidget(m_chosen);
    row->addWidget(m_name);
    row->addWidget(m_environment);
    row->addWidget(place, 1);
    row->addWidget(m_continue);
    return row;
}

void ClusterChoice::setOpen(bool isOpen)
{
    m_chosen->setEnabled(isOpen);
    m_reviewed->setEnabled(isOpen);
    m_name->setEnabled(isOpen && m_offer.kind == Kind::New);
    m_environment->setEnabled(isOpen && m_offer.kind == Kind::New);
}

void ClusterChoice::showState(const TextList& lines, Tone tone)
{
    m_state->setText(translated(lines).join(u'\n'));
    m_state->setTone(tone);
    m_state->setVisible(!lines.isEmpty());
}

bool ClusterChoice::isChosen() const { return m_chosen->isEnabled() && m_chosen->isChecked(); }

service::ClusterEntry ClusterChoice::entry() const
{
    service::ClusterEntry entry = m_offer.entry;
    entry.file.name = m_name->text().trimmed();
    entry.file.environment = static_cast<Environment>(m_environment->currentData().toInt());
    entry.isReviewed = m_reviewed->isChecked();
    return entry;
}

void ClusterChoice::showWorking()
{
    m_result.reset();
    m_continue->hide();
    setOpen(false);
    showState({Text::tr("Connecting…")}, Tone::Muted);
}

void ClusterChoice::showResult(const service::ImportedCluster& result)
{
    m_result = result;
    m_continue->setVisible(result.request.has_value());
    setOpen(result.error.has_value());
    const Tone ifDone = result.notes.isEmpty() ? Tone::Ok : Tone::Warn;
    showState(TextList{result.summary()} + result.notes, result.error ? Tone::Bad : ifDone);
}

} // namespace quorate::ui
