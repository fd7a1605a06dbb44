// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/RequestList.h"

#include "core/service/certificate/SigningRequests.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"

#include <algorithm>

namespace quorate::ui {

RequestList::RequestList(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    auto* column = flushLayout<QVBoxLayout>(this);
    column->addWidget(new TextLabel(context.theme, TextStyle::CardTitle,
                                    tr("Pending signing requests"), this, Tone::Muted));
    m_list = new AttentionList(context.theme, this);
    m_list->setObjectName(QStringLiteral("requestList"));
    column->addWidget(m_list);
    connect(m_list, &AttentionList::actionChosen, this, &RequestList::forget);
    refresh();
}

void RequestList::refresh()
{
    std::vector<AttentionItem> items;
    if (m_context.requests != nullptr) {
        for (const service::RequestRecord& record : m_context.requests->waiting()) {
            items.push_back(
                {.id = QString::fromLatin1(record.keyPrint.toHex()),
                 .glyph = Glyph::None,
                 .tone = Tone::Plain,
                 .text = tr("%1, created %2").arg(record.name, toIso(record.madeAt).left(10)),
                 .action = tr("Delete…")});
        }
    }
    m_list->setItems(items);
    setVisible(!items.empty());
}

void RequestList::forget(const QString& id)
{
    const auto waiting = m_context.requests->waiting();
    const auto found = std::ranges::find(waiting, QByteArray::fromHex(id.toLatin1()),
                                         &service::RequestRecord::keyPrint);
    if (found == waiting.end()) {
        refresh();
        return;
    }
    m_context.dialogs.confirm(
        {.title = tr("Delete the signing request for %1").arg(found->name),
         .action = tr("Delete request"),
         .consequence = found->keyFile.isEmpty()
                            ? tr("Its private key will be deleted. A certificate issued for this "
                                 "request cannot be used without the key.")
                            : tr("Its private key will remain in %1.").arg(found->keyFile),
         .destructive = true},
        [this, print = found->keyPrint](bool yes) {
            if (!yes) {
                return;
            }
            deliver(m_context.requests->forget(print), this, [this](const Result<bool>& done) {
                if (!done) {
                    m_context.dialogs.showError(done.error(), [] {});
                }
                refresh();
            });
        });
}

} // namespace quorate::ui
