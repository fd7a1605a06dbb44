// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/Intake.h"

#include "core/certificate/Files.h"
#include "core/service/certificate/CertificateService.h"
#include "ui/common/dialog/Dialogs.h"

#include <QCoreApplication>
#include <QDropEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QPointer>
#include <QUrl>

#include <algorithm>

namespace quorate::ui {
namespace {

using certificate::Bundle;
using ReadWith = std::function<Result<Bundle>(const Secret& password)>;

/// One problem for each file or key that could not be decrypted.
std::vector<certificate::Problem> locksOf(const Result<Bundle>& bundle)
{
    auto locks = bundle ? bundle->problems : std::vector<certificate::Problem>();
    std::erase_if(locks, [](const certificate::Problem& problem) {
        return problem.code != QLatin1String("password-needed")
               && problem.code != QLatin1String("wrong-password");
    });
    return locks;
}

/// Turns a bundle with neither certificate nor key into an error, using its first problem.
[[nodiscard]] Result<Bundle> whole(Result<Bundle> bundle)
{
    if (!bundle || !bundle->certificates.empty() || !bundle->keys.empty()) {
        return bundle;
    }
    const certificate::Problem why =
        bundle->problems.empty() ? certificate::Problem{} : bundle->problems.front();
    return fail(ErrorKind::Validation, why.code, why.text, why.cure);
}

Bundle servedBy(const certificate::TrustMember& server)
{
    Bundle bundle{
        .certificates = server.shown, .isServed = true, .revocations = server.revocations};
    if (!server.second.empty()) {
        bundle.problems.push_back(
            {QStringLiteral("second-certificate"),
             Text::tr("The server also has a second certificate: %1")
                 .arg(identityOf(server.second.front())),
             Text::tr("Add the endpoint to the certificate list to check both"), false, true});
    }
    return bundle;
}

/// Calls `use` with the password that the input needs, which may be empty. `fileName` is empty if
/// there is no file, or if the problems name their files.
void withPassword(const UiContext& context, QObject* owner, const QString& fileName,
                  const ReadWith& read, const std::function<void(const Secret&)>& use)
{
    const Result<Bundle> bundle = read({});
    const auto locks = locksOf(bundle);
    if (locks.empty()) {
        use({});
        return;
    }
    // A password must open something. Without one, the unencrypted certificates are still usable.
    const auto problem = [read, count = locks.size(),
                          isOptional = !bundle->certificates.empty()](const QString& password) {
        const auto left = locksOf(read(Secret(password.toUtf8())));
        return left.size() < count || (password.isEmpty() && isOptional)
                   ? QString()
                   : Text::sentences({left.front().text, left.front().cure}).translated();
    };
    const Text what = fileName.isEmpty() ? locks.front().text
                                         : Text::layout("%1: %2").arg(fileName, locks.front().text);
    context.dialogs.askText({.title = QObject::tr("Encrypted file"),
                             .label = Text::sentences({what, locks.front().cure}).translated(),
                             .text = {},
                             .action = QObject::tr("Decrypt"),
                             .secret = true,
                             .problem = problem},
                            [there = QPointer(owner), use](const QString& password) {
                                if (there && !password.isNull()) {
                                    use(Secret(password.toUtf8()));
                                }
                            });
}

void withPasswordOf(const UiContext& context, QObject* owner, const QStringList& paths,
                    const std::function<void(const Secret&)>& use)
{
    const auto read = [paths](const Secret& password) {
        return certificate::readFiles(paths, password);
    };
    const QFileInfo only(paths.size() == 1 ? paths.first() : QString());
    withPassword(context, owner, only.isFile() ? only.fileName() : QString(), read, use);
}

} // namespace

void readChosen(const UiContext& context, QObject* owner, const QStringList& paths, BundleUse use)
{
    withPasswordOf(context, owner, paths, [paths, use = std::move(use)](const Secret& password) {
        use(whole(certificate::readFiles(paths, password)));
    });
}

void readApart(const UiContext& context, QObject* owner, const QStringList& paths, InputsUse use)
{
    withPasswordOf(context, owner, paths, [paths, use = std::move(use)](const Secret& password) {
        use(certificate::readInputs(paths, password));
    });
}

void readPasted(const UiContext& context, QObject* owner, QByteArray text, BundleUse use)
{
    if (isEndpoint(text) && context.certificates != nullptr) {
        const QString endpoint = QString::fromUtf8(text.trimmed());
        deliver(context.certificates->lookAtServers({endpoint}), owner,
                [use = std::move(use)](const Result<service::TrustMembers>& found) {
                    if (found && !found->front().error) {
                        use(servedBy(found->front()));
                    } else {
                        use(fail(found ? *found->front().error : found.error()));
                    }
                });
        return;
    }
    const auto kept = std::make_shared<const Secret>(text);
    wipeBytes(text);
    const auto read = [kept](const Secret& password) -> Result<Bundle> {
        return certificate::readBundle(kept->reveal(), password);
    };
    withPassword(context, owner, {}, read,
                 [read, use](const Secret& password) { use(whole(read(password))); });
}

bool isEndpoint(const QByteArray& text)
{
    constexpr qsizetype kEndpointMax = 2000; // a long URL
    return text.size() < kEndpointMax && text.contains(':')
           && net::parseEndpoint(QString::fromUtf8(text.trimmed()));
}

void acceptFilesOrText(QDropEvent& drag)
{
    if (drag.mimeData()->hasUrls() || drag.mimeData()->hasText()) {
        drag.acceptProposedAction();
    }
}

QStringList draggedFiles(const QMimeData& data)
{
    QStringList paths;
    for (const QUrl& url : data.urls()) {
        if (url.isLocalFile()) {
            paths.append(url.toLocalFile());
        }
    }
    return paths;
}

} // namespace quorate::ui
