// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/RequestDialog.h"

#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRadioButton>
#include <QRegularExpression>

namespace quorate::ui {
namespace {

using certificate::KeyKind;

constexpr int kWidth = 480;
constexpr int kNamesHeight = 110; ///< five names: a cluster and its nodes

} // namespace

RequestDialog::RequestDialog(const UiContext& context, const QStringList& names, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
{
    setObjectName(QStringLiteral("requestDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Create certificate signing request"));
    setMinimumWidth(context.theme.px(kWidth));
    auto* page = new QWidget(this);
    m_column = flushLayout<QVBoxLayout>(page, context.theme.px(12));
    auto* intro = new TextLabel(context.theme, TextStyle::Body,
                                tr("The private key is created and stored on this computer. Send "
                                   "only the signing request (CSR) to your CA. When you load the "
                                   "issued certificate, Quorate looks up the matching key."),
                                page);
    intro->setWordWrap(true);
    m_column->addWidget(intro);
    addFields();
    m_names->setPlainText(names.join(QLatin1Char('\n')));
    addKeyPlace();
    auto* column = new QVBoxLayout(this);
    const int margin = context.theme.px(20);
    column->setContentsMargins(margin, margin, margin, context.theme.px(16));
    column->setSpacing(context.theme.px(12));
    column->addWidget(new PageScroll(page, this), 1);
    m_notice = new NoticeBar(context.theme, this);
    column->addWidget(m_notice);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    m_make = new QPushButton(tr("Create request…"), this);
    m_make->setObjectName(QStringLiteral("makeRequestButton"));
    m_make->setProperty("kind", QStringLiteral("primary"));
    buttons->addWidget(cancel);
    buttons->addWidget(m_make);
    column->addLayout(buttons);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_make, &QPushButton::clicked, this, &RequestDialog::chooseFile);
    check();
}

void RequestDialog::addFields()
{
    auto* form = new QFormLayout;
    form->setSpacing(m_context.theme.px(8));
    m_names = new QPlainTextEdit(this);
    m_names->setObjectName(QStringLiteral("requestNamesEdit"));
    m_names->setAccessibleName(tr("Names, one per line"));
    m_names->setFixedHeight(m_context.theme.px(kNamesHeight));
    m_names->setTabChangesFocus(true);
    form->addRow(tr("Names, one per line"), m_names);
    m_organisation = new QLineEdit(this);
    m_organisation->setAccessibleName(tr("Organisation"));
    form->addRow(tr("Organisation"), m_organisation);
    m_kind = new QComboBox(this);
    m_kind->setAccessibleName(tr("Key type"));
    m_kind->addItem(tr("EC P-256"), int(KeyKind::EcP256));
    m_kind->addItem(tr("EC P-384"), int(KeyKind::EcP384));
    m_kind->addItem(tr("RSA 2048 (for older clients)"), int(KeyKind::Rsa2048));
    m_kind->addItem(tr("RSA 3072"), int(KeyKind::Rsa3072));
    m_kind->addItem(tr("RSA 4096"), int(KeyKind::Rsa4096));
    form->addRow(tr("Key type"), m_kind);
    m_column->addLayout(form);
    connect(m_names, &QPlainTextEdit::textChanged, this, &RequestDialog::check);
}

void RequestDialog::addKeyPlace()
{
    m_inKeychain = new QRadioButton(tr("Store the key in the keychain"), this);
    m_inKeychain->setObjectName(QStringLiteral("keyInKeychainRadio"));
    m_inKeychain->setChecked(true);
    m_inFile =
        new QRadioButton(tr("Save the key next to the request, encrypted with a passphrase"), this);
    m_inFile->setObjectName(QStringLiteral("keyInFileRadio"));
    m_column->addWidget(m_inKeychain);
    m_column->addWidget(m_inFile);
    auto* form = new QFormLayout;
    form->setSpacing(m_context.theme.px(8));
    m_passphrase = new QLineEdit(this);
    m_passphrase->setObjectName(QStringLiteral("passphraseEdit"));
    m_again = new QLineEdit(this);
    m_again->setObjectName(QStringLiteral("passphraseAgainEdit"));
    for (QLineEdit* field : {m_passphrase, m_again}) {
        field->setEchoMode(QLineEdit::Password);
        connect(field, &QLineEdit::textChanged, this, &RequestDialog::check);
    }
    form->addRow(tr("Passphrase"), m_passphrase);
    form->addRow(tr("Confirm passphrase"), m_again);
    m_column->addLayout(form);
    connect(m_inFile, &QRadioButton::toggled, this, &RequestDialog::check);
}

QStringList RequestDialog::names() const
{
    static const QRegularExpression between(QStringLiteral("[\\s,;]+"));
    return m_names->toPlainText().split(between, Qt::SkipEmptyParts);
}

void RequestDialog::check()
{
    if (m_make == nullptr) {
        return; // the fields are still being created
    }
    const bool inFile = m_inFile->isChecked();
    m_passphrase->setEnabled(inFile);
    m_again->setEnabled(inFile);
    const bool isOpen =
        inFile && (m_passphrase->text().isEmpty() || m_passphrase->text() != m_again->text());
    m_make->setEnabled(!names().isEmpty() && !isOpen && m_context.requests != nullptr);
    m_make->setToolTip(names().isEmpty() ? tr("Enter at least one name")
                       : isOpen          ? tr("Enter the same passphrase twice")
                                         : QString());
}

void RequestDialog::chooseFile()
{
    m_context.dialogs.askSaveFile({.title = tr("Save signing request"),
                                   .fileName = names().first() + QStringLiteral(".csr"),
                                   .filters = {tr("Signing requests (*.csr)")}},
                                  [this](const QString& path) {
                                      if (!path.isEmpty()) {
                                          make(path);
                                      }
                                  });
}

void RequestDialog::make(const QString& requestFile)
{
    service::RequestOrder order;
    order.wish = {names().first(), names(), m_organisation->text(),
                  static_cast<KeyKind>(m_kind->currentData().toInt())};
    order.requestFile = requestFile;
    if (m_inFile->isChecked()) {
        order.keyFile = requestFile + QStringLiteral(".key");
        order.passphrase = std::make_shared<const Secret>(m_passphrase->text().toUtf8());
    }
    m_make->setEnabled(false);
    m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Creating the key…"));
    deliver(m_context.requests->make(std::move(order)), this,
            [this](const Result<service::RequestRecord>& record) {
                if (record) {
                    accept();
                    Q_EMIT made(*record); // after accept(), because it opens the next dialog
                } else {
                    m_notice->setError(record.error());
                    check();
                }
            });
}

} // namespace quorate::ui
