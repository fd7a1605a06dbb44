// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/ErrorText.h"

#include <QCoreApplication>

namespace quorate::ui {
namespace {

struct ErrorWords {
    Q_DECLARE_TR_FUNCTIONS(ErrorText)
};

/// Text shared by all failures of one kind. The error's own cure, if any, replaces `next`.
struct KindText {
    QString title;
    QString unharmed;
    QString next;
};

/// Earlier steps may have made changes. Only a Precondition error means that nothing was sent.
QString nothingChanged() { return ErrorWords::tr("This step made no changes."); }

KindText kindText(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Transport:
        return {ErrorWords::tr("The connection failed"),
                ErrorWords::tr("Quorate could not reach the node."),
                ErrorWords::tr("Check the network connection to the node, then try again.")};
    case ErrorKind::Tls:
        return {ErrorWords::tr("The certificate is not trusted"),
                ErrorWords::tr("No data was sent, including your password."),
                ErrorWords::tr("Verify the fingerprint on the node before you trust it.")};
    case ErrorKind::Timeout:
        return {ErrorWords::tr("The request timed out"),
                ErrorWords::tr("The node may or may not have carried out the request. Quorate will "
                               "check before it sends anything else."),
                ErrorWords::tr("Wait for the node's status to refresh, then try again.")};
    case ErrorKind::Cancelled:
        return {ErrorWords::tr("Cancelled"),
                ErrorWords::tr("Completed steps were not rolled back."),
                {}};
    case ErrorKind::Unauthorized:
        return {ErrorWords::tr("Sign-in failed"), nothingChanged(),
                ErrorWords::tr("Sign in again with a valid account for this cluster.")};
    case ErrorKind::Forbidden:
        return {ErrorWords::tr("Permission denied"), nothingChanged(),
                ErrorWords::tr("Use an account that has this permission, or contact the cluster's "
                               "administrator.")};
    case ErrorKind::NotFound:
        return {ErrorWords::tr("Not found"), nothingChanged(),
                ErrorWords::tr("It may have been removed. Refresh and try again.")};
    case ErrorKind::Conflict:
        return {
            ErrorWords::tr("The action was not completed"),
            ErrorWords::tr("Completed steps were not rolled back."),
            ErrorWords::tr("Wait for the cluster's current operation to finish, then try again.")};
    case ErrorKind::Server:
        return {
            ErrorWords::tr("The node reported an error"),
            ErrorWords::tr("The request was not confirmed."),
            ErrorWords::tr("Check the cluster's state and the node's log before you try again.")};
    case ErrorKind::Protocol:
        return {ErrorWords::tr("Invalid response"), ErrorWords::tr("The response was discarded."),
                ErrorWords::tr("Check that the address belongs to a node with a supported version. "
                               "If it does, include the details in a problem report.")};
    case ErrorKind::Validation:
        return {ErrorWords::tr("Invalid input"), nothingChanged(),
                ErrorWords::tr("Correct the input and try again.")};
    case ErrorKind::Precondition:
        return {ErrorWords::tr("Blocked to protect the cluster"),
                ErrorWords::tr("No changes were made."),
                ErrorWords::tr("Resolve the problem, then try again.")};
    case ErrorKind::Storage:
        return {ErrorWords::tr("Cannot read or write a file"),
                ErrorWords::tr("The cluster is not affected."),
                ErrorWords::tr("Check the free disk space and file permissions on this computer.")};
    case ErrorKind::Internal:
        return {
            ErrorWords::tr("Internal error in Quorate"),
            ErrorWords::tr("Quorate will send no more changes until the cluster's state is known."),
            ErrorWords::tr("Copy the details for a problem report, then restart Quorate.")};
    }
    return {};
}

QString detailsOf(const Error& error)
{
    QStringList lines;
    lines.append(ErrorWords::tr("Kind: %1").arg(toString(error.kind)));
    const std::pair<QString, QString> fields[] = {
        {ErrorWords::tr("Code: %1"), error.code},
        {ErrorWords::tr("Address: %1"), error.endpoint},
        {ErrorWords::tr("HTTP status: %1"),
         error.httpStatus > 0 ? QString::number(error.httpStatus) : QString()},
        {ErrorWords::tr("Request: %1"), error.requestId},
        {ErrorWords::tr("Context: %1"), Text::join(error.context, ", ").translated()},
        {ErrorWords::tr("Message: %1"), error.message.translated()}};
    for (const auto& [label, value] : fields) {
        if (!value.isEmpty()) {
            lines.append(label.arg(value));
        }
    }
    return lines.join(QLatin1Char('\n'));
}

/// An action that was sent and then ran out of time, as opposed to a request without a response.
bool isOverdueAction(const Error& error) { return error.code == QLatin1String("limit-passed"); }

/// Package errors get their own title, because the title for their kind is too general.
QString titleOf(const Error& error)
{
    static const QStringList ofPackages{QStringLiteral("wrong-system"),
                                        QStringLiteral("unsupported-path")};
    if (error.code == QLatin1String("package-unverified")) {
        return ErrorWords::tr("The package has not been verified");
    }
    if (error.code.startsWith(QLatin1String("host-key-"))) {
        return ErrorWords::tr("The host key is not trusted");
    }
    if (error.code == QLatin1String("prompt-declined")) {
        return ErrorWords::tr("Sign-in was cancelled");
    }
    if (isOverdueAction(error)) {
        return ErrorWords::tr("The action did not finish in time");
    }
    const bool isOfPackage =
        error.code.startsWith(QLatin1String("package-")) || ofPackages.contains(error.code);
    return isOfPackage ? ErrorWords::tr("This package cannot be used") : kindText(error.kind).title;
}

} // namespace

QString ErrorText::sentences() const
{
    QStringList parts{happened, unharmed, next};
    parts.removeAll(QString());
    return parts.join(QLatin1Char(' '));
}

ErrorText errorText(const Error& error)
{
    const KindText kind = kindText(error.kind);
    const Text context = Text::join({error.context.rbegin(), error.context.rend()}, ", ");
    const QString happened =
        Text::sentences({Text::join({context, error.message}, ": ")}).translated();
    const QString next =
        error.cure.isEmpty() ? kind.next : Text::sentences({error.cure}).translated();
    return {.title = titleOf(error),
            .happened = happened,
            .unharmed =
                isOverdueAction(error) || next.contains(kind.unharmed) ? QString() : kind.unharmed,
            .next = next,
            .details = detailsOf(error)};
}

} // namespace quorate::ui
