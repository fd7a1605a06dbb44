// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Text.h"
#include "core/base/Time.h"
#include "core/base/Version.h"
#include "core/domain/Enums.h"

#include <optional>
#include <vector>

namespace quorate::product {

/// At least one base product must be there; add-ons extend one. Unknown: the file does not say.
enum class ProductKind { Base, AddOn, Unknown };
QString toString(ProductKind kind); ///< "base", "add-on", "unknown"
Text displayName(ProductKind kind);
ProductKind productKindFrom(const QString& text);

/// Activates one version of a product, as described by its file or by a node.
struct Activation {
    QString file{};    ///< "activation.host_access-14.1.0.jaw": its name, and its id on a node
    QString product{}; ///< "host_access"
    QString title{};   ///< "Host Access for the Cloud"
    Version version{};
    ProductKind kind = ProductKind::Unknown;
    std::optional<TimePoint> validUntil{}; ///< nullopt: no expiry, or unknown
    bool answers = true; ///< on a node: false while the product is still starting there
    [[nodiscard]] QString label() const; ///< "Host Access for the Cloud 14.1.0"
    bool operator==(const Activation&) const = default;
};

/// The largest activation file that we send. Our own limit; real ones are a few kilobytes.
inline constexpr qint64 kActivationBytesMax = 256 * 1024;

/// A local file that has been read but not yet sent.
struct ActivationFile {
    Activation what{};
    std::optional<SystemKind> system{}; ///< the target system; nullopt: not stated
    /// Only the file name was parsed, because vendors do not publish the format.
    bool opaque = false;
    QByteArray content{};
    bool operator==(const ActivationFile&) const = default;
};

/// Takes product and version from the file name (activation.NAME-VERSION.jaw, as documented by the
/// vendor), and the rest from the content if it is readable. A renamed file with readable content
/// gets its proper name back. Validation errors: "activation-name", "activation-too-large", and
/// "activation-damaged" if the content does not match the name or its checksum.
[[nodiscard]] Result<ActivationFile> readActivation(const QString& name, const QByteArray& content);

/// An authority or server certificate that a node trusts in addition to its system roots.
struct TrustedCertificate {
    QString sha256{}; ///< formatted for display: "9C:1E:40:…"
    QString name{};
    TimePoint until{};
    QByteArray pem{};
    bool operator==(const TrustedCertificate&) const = default;
};

/// The products on one node, or the error that prevented reading them.
struct NodeProducts {
    NodeId node{};
    QString name{};
    std::vector<Activation> activations{};
    /// The node's trust store; nullopt: not reported.
    std::optional<std::vector<TrustedCertificate>> trusted{};
    std::optional<Error> error{};
    bool operator==(const NodeProducts&) const = default;
    [[nodiscard]] const Activation* newest(const QString& product) const; ///< null: none
    [[nodiscard]] bool trusts(const QString& sha256) const;
};

/// True if the node has a newer activation of the same product. Leaving the old one in place can
/// cut users off. Source: docs/domain.md.
[[nodiscard]] bool isObsolete(const Activation& activation, const NodeProducts& node);

/// What would happen to one selected file.
struct JudgedActivation {
    QString name{};                       ///< the file name as selected
    std::optional<ActivationFile> file{}; ///< nullopt: it cannot be read
    std::vector<NodeId> goesTo{};         ///< nodes that lack it; empty: it is not sent
    Severity severity = Severity::Info;   ///< Error: it is not sent; Warning: read the text first
    Text text{};                          ///< the reason, or what the file provides
    std::optional<Version> replaces{};    ///< the older version that becomes obsolete
    bool operator==(const JudgedActivation&) const = default;
};
struct ActivationChoice {
    std::vector<JudgedActivation> files{};
    Text refusal{}; ///< why nothing may be sent; if empty, files with a `goesTo` may be
    bool operator==(const ActivationChoice&) const = default;
};

using ChosenFile = std::pair<QString, Result<ActivationFile>>; ///< file name and parse result
[[nodiscard]] ActivationChoice judgeActivations(const std::vector<ChosenFile>& chosen,
                                                const std::vector<NodeProducts>& nodes,
                                                SystemKind system, TimePoint now);

} // namespace quorate::product
