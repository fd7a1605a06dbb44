// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/certificate/Explain.h"

#include <QRegularExpression>
#include <QSet>
#include <QUrl>

#include <openssl/x509v3.h>

#include <algorithm>

/// Matches host names, and chooses the server certificate among several.
namespace quorate::certificate {
namespace {

/// How well a certificate fits as the server's, dates aside. Larger is better.
class LeafFit {
public:
    LeafFit(const Bundle& bundle, const Question& question)
        : m_bundle(bundle)
        , m_names(question.host.isEmpty() ? question.names : QStringList(question.host))
    {
        for (const Certificate& certificate : bundle.certificates) {
            if (!certificate.isSelfIssued) {
                m_issuers.insert(certificate.issuer);
            }
        }
    }
    [[nodiscard]] bool hasNames() const { return !m_names.isEmpty(); }
    [[nodiscard]] bool isLast(const Certificate& one) const
    {
        return !m_issuers.contains(one.subject);
    }
    [[nodiscard]] auto of(const Certificate& one) const
    {
        const auto covered = std::ranges::count_if(m_names, [&one](const QString& name) {
            return covers(one, name) || (one.names.isEmpty() && one.name == name);
        });
        const bool hasKey = std::ranges::any_of(
            m_bundle.keys, [&one](const PrivateKey& key) { return key.belongsTo(one); });
        const bool isForServer =
            one.parsed && X509_check_purpose(one.parsed.get(), X509_PURPOSE_SSL_SERVER, 0) == 1;
        return std::tuple(isLast(one), covered, hasKey, !one.isAuthority, isForServer);
    }

private:
    const Bundle& m_bundle;
    QStringList m_names;
    QSet<QString> m_issuers;
};

} // namespace

Result<QString> hostFrom(const QString& text)
{
    static const QRegularExpression around(QStringLiteral(
        R"(\A(?:[\w+.:-]+://(?:[^/?#]*@)?)?(?:\[([^\]%]+)[^\]]*\]|([^:/?#]+))(?::\d+)?(?:[/?#].*)?\z)"));
    static const QRegularExpression name(QStringLiteral(R"(\A(\*\.)?[\w-]+(\.[\w-]+)*\z)"));
    QString host = text.trimmed();
    if (const auto match = around.match(host); match.hasMatch()) {
        host = match.captured(1) + match.captured(2);
    }
    if (detail::isAddress(host)) {
        return host;
    }
    if (std::ranges::any_of(host, [](QChar each) { return each.unicode() >= 0x80; })) {
        const qsizetype wildcard = host.startsWith(QLatin1String("*.")) ? 2 : 0;
        host = host.left(wildcard) + QString::fromLatin1(QUrl::toAce(host.mid(wildcard)));
    }
    if (host.endsWith(QLatin1Char('.'))) {
        host.chop(1);
    }
    if (!name.match(host).hasMatch()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-host"),
                    Text::tr("\"%1\" is not a host name or an IP address")
                        .arg(text.section(QLatin1Char('@'), -1).left(200)),
                    Text::tr("Enter the name or URL that clients connect to"));
    }
    return host.toLower();
}

bool covers(const Certificate& certificate, const QString& name)
{
    const auto host = hostFrom(name);
    X509* x509 = certificate.parsed.get();
    if (!host || x509 == nullptr) {
        return false;
    }
    const QByteArray ascii = host->toLatin1();
    // Clients have not looked at the CN for years.
    return detail::isAddress(*host)
               ? X509_check_ip_asc(x509, ascii.constData(), 0) == 1
               : X509_check_host(x509, ascii.constData(), static_cast<std::size_t>(ascii.size()),
                                 X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr)
                     == 1;
}

const Certificate* findLeaf(const Bundle& bundle, const Question& question)
{
    if (bundle.certificates.empty() || bundle.isServed) {
        return bundle.certificates.empty() ? nullptr : &bundle.certificates.front();
    }
    const LeafFit fit(bundle, question);
    return &*std::ranges::max_element(bundle.certificates, {}, [&](const Certificate& one) {
        const bool isValid = one.notBefore <= question.at && question.at < one.notAfter;
        return std::tuple(fit.of(one), isValid, one.notAfter);
    });
}

std::optional<Problem> detail::choiceOf(const Certificate& leaf, const Bundle& bundle,
                                        const Question& question)
{
    const LeafFit fit(bundle, question);
    int servers = 1;
    bool isGuess = false;
    for (const Certificate& other : bundle.certificates) {
        if (other != leaf && fit.isLast(other) && (!other.isAuthority || !other.names.isEmpty())) {
            ++servers;
            isGuess = isGuess
                      || (!fit.hasNames() && fit.of(other) == fit.of(leaf)
                          && (other.names != leaf.names || other.name != leaf.name));
        }
    }
    if (servers == 1 || bundle.isServed) {
        return std::nullopt;
    }
    return Problem{
        QStringLiteral("several-certificates"),
        Text::tr("The input contains %1 server certificates. Only this one was checked: %2")
            .arg(servers, identityOf(leaf)),
        Text::tr("To check a different one, specify its host name or supply it on its own"), false,
        isGuess};
}

} // namespace quorate::certificate
