// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/Activation.h"

#include "core/base/Json.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace quorate::product {
namespace {

struct KnownProduct {
    const char* product;
    const char* title;
};

/// Add-ons whose files are named in the vendor's documentation. Source: docs/domain.md.
constexpr std::array kAddOns{
    KnownProduct{"automated_signon_for_mainframe", "Automated Sign-On for Mainframe"},
    KnownProduct{"automated_signon_for_hostaccess", "Automated Sign-On for Host Access"},
    KnownProduct{"advanced_authentication", "Advanced Authentication"},
    KnownProduct{"terminal_id_manager", "Terminal ID Manager"}};

QString titleOf(const QString& product)
{
    QString title = product;
    title.replace(QLatin1Char('_'), QLatin1Char(' '));
    if (!title.isEmpty()) {
        title[0] = title.at(0).toUpper();
    }
    return title;
}

tl::unexpected<Error> damaged(const QString& name, const Text& why)
{
    return fail(ErrorKind::Validation, QStringLiteral("activation-damaged"),
                Text::tr("%1 is damaged: %2").arg(name, why), Text::tr("Download the file again"));
}

tl::unexpected<Error> misnamed(const QString& name)
{
    static const QRegularExpression stem(
        QStringLiteral("activation\\.[A-Za-z0-9_]+-[0-9]+([.+][0-9]+)*"));
    const QString proper = stem.match(name).captured() + QStringLiteral(".jaw");
    const bool isRenamed = name.contains(stem) && proper != name;
    return fail(
        ErrorKind::Validation, QStringLiteral("activation-name"),
        isRenamed
            ? Text::tr("%1 can be identified only by its original name. Rename it to %2")
                  .arg(name, proper)
            : Text::tr(
                  "%1 is not a valid name for an activation file (activation.PRODUCT-VERSION.jaw)")
                  .arg(name),
        isRenamed ? Text() : Text::tr("Restore the name that the file was downloaded with"));
}
/// Product, version, and the kind where the product is known by name.
Result<Activation> fromName(const QString& name)
{
    static const QRegularExpression form(
        QStringLiteral("^activation\\.([A-Za-z0-9_]{1,100})-([0-9][0-9.+]{0,40})\\.jaw$"));
    const auto match = form.match(name);
    const auto version = Version::parse(match.captured(2));
    if (!match.hasMatch() || !version) {
        return misnamed(name);
    }
    Activation out;
    out.file = name;
    out.product = match.captured(1);
    out.title = titleOf(out.product);
    out.version = *version;
    for (const KnownProduct& known : kAddOns) {
        if (out.product == QLatin1String(known.product)) {
            out.title = QString::fromLatin1(known.title);
            out.kind = ProductKind::AddOn;
        }
    }
    return out;
}

/// Two lines: a JSON object, then "sha256:" and the hash of the first line.
Result<ActivationFile> readContent(const QString& name, const QByteArray& content)
{
    const qsizetype end = content.indexOf('\n');
    const QByteArray line = content.left(end);
    const QByteArray sum =
        "sha256:" + QCryptographicHash::hash(line, QCryptographicHash::Sha256).toHex();
    if (end < 0 || content.mid(end + 1).trimmed() != sum) {
        return damaged(name, Text::tr("the checksum is missing or incorrect"));
    }
    const auto object = parseJsonObject(line);
    if (!object) {
        return damaged(name, object.error().message);
    }
    JsonReader in(*object);
    const QString product = in.string("product");
    const QString versionText = in.string("version");
    const auto named = fromName(name).or_else([&](const Error&) {
        return fromName(QStringLiteral("activation.%1-%2.jaw").arg(product, versionText));
    });
    ActivationFile file;
    file.what = named.value_or(Activation{});
    file.what.title = in.string("title").left(200);
    file.what.kind = productKindFrom(in.string("kind"));
    file.what.validUntil = in.optionalTime("validUntil");
    file.system = systemKindFrom(in.string("system"));
    file.content = content;
    const auto version = Version::parse(versionText);
    if (in.error()) {
        return damaged(name, in.error()->message);
    }
    if (!file.system) { // a system unknown to this version cannot be the target system
        file.system = SystemKind::Generic;
    }
    if (!named || product != named->product || !version || *version != named->version) {
        return damaged(name, Text::tr("the file contains %1 %2")
                                 .arg(product, version ? version->toString() : QString()));
    }
    return file;
}

} // namespace

QString toString(ProductKind kind)
{
    switch (kind) {
    case ProductKind::Base: return QStringLiteral("base");
    case ProductKind::AddOn: return QStringLiteral("add-on");
    case ProductKind::Unknown: return QStringLiteral("unknown");
    }
    return {};
}

Text displayName(ProductKind kind)
{
    switch (kind) {
    case ProductKind::Base: return Text::tr("Base product");
    case ProductKind::AddOn: return Text::tr("Add-on");
    case ProductKind::Unknown: break;
    }
    return Text::tr("Unknown");
}

QString Activation::label() const { return title + u' ' + version.toString(); }

ProductKind productKindFrom(const QString& text)
{
    return text == QLatin1String("base")     ? ProductKind::Base
           : text == QLatin1String("add-on") ? ProductKind::AddOn
                                             : ProductKind::Unknown;
}

Result<ActivationFile> readActivation(const QString& name, const QByteArray& content)
{
    if (content.isEmpty()) {
        return damaged(name, Text::tr("the file is empty"));
    }
    if (content.size() > kActivationBytesMax) {
        return fail(ErrorKind::Validation, QStringLiteral("activation-too-large"),
                    Text::tr("%1 is too large to be an activation file").arg(name),
                    Text::tr("Choose the .jaw file, not the product package"));
    }
    if (content.startsWith('{')) {
        return readContent(name, content);
    }
    const auto named = fromName(name);
    if (!named) {
        return fail(named.error());
    }
    ActivationFile file;
    file.what = *named;
    file.opaque = true;
    file.content = content;
    return file;
}

bool NodeProducts::trusts(const QString& sha256) const
{
    return trusted && std::ranges::count(*trusted, sha256, &TrustedCertificate::sha256) > 0;
}

const Activation* NodeProducts::newest(const QString& product) const
{
    const Activation* best = nullptr;
    for (const Activation& each : activations) {
        if (each.product == product && (best == nullptr || best->version < each.version)) {
            best = &each;
        }
    }
    return best;
}

bool isObsolete(const Activation& activation, const NodeProducts& node)
{
    const Activation* newest = node.newest(activation.product);
    return newest != nullptr && activation.version < newest->version;
}

} // namespace quorate::product
