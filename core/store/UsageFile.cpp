// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/UsageFile.h"

#include "core/base/PlainFile.h"

namespace quorate::store {

Result<ImportedFile> importFile(UsageStore& store, const QString& path,
                                metering::ReadOptions options, UsageUndo* undo)
{
    QFile file(path);
    const auto opened = openPlainFile(file, "unreadable-file", QIODevice::Unbuffered);
    auto known = opened ? store.columnsOf() : fail(opened.error());
    if (!known) {
        return fail(known.error());
    }
    options.columnsOf = *std::move(known);
    auto reading = metering::readUsage(file, options);
    if (!reading) {
        return fail(reading.error().withContext(path));
    }
    reading->source = realPath(path);
    // The key is made now, because colleagues who may only read cannot make it.
    const auto added =
        store.pseudonymKey().and_then([&](const QByteArray&) { return store.add(*reading, undo); });
    if (!added) {
        return fail(added.error());
    }
    if (const qint64 repeated = added->sessions.repeated + added->denials.repeated; repeated > 0) {
        reading->notes.append(
            Text::tr("%n duplicate rows were ignored", "%n duplicate row was ignored", repeated));
    }
    using Outcome = ImportedFile::Outcome;
    const Outcome outcome = reading->rows == reading->unreadable ? Outcome::Nothing
                            : reading->unreadable > 0            ? Outcome::Partial
                                                                 : Outcome::Complete;
    if (outcome == Outcome::Nothing) {
        reading->notes.prepend(Text::tr("The file contains no readable usage data"));
    }
    return ImportedFile{outcome, *std::move(reading), *added};
}

} // namespace quorate::store
