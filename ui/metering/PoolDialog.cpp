// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/PoolDialog.h"

#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"
#include "ui/metering/UsageWords.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <cmath>

namespace quorate::ui {
namespace {

constexpr int kPoolWidth = 460;

/// Shows `words` translated and stores the originals as item data.
QComboBox* choiceOf(const QStringList& words, const QString& chosen, QWidget* parent)
{
    auto* combo = new QComboBox(parent);
    combo->addItem(PoolDialog::tr("Unknown"), QString());
    for (const QString& word : words) {
        combo->addItem(termWord(word), word);
    }
    combo->setCurrentIndex(std::max(combo->findData(chosen), 0));
    return combo;
}

} // namespace

PoolDialog::PoolDialog(const UiContext& context, MeteringController& controller,
                       report::PoolUse use, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_controller(controller)
    , m_use(std::move(use))
{
    setObjectName(QStringLiteral("poolDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Licences for %1").arg(m_use.name));
    const Theme& theme = context.theme;
    setMinimumWidth(theme.px(kPoolWidth));
    auto* column = new QVBoxLayout(this);
    const int margin = theme.px(20);
    column->setContentsMargins(margin, margin, margin, theme.px(16));
    column->setSpacing(theme.px(12));
    column->addWidget(makeFields());
    m_meaning = new TextLabel(theme, TextStyle::Body, {}, this, Tone::Muted);
    m_meaning->setObjectName(QStringLiteral("poolMeaning"));
    m_meaning->setWordWrap(true);
    m_meaning->setMinimumHeight(theme.px(60)); // three lines, so the fields do not shift
    column->addWidget(m_meaning);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    cancel->setAutoDefault(false);
    m_set = new QPushButton(tr("Save"), this);
    m_set->setObjectName(QStringLiteral("setPoolButton"));
    m_set->setProperty("kind", QStringLiteral("primary"));
    buttons->addWidget(cancel);
    buttons->addWidget(m_set);
    column->addLayout(buttons);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_set, &QPushButton::clicked, this, &PoolDialog::keep);
    connect(m_licences, &QLineEdit::textChanged, this, &PoolDialog::showMeaning);
    showMeaning();
}

QWidget* PoolDialog::makeFields()
{
    auto* fields = new QWidget(this);
    auto* form = new QFormLayout(fields);
    form->setContentsMargins(0, 0, 0, 0);
    form->setSpacing(m_context.theme.px(8));
    const metering::PoolTerms& terms = m_use.terms;
    m_licences =
        new QLineEdit(m_use.licences > 0 ? QString::number(m_use.licences) : QString(), fields);
    m_licences->setObjectName(QStringLiteral("poolLicencesEdit"));
    m_type = choiceOf(
        {QStringLiteral("production"), QStringLiteral("evaluation"), QStringLiteral("pre-release")},
        terms.type, fields);
    m_number = new QLineEdit(terms.number, fields);
    m_version = new QLineEdit(terms.version, fields);
    m_version->setObjectName(QStringLiteral("poolVersionEdit"));
    m_enforcement = choiceOf({QStringLiteral("concurrent"), QStringLiteral("non-concurrent")},
                             terms.enforcement, fields);
    const bool isOfCluster = !metering::PoolKey::from(m_use.pool).cluster.isEmpty();
    const std::vector<std::pair<QString, QWidget*>> rows{{tr("Number of licences"), m_licences},
                                                         {tr("Type"), m_type},
                                                         {tr("Licence number"), m_number},
                                                         {tr("Major version"), m_version},
                                                         {tr("Enforcement"), m_enforcement}};
    for (const auto& [label, field] : rows) {
        field->setAccessibleName(label);
        form->addRow(label, field);
        if (isOfCluster && field != m_licences) {
            field->setEnabled(false);
            field->setToolTip(tr("Reported by the cluster"));
        }
    }
    auto* scope = new TextLabel(m_context.theme, TextStyle::Caption,
                                m_use.licences > 0 ? tr("Applies from now on.")
                                                   : tr("Also applies to past usage."),
                                fields, Tone::Muted);
    form->insertRow(1, QString(), scope);
    return fields;
}

int PoolDialog::licences() const { return std::max(m_licences->text().trimmed().toInt(), 0); }

void PoolDialog::showMeaning()
{
    const int round = ++m_round;
    const int wanted = licences();
    m_set->setEnabled(wanted > 0);
    if (wanted == 0) {
        m_meaning->setText(tr("Enter a whole number of 1 or more."));
        return;
    }
    deliver(m_controller.whatIf(wanted, m_use.pool), this,
            [this, round, wanted](const Result<metering::WhatIf>& found) {
                if (round != m_round || !found) {
                    return;
                }
                const auto threshold = qint64(std::ceil(report::kNearlyFull * wanted));
                m_meaning->setText(
                    sentences({tr("Peak usage was %1.").arg(numberText(m_use.peak)),
                               report::whatIfText(wanted, *found).translated(),
                               tr("Warning threshold: %1.").arg(numberText(threshold))}));
            });
}

void PoolDialog::keep()
{
    const bool isOfCluster = !metering::PoolKey::from(m_use.pool).cluster.isEmpty();
    const metering::PoolTerms typed{.pool = m_use.pool,
                                    .type = m_type->currentData().toString(),
                                    .number = m_number->text().trimmed(),
                                    .version = m_version->text().trimmed(),
                                    .enforcement = m_enforcement->currentData().toString()};
    m_controller.setPool({m_use.pool, m_context.clock.now().time_since_epoch().count(), licences()},
                         isOfCluster ? m_use.terms : typed);
    accept();
}

} // namespace quorate::ui
