// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/wizard/VendorFilesPage.h"

#include "ui/common/Format.h"
#include "ui/common/TypedPath.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Labels.h"

#include <QDragEnterEvent>
#include <QFileInfo>
#include <QFormLayout>
#include <QLineEdit>
#include <QMimeData>
#include <QPointer>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>

namespace quorate::ui {
namespace {

/// Accepts bare sums and the output of sha256sum. Any other line is passed on, to be reported.
QStringList sumsIn(const QStringList& lines)
{
    static const QRegularExpression sum(QStringLiteral("\\b[0-9A-Fa-f]{64}\\b"));
    QStringList sums;
    for (const QString& line : lines) {
        for (const QRegularExpressionMatch& match : sum.globalMatch(line)) {
            sums.append(match.captured());
        }
        if (!line.contains(sum)) {
            sums.append(line);
        }
    }
    return sums;
}

} // namespace

VendorFilesPage::VendorFilesPage(const UiContext& context, UpgradeController& controller,
                                 QWidget* parent)
    : WizardPage(context, controller, parent)
{
    setObjectName(QStringLiteral("vendorFilesPage"));
    setAcceptDrops(true);
    m_column->addWidget(makeForm());
    m_verify = new QPushButton(tr("Verify package"), this);
    m_verify->setObjectName(QStringLiteral("packageReadButton"));
    m_column->addWidget(m_verify, 0, Qt::AlignLeft);
    m_bar = new QProgressBar(this);
    m_bar->setTextVisible(false);
    m_bar->setAccessibleName(tr("Verifying the package"));
    m_column->addWidget(m_bar);
    m_card = new Card(theme(), tr("Package"), this);
    m_facts = new KeyValueList(theme(), m_card);
    m_facts->setObjectName(QStringLiteral("packageFacts"));
    m_card->add(m_facts);
    m_column->addWidget(m_card);
    m_column->addStretch(1);
    connect(m_verify, &QPushButton::clicked, this, &VendorFilesPage::verify);
    for (const CodeView* field : {m_files, m_sums}) {
        connect(field, &CodeView::textChanged, &controller, &UpgradeController::forgetPackage);
    }
    for (const QLineEdit* field : {m_keyring, m_version}) {
        connect(field, &QLineEdit::textChanged, &controller, &UpgradeController::forgetPackage);
        connect(field, &QLineEdit::returnPressed, this, &VendorFilesPage::verify);
    }
    connect(&controller.files(), &WizardPackage::progressed, this,
            &VendorFilesPage::refreshProgress);
}

QWidget* VendorFilesPage::makeForm()
{
    auto* part = new QWidget(this);
    auto* form = new QFormLayout(part);
    form->setContentsMargins(0, 0, 0, 0);
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    m_files = new CodeView(theme(), CodeView::Mode::Input, 2, part);
    m_files->setObjectName(QStringLiteral("packageFilesEdit"));
    m_files->setPlaceholderText(tr("Enter the vendor's files, one per line, or drop them here."));
    m_files->setAcceptDrops(false); // the page takes them as paths, not as URLs
    QPushButton* files = addRow(form, tr("Files"), m_files, tr("Select files…"));
    files->setObjectName(QStringLiteral("packageBrowseButton"));
    m_sums = new CodeView(theme(), CodeView::Mode::Input, 2, part);
    m_sums->setObjectName(QStringLiteral("packageSumsEdit"));
    m_sums->setPlaceholderText(
        tr("The vendor's published checksum for each file. Not needed for signed files."));
    addRow(form, tr("SHA-256"), m_sums);
    m_keyring = new QLineEdit(part);
    m_keyring->setObjectName(QStringLiteral("packageKeyringEdit"));
    m_keyring->setPlaceholderText(
        tr("Optional: the vendor's PGP keys or certificate, to verify a signature"));
    QPushButton* keyring = addRow(form, tr("Keyring"), m_keyring, tr("Select keyring…"));
    keyring->setObjectName(QStringLiteral("keyringBrowseButton"));
    m_version = new QLineEdit(part);
    m_version->setObjectName(QStringLiteral("packageVersionEdit"));
    m_version->setPlaceholderText(
        tr("Optional: needed only if the first file's name does not contain the version"));
    addRow(form, tr("Version"), m_version);
    connect(files, &QPushButton::clicked, this, [this] {
        m_context.dialogs.askOpenFiles({.title = tr("Select the vendor's files")},
                                       [self = QPointer(this)](const QStringList& paths) {
                                           if (self && !paths.isEmpty()) {
                                               self->useFiles(paths);
                                           }
                                       });
    });
    connect(keyring, &QPushButton::clicked, this, [this] {
        m_context.dialogs.askOpenFile({.title = tr("Select a keyring")},
                                      [field = QPointer(m_keyring)](const QString& path) {
                                          if (field && !path.isEmpty()) {
                                              field->setText(path);
                                          }
                                      });
    });
    return part;
}

/// Returns the button beside the field, if there is one.
QPushButton* VendorFilesPage::addRow(QFormLayout* form, const QString& label, QWidget* field,
                                     const QString& button)
{
    field->setAccessibleName(label);
    auto* row = new QHBoxLayout;
    row->addWidget(field, 1);
    auto* beside = button.isEmpty() ? nullptr : new QPushButton(button, form->parentWidget());
    if (beside != nullptr) {
        row->addWidget(beside, 0, Qt::AlignTop);
    }
    form->addRow(label, row);
    return beside;
}

/// The first file names the package, but file dialogs and drops have an order of their own.
void VendorFilesPage::useFiles(QStringList paths)
{
    if (const auto definition = m_controller.cluster().platform().capabilities().definition) {
        const QRegularExpression name(definition->package.fileName);
        std::stable_partition(paths.begin(), paths.end(), [&name](const QString& path) {
            return QFileInfo(path).fileName().contains(name);
        });
    }
    m_files->setPlainText(paths.join(u'\n'));
    verify();
}

void VendorFilesPage::verify()
{
    QStringList paths = m_files->lines();
    for (QString& path : paths) {
        path = typedPath(path);
    }
    if (!paths.isEmpty()) {
        m_shownPath = paths.first();
        m_controller.chooseFiles({.paths = paths,
                                  .sha256 = sumsIn(m_sums->lines()),
                                  .keyring = typedPath(*m_keyring),
                                  .version = m_version->text().trimmed()});
    }
}

void VendorFilesPage::refreshProgress()
{
    constexpr int kSteps = 1000;
    const auto [done, total] = m_controller.files().readProgress();
    m_bar->setRange(0, kSteps);
    m_bar->setValue(total > 0 ? static_cast<int>(kSteps * done / total) : 0);
}

void VendorFilesPage::refresh()
{
    if (const QString& path = m_controller.files().path();
        std::exchange(m_shownPath, path) != path) { // from an earlier run
        const QSignalBlocker quiet(m_files);
        m_files->setPlainText(m_controller.files().paths().join(u'\n'));
    }
    m_verify->setEnabled(!m_files->lines().isEmpty());
    m_bar->setVisible(m_controller.isBusy());
    refreshProgress();
    const auto& package = m_controller.package();
    m_card->setVisible(package.has_value());
    if (!package) {
        return;
    }
    std::vector<KeyValueItem> items{
        {tr("Target version"), package->manifest.version.toString(), TextStyle::Strong},
        {tr("Verification"), Text::fromData(package->signedBy).translated(), TextStyle::Body,
         Tone::Ok, Glyph::Check}};
    for (const VendorFile& file : package->files) {
        items.push_back({tr("File"), dotted({file.name, bytesText(file.sizeBytes)})});
        items.push_back(
            {tr("SHA-256"), QString::fromLatin1(file.sha256.toHex()), TextStyle::Fixed});
    }
    m_facts->setItems(items);
}

QWidget* VendorFilesPage::toDo()
{
    const auto& problem = m_controller.problem();
    return problem && problem->code == QLatin1String("package-unverified") ? m_sums : m_files;
}

void VendorFilesPage::dragEnterEvent(QDragEnterEvent* event)
{
    const QList<QUrl> urls = event->mimeData()->urls();
    if (!urls.isEmpty() && std::ranges::all_of(urls, &QUrl::isLocalFile)) {
        event->acceptProposedAction();
    }
}

void VendorFilesPage::dropEvent(QDropEvent* event)
{
    QStringList paths;
    std::ranges::transform(event->mimeData()->urls(), std::back_inserter(paths),
                           &QUrl::toLocalFile);
    useFiles(paths);
}

} // namespace quorate::ui
