// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Request.h"
#include "core/service/Context.h"
#include "core/service/Pool.h"

namespace quorate::service {

/// A signing request that was made here and is waiting for its certificate.
struct RequestRecord {
    QString name{};
    TimePoint madeAt{};
    QByteArray keyPrint{}; ///< SHA-256 of the public key; identifies the matching certificate
    QString keyFile{};     ///< the encrypted key file; empty: the key is in the keychain
    QByteArray pem{};      ///< the request itself; set only right after it is made
    bool operator==(const RequestRecord&) const = default;
};

struct RequestOrder {
    certificate::RequestWish wish{};
    QString requestFile{};   ///< where to write the request; empty: no file
    bool isFileNamed = true; ///< the user chose the file, so an older request may be overwritten
    /// Where to write the key, encrypted with the passphrase; empty: the keychain.
    QString keyFile{};
    std::shared_ptr<const Secret> passphrase{};
};

/// Keeps signing requests and their keys until the authority responds, however long that takes.
/// Lives on the GUI thread.
class SigningRequests final : public QObject {
    Q_OBJECT
public:
    SigningRequests(Context& context, Pool& pool, QObject* parent = nullptr);

    /// Saves the key before writing the request. Errors: Storage, those of makeRequest, and
    /// Validation "no-passphrase".
    [[nodiscard]] Async<RequestRecord> make(RequestOrder order);
    [[nodiscard]] std::vector<RequestRecord> waiting() const; ///< newest first
    /// Adds a bundle's missing key from the keychain, if the request was made here. If the key is
    /// in a file, adds the problem "key-in-file" instead.
    [[nodiscard]] Async<std::shared_ptr<const certificate::Bundle>>
    complete(std::shared_ptr<const certificate::Bundle> bundle);
    /// Removes the request, and its key if that is in the keychain. False: no such request.
    [[nodiscard]] Async<bool> forget(QByteArray keyPrint);

private:
    [[nodiscard]] Async<bool> keepKey(const RequestOrder& order, const certificate::PrivateKey& key,
                                      const QByteArray& keyPrint);
    [[nodiscard]] Result<void> save(const std::vector<RequestRecord>& records);

    Context& m_context;
    Pool& m_pool;
};

} // namespace quorate::service
