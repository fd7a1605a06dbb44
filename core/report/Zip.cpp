// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/Zip.h"

#include "core/base/Owned.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <memory>

namespace quorate::report::detail {
namespace {

using WriterPtr = Owned<archive, archive_write_free>;
using ReaderPtr = Owned<archive, archive_read_free>;
using EntryPtr = Owned<archive_entry, archive_entry_free>;

la_ssize_t appendTo(archive*, void* out, const void* bytes, size_t size)
{
    static_cast<QByteArray*>(out)->append(static_cast<const char*>(bytes), qsizetype(size));
    return la_ssize_t(size);
}

Error unusable(const QString& code, const Text& message)
{
    return makeError(ErrorKind::Validation, code, message,
                     Text::tr("Do not rely on this archive. Request a new copy"));
}

Text words(archive* from)
{
    const char* text = archive_error_string(from);
    return text != nullptr ? QString::fromUtf8(text).left(200) : Text::tr("no reason given");
}

Error tooLarge(const Text& what, qint64 bytesMax)
{
    return unusable(QStringLiteral("evidence-too-large"),
                    Text::tr("%1 is larger than %2").arg(what, toLimitText(bytesMax)));
}

Error damaged(archive* from)
{
    return unusable(QStringLiteral("evidence-damaged"),
                    Text::tr("Cannot read the archive: %1").arg(words(from)));
}

/// Accepts only bare file names like ours. Anything else could escape the folder when unpacked.
bool isPlainName(const QString& name)
{
    const auto isOurs = [](QChar c) {
        return (c >= QLatin1Char('a') && c <= QLatin1Char('z')) || c.isDigit()
               || c == QLatin1Char('.') || c == QLatin1Char('-') || c == QLatin1Char('_');
    };
    return !name.isEmpty() && name.size() <= 64 && !name.startsWith(QLatin1Char('.'))
           && !name.contains(QStringLiteral("..")) && std::ranges::all_of(name, isOurs);
}

Result<QByteArray> contentOf(archive* from, qint64 size)
{
    // One more, to notice an entry that is longer than its header says.
    QByteArray content(size + 1, Qt::Uninitialized);
    qint64 filled = 0;
    while (filled <= size) {
        const la_ssize_t got =
            archive_read_data(from, content.data() + filled, std::size_t(size + 1 - filled));
        if (got < 0) {
            break;
        }
        if (got == 0) {
            content.truncate(filled);
            return content;
        }
        filled += got;
    }
    return fail(damaged(from));
}

Result<QString> nameOf(archive_entry* entry, const std::vector<ZipEntry>& before)
{
    const char* text = archive_entry_pathname_utf8(entry);
    const QString name = text != nullptr ? QString::fromUtf8(text) : QString();
    const bool isFile = archive_entry_filetype(entry) == AE_IFREG
                        && archive_entry_hardlink(entry) == nullptr
                        && archive_entry_symlink(entry) == nullptr;
    if (!isFile || !isPlainName(name)) {
        return fail(unusable(QStringLiteral("evidence-unsafe-name"),
                             Text::tr("The archive has an unexpected entry \"%1\": evidence "
                                      "contains only regular files, no folders")
                                 .arg(name.left(80))));
    }
    if (std::ranges::find(before, name, &ZipEntry::name) != before.end()) {
        return fail(unusable(QStringLiteral("evidence-file-twice"),
                             Text::tr("The archive contains %1 twice").arg(name)));
    }
    return name;
}

} // namespace

Result<QByteArray> packZip(const std::vector<ZipEntry>& entries, TimePoint at,
                           const EvidenceLimits& limits)
{
    QByteArray out;
    const WriterPtr writer(archive_write_new());
    const auto failed = [&writer] {
        return fail(ErrorKind::Internal, QStringLiteral("evidence-not-packed"),
                    Text::tr("Cannot create the archive: %1").arg(words(writer.get())));
    };
    archive_write_set_format_zip(writer.get());
    archive_write_zip_set_compression_deflate(writer.get());
    archive_write_set_bytes_in_last_block(writer.get(), 1);
    if (archive_write_open(writer.get(), &out, nullptr, appendTo, nullptr) != ARCHIVE_OK) {
        return failed();
    }
    qint64 total = 0;
    for (const ZipEntry& file : entries) {
        total += file.content.size();
        if (file.content.size() > limits.fileBytesMax || total > limits.totalBytesMax) {
            return fail(tooLarge(file.name, limits.fileBytesMax));
        }
        const EntryPtr entry(archive_entry_new());
        archive_entry_set_pathname_utf8(entry.get(), file.name.toUtf8().constData());
        archive_entry_set_size(entry.get(), file.content.size());
        archive_entry_set_filetype(entry.get(), AE_IFREG);
        archive_entry_set_perm(entry.get(), 0644);
        archive_entry_set_uid(entry.get(), 0);
        archive_entry_set_gid(entry.get(), 0);
        archive_entry_set_mtime(entry.get(),
                                std::chrono::floor<Seconds>(at).time_since_epoch().count(), 0);
        if (archive_write_header(writer.get(), entry.get()) != ARCHIVE_OK
            || archive_write_data(writer.get(), file.content.constData(),
                                  std::size_t(file.content.size()))
                   != file.content.size()) {
            return failed();
        }
    }
    if (archive_write_close(writer.get()) != ARCHIVE_OK) {
        return failed();
    }
    return out;
}

Result<std::vector<ZipEntry>> unpackZip(const QByteArray& bytes, const EvidenceLimits& limits)
{
    const ReaderPtr reader(archive_read_new());
    // Use the central directory, as other unzip tools do, rather than the local headers.
    archive_read_support_format_zip_seekable(reader.get());
    if (archive_read_open_memory(reader.get(), bytes.constData(), std::size_t(bytes.size()))
        != ARCHIVE_OK) {
        return fail(unusable(QStringLiteral("evidence-not-an-archive"),
                             Text::tr("This is not a ZIP archive")));
    }
    std::vector<ZipEntry> entries;
    qint64 bytesLeft = limits.totalBytesMax;
    for (;;) {
        archive_entry* entry = nullptr;
        const int status = archive_read_next_header(reader.get(), &entry);
        if (status == ARCHIVE_EOF) {
            return entries;
        }
        if (status != ARCHIVE_OK) {
            return fail(entries.empty() && entry == nullptr
                            ? unusable(QStringLiteral("evidence-not-an-archive"),
                                       Text::tr("This is not a ZIP archive"))
                            : damaged(reader.get()));
        }
        if (std::ssize(entries) >= limits.filesMax) {
            return fail(
                unusable(QStringLiteral("evidence-too-many-files"),
                         Text::tr("The archive has more than %1 files").arg(limits.filesMax)));
        }
        Result<QString> name = nameOf(entry, entries);
        if (!name) {
            return fail(std::move(name).error());
        }
        const qint64 size = archive_entry_size(entry);
        if (size < 0 || size > limits.fileBytesMax) {
            return fail(tooLarge(*name, limits.fileBytesMax));
        }
        if (size > bytesLeft) {
            return fail(tooLarge(Text::tr("The archive"), limits.totalBytesMax));
        }
        Result<QByteArray> content = contentOf(reader.get(), size);
        if (!content) {
            return fail(std::move(content).error());
        }
        bytesLeft -= content->size();
        entries.push_back({*std::move(name), *std::move(content)});
    }
}

} // namespace quorate::report::detail
