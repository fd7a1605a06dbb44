// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/JudgeDialog.h"

#include "ui/certificates/BoardTable.h"
#include "ui/certificates/CertificateDetails.h"
#include "ui/certificates/Intake.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"

#include <QClipboard>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QFormLayout>
#include <QGuiApplication>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>

namespace quorate::ui {
namespace {

constexpr int kJudgeHeight = 570; ///< fits a verdict with two problems
constexpr int kJudgeWidth = 620;  ///< fits a two-line fingerprint beside its label

QPushButton* plainButton(const QString& text, const char* name, QWidget* parent)
{
    auto* button = new QPushButton(text, parent);
    button->setObjectName(QLatin1String(name));
    button->setAutoDefault(false); // Enter in a field must not press the button
    return button;
}

} // namespace

JudgeDialog::JudgeDialog(const UiContext& context, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_controller(context)
{
    setObjectName(QStringLiteral("judgeDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setAcceptDrops(true);
    setWindowTitle(tr("Verify certificate"));
    const Theme& theme = context.theme;
    setMinimumWidth(theme.px(kJudgeWidth));
    auto* page = new QWidget(this);
    auto* column = flushLayout<QVBoxLayout>(page, theme.px(12));
    auto* intro = new TextLabel(
        theme, TextStyle::Body,
        tr("Check whether clients would trust a server certificate. Choose or drop its files, or "
           "paste the certificate or the HOST:PORT of a server. Nothing is changed or saved."),
        page);
    intro->setWordWrap(true);
    column->addWidget(intro);
    addSource(column);
    addQuestion(column);
    m_notice = new NoticeBar(theme, page);
    m_notice->setObjectName(QStringLiteral("judgeNotice"));
    column->addWidget(m_notice);
    m_facts = new KeyValueList(theme, page);
    m_facts->setObjectName(QStringLiteral("judgeFacts"));
    column->addWidget(m_facts);
    column->addStretch(1);
    auto* outer = new QVBoxLayout(this);
    const int margin = theme.px(20);
    outer->setContentsMargins(margin, margin, margin, theme.px(16));
    outer->setSpacing(theme.px(12));
    outer->addWidget(new PageScroll(page, this), 1);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    auto* close = plainButton(tr("Close"), "closeJudgeButton", this);
    buttons->addWidget(close);
    outer->addLayout(buttons);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(&m_controller, &JudgeController::changed, this, &JudgeDialog::showState);
    showState();
    resize(theme.px(kJudgeWidth), theme.px(kJudgeHeight));
}

void JudgeDialog::addSource(QVBoxLayout* column)
{
    auto* row = new QHBoxLayout;
    row->setSpacing(m_context.theme.px(8));
    auto* files = plainButton(tr("Choose files…"), "judgeFilesButton", this);
    files->setProperty("kind", QStringLiteral("primary"));
    auto* paste = plainButton(tr("Paste"), "judgePasteButton", this);
    m_source = new ElidedLabel(m_context.theme, {}, this);
    m_source->setTextStyle(TextStyle::Strong);
    row->addWidget(files);
    row->addWidget(paste);
    row->addWidget(m_source, 1);
    column->addLayout(row);
    connect(files, &QPushButton::clicked, this, &JudgeDialog::chooseFiles);
    connect(paste, &QPushButton::clicked, this,
            [this] { m_controller.judgeText(QGuiApplication::clipboard()->text().toUtf8()); });
}

void JudgeDialog::addQuestion(QVBoxLayout* column)
{
    auto* form = new QFormLayout;
    form->setSpacing(m_context.theme.px(8));
    const auto field = [&](const QString& label, const QString& hint, const char* name,
                           void (JudgeController::*set)(const QString&)) {
        auto* edit = new QLineEdit(this);
        edit->setObjectName(QLatin1String(name));
        edit->setAccessibleName(label);
        edit->setPlaceholderText(hint);
        form->addRow(label, edit);
        connect(edit, &QLineEdit::textChanged, &m_controller, set);
    };
    field(tr("Host name"), tr("Any"), "judgeHostEdit", &JudgeController::setHost);
    auto* row = new QHBoxLayout;
    row->setSpacing(m_context.theme.px(8));
    m_authorities = new ElidedLabel(m_context.theme, {}, this);
    m_authorities->setObjectName(QStringLiteral("judgeAuthorities"));
    auto* choose = plainButton(tr("Add CA file…"), "judgeAuthorityButton", this);
    m_onlySystem = plainButton(tr("Use system CAs only"), "judgeSystemButton", this);
    row->addWidget(choose);
    row->addWidget(m_onlySystem);
    row->addStretch(1);
    form->addRow(tr("Trusted CAs"), m_authorities);
    form->addRow(QString(), row);
    field(tr("Verify as of"), tr("Now, or a date such as 2027-01-31"), "judgeTimeEdit",
          &JudgeController::setTime);
    column->addLayout(form);
    connect(choose, &QPushButton::clicked, this, &JudgeDialog::chooseAuthorities);
    connect(m_onlySystem, &QPushButton::clicked, this, [this] { m_controller.setAuthorities({}); });
}

void JudgeDialog::chooseFiles()
{
    m_context.dialogs.askOpenFiles({.title = tr("Choose certificates to verify"),
                                    .fileName = {},
                                    .filters = {tr("All files (*)")}},
                                   [this](const QStringList& paths) {
                                       if (!paths.isEmpty()) {
                                           m_controller.judgeFiles(paths);
                                       }
                                   });
}

void JudgeDialog::chooseAuthorities()
{
    m_context.dialogs.askOpenFiles(
        {.title = tr("Choose CA certificates"), .fileName = {}, .filters = {tr("All files (*)")}},
        [this](const QStringList& paths) {
            if (!paths.isEmpty()) {
                m_controller.setAuthorities(m_controller.authorities() + paths);
            }
        });
}

void JudgeDialog::showState()
{
    m_source->setText(m_controller.source());
    QStringList files;
    for (const QString& path : m_controller.authorities()) {
        files.append(QFileInfo(path).fileName());
    }
    m_authorities->setText(files.isEmpty()
                               ? tr("System CAs")
                               : tr("%1 and system CAs").arg(files.join(QStringLiteral(", "))));
    m_onlySystem->setVisible(!files.isEmpty());
    const auto& verdict = m_controller.verdict();
    m_facts->setItems(verdict ? certificateFacts(verdict->problems, verdict->chain, verdict->root)
                              : std::vector<KeyValueItem>());
    if (m_controller.isWorking()) {
        m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Connecting to the endpoint…"));
    } else if (m_controller.error()) {
        m_notice->setError(*m_controller.error());
    } else if (!verdict) {
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    } else {
        const QString& host = m_controller.host();
        const certificate::Summary found = summarize(*verdict, host);
        const BoardSummary summary = summaryOf(found.standing(), found.text);
        m_notice->setNotice(summary.glyph, summary.tone, wrappable(summary.text));
    }
}

void JudgeDialog::dragEnterEvent(QDragEnterEvent* event) { acceptFilesOrText(*event); }

void JudgeDialog::dropEvent(QDropEvent* event)
{
    const QStringList paths = draggedFiles(*event->mimeData());
    if (paths.isEmpty()) {
        m_controller.judgeText(event->mimeData()->text().toUtf8());
    } else {
        m_controller.judgeFiles(paths);
    }
    event->acceptProposedAction();
}

} // namespace quorate::ui
