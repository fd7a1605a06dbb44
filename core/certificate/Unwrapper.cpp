// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/VisibleText.h"
#include "core/certificate/Pem.h"
#include "core/certificate/Read.h"
#include "core/certificate/Reader.h"

#include <QRegularExpression>
#include <QScopedValueRollback>

#include <algorithm>
#include <archive.h>
#include <archive_entry.h>

namespace quorate::certificate::detail {
namespace {

constexpr char kSequence = 0x30;    ///< the first byte of all DER that is read here
constexpr qsizetype kSlackMax = 32; ///< stray bytes after DER; too few for a certificate

/// Text in UTF-8 or UTF-16, as opposed to a binary format.
bool isText(const QByteArray& bytes)
{
    const bool isWide = bytes.startsWith("\xff\xfe") || bytes.startsWith("\xfe\xff");
    return isWide || std::ranges::none_of(bytes, [](char byte) {
               return (byte > '\0' && byte < '\a') || (byte > '\r' && byte < '\x1a');
           });
}

/// Begins like a certificate or a PKCS#12 file.
bool isDerLike(const QByteArray& bytes)
{
    const QByteArray inner = bytes.mid(4, 3);
    return bytes.startsWith("\x30\x82")
           && (inner.startsWith("\x30\x82") || inner.startsWith("\x30\x81")
               || inner == "\x02\x01\x03");
}

bool isNamedLikeCertificate(const QString& name)
{
    static const QRegularExpression ending(
        QStringLiteral(R"(\.(pem|crt|cer|cert|der|p7b|p7c|p12|pfx|jks|jceks|crl|zip)\z)"),
        QRegularExpression::CaseInsensitiveOption);
    return ending.match(name).hasMatch();
}

/// What macOS and Windows leave in folders and archives.
bool isLitter(const QString& name)
{
    const QString last = name.section(QLatin1Char('/'), -1);
    return last.startsWith(QLatin1String("._")) || last == QLatin1String(".DS_Store")
           || last == QLatin1String("Thumbs.db");
}

/// Reads at most `room` + 1 bytes of the current entry; nullopt if it is encrypted or damaged.
std::optional<QByteArray> unpack(archive* zip, archive_entry* entry, qsizetype room)
{
    const qint64 size = archive_entry_size_is_set(entry) != 0 ? archive_entry_size(entry) : room;
    QByteArray bytes(std::clamp<qint64>(size, 0, room) + 1, '\0');
    qsizetype have = 0;
    la_ssize_t got = 1;
    while (got > 0 && have < bytes.size()) {
        got = archive_read_data(zip, bytes.data() + have, std::size_t(bytes.size() - have));
        have += std::max<la_ssize_t>(got, 0);
    }
    if (got < 0 || (have == bytes.size() && have <= room)) { // or longer than it claims
        wipeBytes(bytes);
        return std::nullopt;
    }
    bytes.truncate(have);
    return bytes;
}

} // namespace

void Unwrapper::readEntry(const QString& name, const QByteArray& bytes, bool isChosen)
{
    const QString shown = visibleText(name);
    const QScopedValueRollback source(
        m_reader.source,
        m_reader.source.isEmpty() ? shown : m_reader.source + QLatin1Char('/') + shown);
    if (bytes.size() > ReadLimits::kBytesMax) {
        m_reader.addGap(
            "too-large",
            Text::tr("The file is larger than %1 MB, which is too large for a certificate")
                .arg(ReadLimits::kBytesMax / 1024 / 1024),
            Text::tr("Choose a different file"));
        return;
    }
    const int before = m_reader.findings();
    if (!readBinary(bytes)) {
        readText(bytes);
        if (m_reader.findings() != before && isDerLike(bytes)) {
            m_reader.addCutShort();
        }
    }
    if (m_reader.findings() != before) {
        return;
    }
    const bool isUnrelated = !bytes.isEmpty() && isText(bytes) && !isNamedLikeCertificate(name);
    if (!isChosen && (isUnrelated || isLitter(name))) {
        m_reader.addIgnored();
        return;
    }
    m_reader.addGap("no-certificate", Text::tr("No certificate or private key was found"),
                    Text::tr("Use a file in PEM, DER, PKCS#7, PKCS#12, JKS, JCEKS or ZIP format"));
}

bool Unwrapper::readBinary(const QByteArray& bytes)
{
    const QScopedValueRollback nesting(m_nesting, m_nesting + 1);
    if (m_nesting > ReadLimits::kNestingMax + 1) {
        m_reader.addGap("too-many", Text::tr("The contents are nested too deeply"),
                        Text::tr("Extract the files first"));
    } else if (bytes.startsWith("\xfe\xed\xfe\xed") || bytes.startsWith("\xce\xce\xce\xce")) {
        readJavaStore(m_reader, bytes);
    } else if (bytes.startsWith("PK\x03\x04")) {
        readZip(bytes);
    } else if (bytes.startsWith(kSequence) && m_reader.readDer(bytes)) {
        readTail(bytes);
    } else {
        return false;
    }
    return true;
}

/// Reads what follows a DER object, as after `cat` of several files.
void Unwrapper::readTail(const QByteArray& der)
{
    const qsizetype size = m_reader.rest();
    const QByteArray tail = QByteArray::fromRawData(der.constData() + der.size() - size, size);
    if (tail.size() - tail.count('\0') <= kSlackMax && !tail.startsWith("\x30\x82")) {
        return;
    }
    const int before = m_reader.findings();
    readEmbedded(tail);
    if (m_reader.findings() == before) {
        m_reader.addCutShort();
    }
}

void Unwrapper::readText(const QByteArray& bytes)
{
    const QScopedValueRollback nesting(m_nesting, m_nesting + 1);
    const int before = m_reader.findings();
    QByteArray text = plainText(bytes);
    PemScanner scanner(text);
    while (auto block = scanner.next()) {
        readBetweenBlocks(block->before);
        if (!m_reader.isFull()) {
            m_reader.readBlock(*block);
            readTail(block->der);
        }
        wipeBytes(block->der);
    }
    readBetweenBlocks(scanner.rest());
    if (m_reader.findings() == before) { // base64 in very short lines
        QByteArray inner = fromBase64(text);
        if (inner.startsWith(kSequence) || inner.contains("-----BEGIN ")) {
            readEmbedded(inner);
        }
        wipeBytes(inner);
    } else if (!isText(bytes)) {
        m_reader.addGap("damaged",
                        Text::tr("The file mixes text with binary data that was not read"),
                        Text::tr("Save the text and the binary data as separate files"));
    }
    wipeBytes(text);
}

/// Base64 outside PEM blocks: a Secret, a kubeconfig, XML or a mail attachment.
void Unwrapper::readBetweenBlocks(QByteArrayView text)
{
    const int before = m_reader.findings();
    const bool hasEnd = text.contains("END CERTIFICATE") && !text.contains("END CERTIFICATE R");
    while (auto inner = takeBase64(text)) {
        readEmbedded(*inner);
        wipeBytes(*inner);
    }
    if (hasEnd && m_reader.findings() == before) {
        m_reader.addCutShort();
    }
}

void Unwrapper::readEmbedded(const QByteArray& bytes)
{
    if (readBinary(bytes)) {
        return;
    }
    if (isDerLike(bytes)) {
        m_reader.addCutShort();
    } else if (isText(bytes) || bytes.contains("-----BEGIN ")) {
        readText(bytes);
    }
}

void Unwrapper::readZip(const QByteArray& bytes)
{
    m_reader.setUnordered();
    const Owned<archive, archive_read_free> zip(archive_read_new());
    archive_read_support_format_zip_seekable(zip.get());
    int state = archive_read_open_memory(zip.get(), bytes.constData(), std::size_t(bytes.size()));
    archive_entry* entry = nullptr;
    while (state == ARCHIVE_OK || state == ARCHIVE_WARN) {
        state = archive_read_next_header(zip.get(), &entry);
        if ((state != ARCHIVE_OK && state != ARCHIVE_WARN)
            || archive_entry_filetype(entry) == AE_IFDIR) {
            continue;
        }
        if (++m_entries > ReadLimits::kFilesMax || m_unpacked > ReadLimits::kUnpackedMax) {
            m_reader.addGap("too-many", Text::tr("The archive is too large to read completely"),
                            Text::tr("Extract the files first"));
            return;
        }
        const char* path = archive_entry_pathname(entry);
        const QString name =
            path != nullptr ? QString::fromUtf8(path) : QStringLiteral("#%1").arg(m_entries);
        auto content = unpack(zip.get(), entry, ReadLimits::kBytesMax);
        m_unpacked += content
                          ? content->size()
                          : std::clamp<qint64>(archive_entry_size(entry), 0, ReadLimits::kBytesMax);
        if (content) {
            readEntry(name, *content, false);
            wipeBytes(*content);
        } else {
            m_reader.addGap(
                "damaged",
                Text::tr("The archive entry %1 is encrypted or damaged").arg(visibleText(name)),
                Text::tr("Extract the files first"));
        }
    }
    if (state != ARCHIVE_EOF) {
        m_reader.addGap("damaged", Text::tr("The archive is damaged or incomplete"),
                        Text::tr("Get a new copy of the file"));
    }
}

} // namespace quorate::certificate::detail
