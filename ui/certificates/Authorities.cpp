// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/Authorities.h"

#include "core/service/certificate/CertificateService.h"
#include "ui/certificates/BoardTable.h"
#include "ui/certificates/Intake.h"
#include "ui/common/dialog/Dialogs.h"

#include <QPointer>

namespace quorate::ui {
namespace {

QString authorityTitle(const certificate::Certificate& one)
{
    return QObject::tr("%1, expires %2").arg(one.name, toIso(one.notAfter).section(u'T', 0, 0));
}

} // namespace

void confirmAuthorities(const UiContext& context, const certificate::Bundle& found)
{
    Confirmation question{
        .title = QObject::tr("Add trusted CA"),
        .action = QObject::tr("Add trusted CA"),
        .consequence =
            QObject::tr("This affects certificate checks only, not connections to clusters."),
        .risks = {QObject::tr(
            "Every server certificate issued by the certificates below will be "
            "shown as trusted. Compare the fingerprints with a source you trust.")},
        .table = {.head = {QObject::tr("Certificate"), QObject::tr("SHA-256")}}};
    for (const certificate::Certificate& one : found.certificates) {
        if (one.isAuthority || one.isSelfIssued) {
            question.table.rows.push_back(
                {authorityTitle(one), wrappable(certificate::fingerprintOf(one.sha256))});
        }
    }
    for (const certificate::Problem& problem : found.problems) {
        question.risks.append(Text::sentences({problem.text}).translated());
    }
    context.dialogs.confirm(question, [&context, all = found.certificates](bool yes) {
        const auto added = yes ? context.certificates->addAuthorities(all) : Result<void>();
        if (!added) {
            context.dialogs.showError(added.error(), [] {});
        }
    });
}

void addAuthorities(const UiContext& context, QObject* owner)
{
    const auto add = [&context](const Result<certificate::Bundle>& found) {
        if (found) {
            confirmAuthorities(context, *found);
        } else {
            context.dialogs.showError(found.error(), [] {});
        }
    };
    context.dialogs.askOpenFiles(
        {.title = QObject::tr("Choose CA certificates"), .filters = {QObject::tr("All files (*)")}},
        [&context, there = QPointer(owner), add](const QStringList& paths) {
            if (there && !paths.isEmpty()) {
                readChosen(context, there, paths, add);
            }
        });
}

void removeAuthority(const UiContext& context)
{
    const auto known = context.certificates->authorities();
    Choice question{.title = QObject::tr("Remove a trusted CA"), .action = QObject::tr("Remove")};
    for (const certificate::Certificate& one : known) {
        question.options.append(authorityTitle(one));
    }
    context.dialogs.choose(question, [&context, known](int option) {
        if (option < 0) {
            return;
        }
        auto rest = context.certificates->authorities();
        std::erase(rest, known.at(std::size_t(option)));
        if (const auto saved = context.certificates->setAuthorities(rest); !saved) {
            context.dialogs.showError(saved.error(), [] {});
        }
    });
}

} // namespace quorate::ui
