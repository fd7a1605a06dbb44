// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/CertificatesPane.h"

#include "ui/certificates/BoardPage.h"
#include "ui/certificates/ExchangeDialog.h"
#include "ui/certificates/Intake.h"
#include "ui/certificates/JudgeDialog.h"
#include "ui/certificates/RequestDialog.h"
#include "ui/certificates/TrustPage.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/PageScroll.h"

#include <QDragEnterEvent>
#include <QVBoxLayout>

namespace quorate::ui {

CertificatesPane::CertificatesPane(const UiContext& context, QWidget* parent)
    : Pane(parent)
    , m_context(context)
{
    setAcceptDrops(true);
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(16), theme.px(20), theme.px(16));
    m_pages = new PageStack(this);
    m_board = new BoardPage(context, m_pages);
    m_pages->addWidget(m_board);
    column->addWidget(m_pages);
    connect(m_board, &BoardPage::exchangeRequested, this, [this] { exchange(); });
    connect(m_board, &BoardPage::restoreRequested, this,
            [this] { exchange().controller().rollBack(); });
    connect(m_board, &BoardPage::judgeRequested, this,
            [this] { (new JudgeDialog(m_context, this))->open(); });
    connect(m_board, &BoardPage::requestRequested, this, &CertificatesPane::openRequestDialog);
    connect(m_board, &BoardPage::trustRequested, this, [this] { trust().look(); });
    connect(m_board, &BoardPage::linkChosen, this, &Pane::linkChosen);
}

ClusterId CertificatesPane::clusterId() const
{
    return cluster() != nullptr ? cluster()->status()->identity.id : ClusterId{};
}

void CertificatesPane::showMainPage() { m_pages->setCurrentWidget(m_board); }

bool CertificatesPane::isListShown() const { return m_pages->currentWidget() == m_board; }

void CertificatesPane::focusFilter()
{
    showMainPage();
    m_board->focusFilter();
}

ExchangeDialog& CertificatesPane::exchange()
{
    ExchangeDialog* dialog = ExchangeDialog::existing(*this, m_board->target());
    if (dialog == nullptr) {
        dialog = new ExchangeDialog(m_context, m_board->target(), window());
        connect(dialog, &ExchangeDialog::linkChosen, this, &Pane::linkChosen);
    }
    connect(dialog, &QDialog::finished, m_board, &BoardPage::refresh,
            Qt::ConnectionType(Qt::QueuedConnection | Qt::UniqueConnection));
    if (!dialog->isVisible()) {
        dialog->controller().begin(m_board->chosenEndpoint());
        dialog->open();
    }
    return *dialog;
}

TrustPage& CertificatesPane::trust()
{
    TrustPage*& page = m_trust[clusterId()];
    if (page == nullptr) {
        page = new TrustPage(m_context, m_pages);
        m_pages->addWidget(page);
        connect(page, &TrustPage::left, this, &CertificatesPane::showMainPage);
    }
    page->setCluster(cluster());
    m_pages->setCurrentWidget(page);
    return *page;
}

void CertificatesPane::openRequestDialog()
{
    auto* dialog = new RequestDialog(m_context, m_board->neededNames(), this);
    connect(dialog, &RequestDialog::made, this, [this](const service::RequestRecord& record) {
        m_context.dialogs.showMessage(
            {.tone = Tone::Ok,
             .title = tr("Signing request for %1 created").arg(record.name),
             .text = tr("Send the file to your CA. When you receive the certificate, click "
                        "\"Replace…\" and choose it. Quorate will look up the matching key.")},
            [] {});
    });
    dialog->open();
}

void CertificatesPane::dragEnterEvent(QDragEnterEvent* event)
{
    if (!m_board->target().isEmpty()) {
        acceptFilesOrText(*event);
    }
}

void CertificatesPane::dropEvent(QDropEvent* event) { exchange().dropEvent(event); }

void CertificatesPane::refresh() { m_board->refresh(); }

void CertificatesPane::onOtherCluster()
{
    m_board->setCluster(clusterId());
    showMainPage();
}

} // namespace quorate::ui
