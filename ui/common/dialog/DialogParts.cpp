// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/dialog/DialogParts.h"

#include "core/base/VisibleText.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTimer>
#include <QToolButton>

namespace quorate::ui {
namespace {

constexpr int kWidth = 460;
constexpr int kTableWidth = 640;
constexpr int kBesideFingerprint = 200; ///< the keys of the table and the margins
constexpr int kDetailsHeight = 140;
constexpr Seconds kFollowInterval{1};
constexpr auto kConsentName = "consent-"; ///< object name prefix; the id follows

/// Puts a two-line fingerprint on one line, if the window is wide enough for it and `beside`.
void joinIfItFits(TextLabel& label, QWidget& dialog, int beside)
{
    const QString whole = label.text().replace(u'\n', u':');
    const int width = label.fontMetrics().horizontalAdvance(whole) + beside;
    if (dialog.parentWidget() != nullptr && width <= dialog.parentWidget()->window()->width()) {
        label.setText(whole);
        dialog.setMinimumWidth(width);
    }
}
Glyph glyphOf(Tone tone)
{
    switch (tone) {
    case Tone::Plain:
    case Tone::Muted: return Glyph::None;
    case Tone::Accent: return Glyph::Info;
    case Tone::Ok: return Glyph::Check;
    case Tone::Warn: return Glyph::Triangle;
    case Tone::Bad: return Glyph::Cross;
    case Tone::Unknown: return Glyph::Ring;
    }
    return Glyph::None;
}

/// Keeps the quorum sentence and the accept button up to date while the dialog is open.
void followCluster(QDialog& dialog, const Confirmation& question, QPushButton& accept,
                   const QLineEdit* field)
{
    auto* notice = dialog.findChild<NoticeBar*>(QStringLiteral("quorumNotice"));
    if (!question.now || notice == nullptr) {
        return;
    }
    auto* timer = new QTimer(&dialog);
    QObject::connect(timer, &QTimer::timeout, &dialog, [question, notice, field, &accept] {
        const auto [sentence, refusal] = question.now();
        const Tone tone = refusal.isEmpty() ? question.quorumTone : Tone::Bad;
        notice->setNotice(glyphOf(tone), tone, refusal.isEmpty() ? sentence : refusal);
        accept.setEnabled(
            refusal.isEmpty()
            && (field == nullptr || field->text().trimmed() == question.typedName.trimmed()));
    });
    timer->start(kFollowInterval);
}

} // namespace

PlainDialog::PlainDialog(const Theme& theme, QWidget* parent, const QString& title, Tone tone)
    : QDialog(parent)
    , m_theme(theme)
{
    setWindowTitle(visibleText(title));
    setMinimumWidth(theme.px(kWidth));
    auto* column = new QVBoxLayout(this);
    const int margin = theme.px(20);
    column->setContentsMargins(margin, margin, margin, theme.px(16));
    column->setSpacing(theme.px(12));
    auto* head = new QHBoxLayout;
    head->setSpacing(theme.px(10));
    if (glyphOf(tone) != Glyph::None) {
        auto* glyph = new QLabel(this);
        glyph->setPixmap(
            glyphPixmap(glyphOf(tone), theme.color(tone), theme.px(16), devicePixelRatioF()));
        glyph->setAccessibleName(glyphWord(glyphOf(tone)));
        head->addWidget(glyph);
    }
    auto* label = new TextLabel(theme, TextStyle::SentenceStrong, title, this);
    label->setWordWrap(true);
    head->addWidget(label, 1);
    column->addLayout(head);
    auto* body = new QWidget(this);
    m_body = flushLayout<QVBoxLayout>(body, theme.px(10));
    m_body->setAlignment(Qt::AlignTop);
    column->addWidget(new PageScroll(body, this), 1); // the buttons stay visible
    m_pinned = new QVBoxLayout;
    column->addLayout(m_pinned);
    column->addSpacing(theme.px(4));
    m_buttons = new QHBoxLayout;
    m_buttons->setSpacing(theme.px(8));
    m_buttons->addStretch(1);
    column->addLayout(m_buttons);
}

void PlainDialog::addText(const QString& given, Tone tone)
{
    const QString text = visibleLines(given);
    if (text.isEmpty()) {
        return;
    }
    auto* label = new TextLabel(m_theme, TextStyle::Body, text, this, tone);
    label->setWordWrap(true);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_body->addWidget(label);
    setAccessibleDescription(accessibleDescription().isEmpty()
                                 ? text
                                 : accessibleDescription() + QLatin1Char(' ') + text);
}

void PlainDialog::addTable(const DialogTable& table)
{
    if (table.rows.empty()) {
        return;
    }
    setMinimumWidth(m_theme.px(kTableWidth));
    auto* owner = new QWidget(this);
    owner->setObjectName(QStringLiteral("dialogTable"));
    auto* grid = new QGridLayout(owner);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(m_theme.px(16));
    grid->setVerticalSpacing(m_theme.px(6));
    static const QRegularExpression fingerprint(
        QStringLiteral("^([0-9A-F]{2}[:\n]){31}[0-9A-F]{2}$"));
    const auto addRow = [&](const QStringList& cells, int row, TextStyle style, Tone tone) {
        for (int column = 0; column < cells.size(); ++column) {
            const bool isPrint = fingerprint.match(cells.at(column)).hasMatch();
            auto* label = new TextLabel(m_theme, isPrint ? TextStyle::Fixed : style,
                                        cells.at(column), owner, tone);
            // Keys stay on one line.
            label->setWordWrap(!isPrint && (column > 0 || !table.head.isEmpty()));
            if (isPrint && table.head.isEmpty()) {
                joinIfItFits(*label, *this, m_theme.px(kBesideFingerprint));
            }
            label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
            label->setTextInteractionFlags(Qt::TextSelectableByMouse);
            grid->addWidget(label, row, column);
            grid->setColumnStretch(
                column, std::max(grid->columnStretch(column), int(cells.at(column).size())));
        }
    };
    addRow(table.head, 0, TextStyle::CaptionStrong, Tone::Muted);
    for (size_t row = 0; row < table.rows.size(); ++row) {
        addRow(table.rows[row], int(row) + 1, TextStyle::Body, Tone::Plain);
    }
    m_body->addWidget(owner);
}
void PlainDialog::addDetails(const QString& given)
{
    if (given.isEmpty()) {
        return;
    }
    const QString details = visibleLines(given); // it may be pasted into a terminal
    auto* toggle = new QToolButton(this);
    toggle->setObjectName(QStringLiteral("detailsButton"));
    toggle->setText(tr("Details"));
    toggle->setCheckable(true);
    toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    toggle->setIcon(m_theme.icon(Glyph::ChevronRight, Tone::Muted));
    auto* copy = new QToolButton(this);
    copy->setObjectName(QStringLiteral("copyDetailsButton"));
    copy->setText(tr("Copy"));
    copy->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    copy->setIcon(m_theme.icon(Glyph::Copy, Tone::Muted));
    auto* row = new QHBoxLayout;
    row->addWidget(toggle);
    row->addWidget(copy);
    row->addStretch(1);
    m_body->addLayout(row);
    auto* text = new QPlainTextEdit(details, this);
    text->setObjectName(QStringLiteral("detailsText"));
    text->setAccessibleName(tr("Details"));
    text->setReadOnly(true);
    text->setFont(m_theme.font(TextStyle::Fixed));
    text->setFixedHeight(m_theme.px(kDetailsHeight));
    text->hide();
    m_body->addWidget(text);
    connect(toggle, &QToolButton::toggled, this, [this, toggle, text](bool isOpen) {
        toggle->setIcon(
            m_theme.icon(isOpen ? Glyph::ChevronDown : Glyph::ChevronRight, Tone::Muted));
        text->setVisible(isOpen);
        PageScroll::letGrow(text);
        adjustSize();
    });
    connect(copy, &QToolButton::clicked, this,
            [details] { QGuiApplication::clipboard()->setText(details); });
}

QLineEdit* PlainDialog::addField(const QString& label, const QString& objectName, bool isPinned)
{
    auto* field = new QLineEdit(this);
    field->setObjectName(objectName);
    field->setAccessibleName(label);
    auto* words = new TextLabel(m_theme, TextStyle::Body, captionOf(label), this);
    words->setWordWrap(true);
    words->setBuddy(field);
    QVBoxLayout* place = isPinned ? m_pinned : m_body;
    place->addWidget(words);
    place->addWidget(field);
    return field;
}

void PlainDialog::addWidget(QWidget* widget) { m_body->addWidget(widget); }

QPushButton* PlainDialog::addAnswer(const QString& words, int result, const QString& objectName)
{
    auto* button = new QPushButton(captionOf(words), this);
    button->setObjectName(objectName);
    button->setAutoDefault(false);
    m_buttons->addWidget(button);
    connect(button, &QPushButton::clicked, this, [this, result] { done(result); });
    return button;
}

void PlainDialog::setCheck(std::function<QString()> problem)
{
    m_problem = std::move(problem);
    m_notice = new NoticeBar(m_theme, this);
    m_notice->setObjectName(QStringLiteral("answerNotice"));
    m_body->addWidget(m_notice);
}

void PlainDialog::done(int result)
{
    const QString problem = m_problem && result == Accepted ? m_problem() : QString();
    if (problem.isEmpty()) {
        QDialog::done(result);
        return;
    }
    m_notice->setNotice(Glyph::Cross, Tone::Bad, problem);
    if (auto* field = findChild<QLineEdit*>();
        field != nullptr && field->echoMode() == QLineEdit::Password) {
        field->selectAll(); // it cannot be corrected unseen
        field->setFocus();
    }
    PageScroll::letGrow(m_notice);
    adjustSize();
}

QDialog* makeConfirmDialog(const Theme& theme, QWidget* parent, const Confirmation& question)
{
    auto* dialog = new PlainDialog(theme, parent, question.title, Tone::Plain);
    dialog->setObjectName(QStringLiteral("confirmDialog"));
    if (!question.risks.isEmpty()) {
        auto* risks = new NoticeBar(theme, dialog);
        risks->setObjectName(QStringLiteral("riskNotice"));
        risks->setNotice(Glyph::Triangle, question.destructive ? Tone::Bad : Tone::Warn,
                         question.risks.join(QLatin1String("\n\n")));
        dialog->addWidget(risks);
    }
    if (!question.quorumSentence.isEmpty()) {
        auto* notice = new NoticeBar(theme, dialog);
        notice->setObjectName(QStringLiteral("quorumNotice"));
        notice->setNotice(glyphOf(question.quorumTone), question.quorumTone,
                          question.quorumSentence);
        dialog->addWidget(notice);
        dialog->setAccessibleDescription(visibleText(question.quorumSentence));
    }
    dialog->addText(question.consequence);
    dialog->addTable(question.table);
    for (const Consent& consent : question.consents) {
        auto* check = new QCheckBox(captionOf(consent.text), dialog);
        check->setObjectName(QLatin1String(kConsentName) + consent.id);
        dialog->addWidget(check);
    }
    dialog->addDetails(question.whatIsSent);
    QLineEdit* field = nullptr;
    if (!question.typedName.isEmpty()) {
        field = dialog->addField(PlainDialog::tr("Type %1 to confirm:").arg(question.typedName),
                                 QStringLiteral("typedNameField"), true);
    }
    QPushButton* cancel =
        dialog->addAnswer(question.decline.isEmpty() ? PlainDialog::tr("Cancel") : question.decline,
                          QDialog::Rejected, QStringLiteral("cancelButton"));
    QPushButton* accept =
        dialog->addAnswer(question.action, QDialog::Accepted, QStringLiteral("confirmButton"));
    accept->setProperty("kind", question.destructive ? QStringLiteral("danger")
                                                     : QStringLiteral("primary"));
    accept->setDefault(!question.destructive); // Enter alone must not confirm a destructive change
    // The focus starts outside the text, which would otherwise scroll past the risks.
    (question.destructive || !question.risks.isEmpty() ? cancel : accept)->setFocus();
    if (field != nullptr) {
        accept->setEnabled(false);
        field->setFocus();
        QObject::connect(field, &QLineEdit::textChanged, accept,
                         [accept, name = question.typedName](const QString& text) {
                             accept->setEnabled(text.trimmed() == name.trimmed());
                         });
    }
    followCluster(*dialog, question, *accept, field);
    return dialog;
}

QStringList givenConsents(const QDialog& dialog)
{
    QStringList given;
    for (const QCheckBox* check : dialog.findChildren<QCheckBox*>()) {
        if (check->isChecked() && check->objectName().startsWith(QLatin1String(kConsentName))) {
            given.append(check->objectName().mid(int(qstrlen(kConsentName))));
        }
    }
    return given;
}

} // namespace quorate::ui
