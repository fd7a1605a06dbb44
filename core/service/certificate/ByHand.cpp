// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/certificate/ByHand.h"

#include "core/base/NewFile.h"
#include "core/base/PlainFile.h"
#include "core/os/Os.h"
#include "core/service/certificate/ExchangeService.h"

#include <QDir>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr int kUsersPort = 443;
constexpr auto kCertificateFile = "certificate.pem";
constexpr auto kKeyFile = "key.pem";
constexpr auto kBothFile = "key-and-certificate.pem";
constexpr qint64 kFileMax = 1024 * 1024; ///< a chain of four is 8 KB

/// Follows the products' own guides.
TextList stepsByHand(const ClusterFile& file)
{
    const QString host =
        file.nodes.empty() ? QStringLiteral("HOST") : file.nodes.front().address.host();
    if (file.system == SystemKind::Mss) {
        return {
            Text::tr("Sign in at https://%1/adminconsole and open Cluster Management > Settings")
                .arg(host),
            Text::tr("Import certificate.pem under Certificate and key.pem under Private Key, then "
                     "click Apply. This takes a few minutes")};
    }
    if (file.system == SystemKind::Cm) {
        return {Text::tr("Open Admin Settings > Interfaces and select the interface \"web\""),
                Text::tr("Upload key-and-certificate.pem as its certificate, in PEM format"),
                Text::tr("Restart the web service if prompted")};
    }
    return {Text::tr("Copy certificate.pem and key.pem to the server's certificate location. If "
                     "the server expects a single file, use key-and-certificate.pem"),
            Text::tr("Reload or restart the server")};
}

} // namespace

Error noFormer()
{
    return makeError(ErrorKind::NotFound, QStringLiteral("no-former-pair"),
                     Text::tr("No previous certificate was found"),
                     Text::tr("Replace the certificate using the original files"));
}

platform::CertificatePair pairByHand(const ClusterFile& file,
                                     const std::vector<net::TlsEndpoint>& typed)
{
    platform::CertificatePair pair;
    pair.id = QLatin1String(kByHand);
    pair.isDefault = true;
    for (const ClusterFileNode& node : file.nodes) {
        const QString host = node.address.host();
        std::vector<net::TlsEndpoint> served;
        std::ranges::copy_if(typed, std::back_inserter(served),
                             [&host](const net::TlsEndpoint& each) { return each.host == host; });
        if (served.empty()) {
            served.push_back({host, kUsersPort, net::Opening::None});
        }
        for (const net::TlsEndpoint& endpoint : served) {
            platform::CertificateSite site;
            site.endpoint = endpoint;
            site.place.role = Text::tr("cluster certificate");
            site.place.isShared = true;
            pair.sites.push_back(std::move(site));
        }
        // We do not know whether users connect by the nodes' own names.
        pair.names.push_back({.name = host,
                              .who = Text::tr("users who connect directly to %1").arg(host),
                              .isRequired = false});
    }
    return pair;
}

Result<TextList> prepareByHand(const ClusterFile& file, const QString& folder,
                               const QByteArray& chainPem, const Secret& keyPem,
                               const TextList& ownSteps)
{
    auto written = writePair(folder, chainPem, keyPem);
    if (!written) {
        return fail(std::move(written).error());
    }
    QByteArray both;
    both.reserve(keyPem.reveal().size() + chainPem.size()); // reallocating would leave a key copy
    both += keyPem.reveal();
    both += chainPem;
    const auto whole = saveFile(QDir(folder).filePath(QLatin1String(kBothFile)), both);
    wipeBytes(both);
    if (!whole) {
        return fail(whole.error());
    }
    TextList steps{
        Text::tr("Back up the current certificate and key so that you can roll back"),
        Text::tr("Get the new files from %1. Only you can open this folder").arg(folder)};
    steps += ownSteps.isEmpty() ? stepsByHand(file) : ownSteps;
    steps.append(Text::tr("When all endpoints serve the new certificate, delete the folder. The "
                          "key in it is not encrypted"));
    return steps;
}

Result<QStringList> writePair(const QString& folder, const QByteArray& chainPem,
                              const Secret& keyPem)
{
    const QDir dir(folder);
    const QString certificate = dir.filePath(QLatin1String(kCertificateFile));
    const QString key = dir.filePath(QLatin1String(kKeyFile));
    if (!dir.mkpath(QStringLiteral(".")) || !os::makePrivate(folder)) {
        return fail(ErrorKind::Storage, QStringLiteral("cannot-write"),
                    Text::tr("Cannot restrict access to the folder %1").arg(folder),
                    Text::tr("Choose a folder that you own"));
    }
    return saveFile(certificate, chainPem)
        .and_then([&] { return saveFile(key, keyPem.reveal()); })
        .map([&] {
            return QStringList{certificate, key};
        });
}

Result<QStringList> writePairApart(const QString& folder, const QByteArray& chainPem,
                                   const Secret& keyPem)
{
    const QDir dir(folder);
    return mayTakeName(dir.filePath(QLatin1String(kKeyFile)), keyPem.reveal())
        .and_then(
            [&] { return mayTakeName(dir.filePath(QLatin1String(kCertificateFile)), chainPem); })
        .and_then([&] { return writePair(folder, chainPem, keyPem); });
}

Result<std::shared_ptr<const Secret>> readPairFiles(const QString& folder)
{
    const QDir dir(folder);
    const auto certificate = readPlainFile(dir.filePath(QLatin1String(kCertificateFile)), kFileMax);
    auto key = readPlainFile(dir.filePath(QLatin1String(kKeyFile)), kFileMax);
    if (!certificate || !key) {
        return fail(certificate ? key.error() : certificate.error());
    }
    QByteArray both;
    both.reserve(certificate->size() + key->size()); // reallocating would leave a key copy
    both += *certificate;
    both += *key;
    wipeBytes(*key);
    return std::make_shared<const Secret>(std::move(both));
}

} // namespace quorate::service
