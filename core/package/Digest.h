// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <memory>

struct evp_md_ctx_st;

namespace quorate::package::detail {

/// The digest algorithms that a signature may use.
enum class DigestKind { Sha256, Sha384, Sha512 };

/// An incremental digest. Uses OpenSSL for its hardware acceleration: Qt takes several times as
/// long, and packages run to gigabytes.
class Digest {
public:
    explicit Digest(DigestKind kind);
    Digest(const Digest&) = delete;
    Digest& operator=(const Digest&) = delete;
    ~Digest();

    void add(const QByteArray& bytes);
    /// The digest of the data so far. More can be added afterwards.
    [[nodiscard]] QByteArray result() const;

private:
    struct Free {
        void operator()(evp_md_ctx_st* context) const;
    };
    std::unique_ptr<evp_md_ctx_st, Free> m_context;
};

} // namespace quorate::package::detail
