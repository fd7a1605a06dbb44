// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/node/ClusterCertificate.h"

#include "app/sandbox/Files.h"
#include "core/base/Json.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>

namespace quorate::sandbox {

namespace {

/// How long each node takes to switch certificates (docs/domain.md).
constexpr Millis kStep = Seconds(30);
constexpr int kChainMax = 10;
const QString kGenerated = QStringLiteral("generated");

using PemReader = std::unique_ptr<BIO, decltype(&BIO_free)>;

std::vector<CertificatePtr> chainFrom(const QByteArray& pem)
{
    std::vector<CertificatePtr> chain;
    const PemReader bio(BIO_new_mem_buf(pem.constData(), int(pem.size())), &BIO_free);
    while (chain.size() < kChainMax) {
        CertificatePtr next(PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr));
        if (!next) {
            break;
        }
        chain.push_back(std::move(next));
    }
    ERR_clear_error();
    return chain;
}

int noPassword(char*, int, int, void*) { return -1; }

KeyPtr keyFrom(const QByteArray& pem)
{
    const PemReader bio(BIO_new_mem_buf(pem.constData(), int(pem.size())), &BIO_free);
    KeyPtr key(PEM_read_bio_PrivateKey(bio.get(), nullptr, noPassword, nullptr));
    ERR_clear_error();
    return key;
}

QString nodeName(const Settings& settings, const NodeEntry& node)
{
    return node.id + QLatin1Char('.') + ClusterCertificate::dnsName(settings);
}

tl::unexpected<Error> changed()
{
    return refuse(409, "certificate-changed",
                  QStringLiteral("The certificate in use is not the one to be replaced"));
}

} // namespace

QString ClusterCertificate::dnsName(const Settings& settings)
{
    return settings.name + QStringLiteral(".example");
}

Result<Identity> ClusterCertificate::issue(const Settings& settings)
{
    QStringList names{dnsName(settings)};
    for (const NodeEntry& node : settings.nodes) {
        names.append(nodeName(settings, node));
    }
    const Result<Identity> authority = Identity::load(settings.path(QStringLiteral("ca.pem")),
                                                      settings.path(QStringLiteral("ca.key")));
    return authority ? makeServer(*authority, names.first(), names) : fail(authority.error());
}

Result<void> ClusterCertificate::generate(const Settings& settings)
{
    const QString folder = settings.path(QStringLiteral("certificates/"));
    const Result<void> made = makeFolder(folder, Access::OwnerOnly);
    const Result<Identity> identity = made ? issue(settings) : fail(made.error());
    return identity ? identity->save(folder + kGenerated + QStringLiteral(".pem"),
                                     folder + kGenerated + QStringLiteral(".key"))
                    : fail(identity.error());
}

ClusterCertificate::Use ClusterCertificate::useOf(const QJsonObject& document)
{
    const QJsonObject kept = document.value(QStringLiteral("certificate")).toObject();
    if (kept.isEmpty()) {
        return {kGenerated, {}, {}};
    }
    return {kept.value(QStringLiteral("current")).toString(),
            kept.value(QStringLiteral("former")).toString(),
            fromIso(kept.value(QStringLiteral("since")).toString()).value_or(TimePoint{})};
}

ClusterCertificate::Use ClusterCertificate::inUse() const { return useOf(m_node.document()); }

QString ClusterCertificate::path(const QString& sha256, const char* ending) const
{
    return m_node.settings().path(
        QStringLiteral("certificates/%1.%2").arg(sha256, QLatin1String(ending)));
}

QJsonObject ClusterCertificate::toJson() const
{
    const Settings& settings = m_node.settings();
    const Use use = inUse();
    const auto sha256Of = [this](const QString& name) {
        const auto chain = chainFrom(readFile(path(name, "pem")).value_or(QByteArray()));
        return chain.empty() ? QString() : fingerprint(chain.front().get());
    };
    QJsonArray endpoints;
    const QStringList members = m_node.voters();
    for (const NodeEntry& node : settings.nodes) {
        if (!members.contains(node.id)) {
            continue;
        }
        endpoints.append(QJsonObject{{QStringLiteral("node"), node.id},
                                     {QStringLiteral("name"), nodeName(settings, node)},
                                     {QStringLiteral("address"), node.address()}});
    }
    const QByteArray pem = readFile(path(use.current, "pem")).value_or(QByteArray());
    return {{QStringLiteral("dnsName"), dnsName(settings)},
            {QStringLiteral("loadBalancer"), false},
            {QStringLiteral("sha256"), sha256Of(use.current)},
            {QStringLiteral("certificate"), QString::fromLatin1(pem)},
            {QStringLiteral("formerSha256"),
             use.former.isEmpty() ? QJsonValue() : QJsonValue(sha256Of(use.former))},
            {QStringLiteral("endpoints"), endpoints}};
}

Result<QJsonObject> ClusterCertificate::check(const QJsonObject& wish) const
{
    const QByteArray pem = wish.value(QStringLiteral("certificate")).toString().toLatin1();
    const auto chain = chainFrom(pem);
    const KeyPtr key = keyFrom(wish.value(QStringLiteral("privateKey")).toString().toLatin1());
    if (chain.empty() || !key) {
        return refuse(400, "body-invalid",
                      QStringLiteral("certificate and privateKey are PEM, the key not encrypted"));
    }
    if (X509_check_private_key(chain.front().get(), key.get()) != 1) {
        ERR_clear_error();
        return refuse(400, "key-mismatch",
                      QStringLiteral("The private key does not match the first certificate"));
    }
    QJsonObject now = toJson();
    if (wish.value(QStringLiteral("replaces")) != now.value(QStringLiteral("sha256"))) {
        return changed();
    }
    now.insert(QStringLiteral("formerSha256"), now.value(QStringLiteral("sha256")));
    now.insert(QStringLiteral("sha256"), fingerprint(chain.front().get()));
    now.insert(QStringLiteral("certificate"), QString::fromLatin1(pem));
    return now;
}

Result<QString> ClusterCertificate::keep(const QJsonObject& wish) const
{
    const Result<QJsonObject> good = check(wish);
    if (!good) {
        return fail(good.error());
    }
    const QString sha256 = good->value(QStringLiteral("sha256")).toString();
    const Result<void> key = writeDurably(
        path(sha256, "key"), wish.value(QStringLiteral("privateKey")).toString().toLatin1(),
        Access::OwnerOnly);
    const Result<void> certificate =
        key ? writeDurably(path(sha256, "pem"),
                           wish.value(QStringLiteral("certificate")).toString().toLatin1())
            : key;
    return certificate ? Result<QString>(sha256) : fail(certificate.error());
}

Result<void> ClusterCertificate::use(const QJsonObject& change)
{
    const QString replaces = toJson().value(QStringLiteral("sha256")).toString();
    if (change.value(QStringLiteral("replaces")).toString() != replaces) {
        return changed();
    }
    if (change.value(QStringLiteral("sha256")).toString() == replaces) {
        return {}; // already in use, so keep the record of the previous pair
    }
    return m_node.changeDocument([&](const QJsonObject& document) -> Result<QJsonObject> {
        const Use before = useOf(document);
        const QString wanted = change.value(QStringLiteral("sha256")).toString(before.former);
        if (wanted.isEmpty()) {
            return refuse(409, "no-former-certificate",
                          QStringLiteral("This cluster has no previous certificate"));
        }
        QJsonObject after = document;
        after.insert(QStringLiteral("certificate"),
                     QJsonObject{{QStringLiteral("current"), wanted},
                                 {QStringLiteral("former"), before.current},
                                 {QStringLiteral("since"), toIso(m_node.clock().now())}});
        return after;
    });
}

/// The first node switches after one kStep, the second after two, and so on.
QString ClusterCertificate::servedNow() const
{
    const Use use = inUse();
    const Settings& settings = m_node.settings();
    const auto* self = settings.find(m_node.id());
    const auto turn = self == nullptr ? 0 : self - settings.nodes.data();
    const bool isDue = use.former.isEmpty()
                       || m_node.clock().now() >= use.since + settings.scaled(kStep) * (turn + 1);
    return isDue ? use.current : use.former;
}

bool ClusterCertificate::serve(void* connection, const QString& name)
{
    const QString own = dnsName(m_node.settings());
    if (name != own && !name.endsWith(QLatin1Char('.') + own)) {
        return false;
    }
    auto* ssl = static_cast<SSL*>(connection);
    const QString served = servedNow();
    const auto chain = chainFrom(readFile(path(served, "pem")).value_or(QByteArray()));
    const KeyPtr key = keyFrom(readFile(path(served, "key")).value_or(QByteArray()));
    if (chain.empty() || !key || SSL_use_certificate(ssl, chain.front().get()) != 1
        || SSL_use_PrivateKey(ssl, key.get()) != 1) {
        ERR_clear_error();
        return false;
    }
    for (std::size_t at = 1; at < chain.size(); ++at) {
        SSL_add1_chain_cert(ssl, chain[at].get());
    }
    return true;
}

} // namespace quorate::sandbox
