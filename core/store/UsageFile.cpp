// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/UsageFile.h"

#include "core/base/PlainFile.h"

#include <algorithm>

namespace quorate::store {
namespace {

/// Reads the file as the earlier imports did, to find the rows that they added.
Result<void> addEarlier(FileImport& import, QFile& file, const std::vector<PastImport>& earlier,
                        bool isReplacement)
{
    for (const PastImport& past : earlier) {
        file.seek(0);
        auto reading = metering::readUsage(file, past.options());
        if (reading && isReplacement) {
            reading->source = past.path;
            import.replaced.emplace_back(past, *std::move(reading));
        } else if (reading) {
            import.kept.push_back(*std::move(reading));
        } else if (isReplacement) {
            return fail(reading.error().withContext(file.fileName()));
        }
    }
    return {};
}

/// Adds `file` as it would be read in each other zone that was ever used, because another export
/// may have contained the same rows. Returns those zones.
QStringList addOtherZones(std::vector<PastImport>& earlier, const ImportMemory& memory,
                          const PastImport& file)
{
    const QString own = file.zone();
    QStringList zones;
    for (const QString& zone : memory.importZones()) {
        PastImport other = file;
        other.settings[u"zone"] = zone;
        if (!own.isEmpty() && zone != own
            && std::ranges::count(earlier, other.settings, &PastImport::settings) == 0) {
            earlier.push_back(other);
            zones.append(zone);
        }
    }
    return zones;
}

/// `repeat` is empty if the rows came from another file, read in one of `zones`.
Error countedTwice(const Text& repeat, const QStringList& zones)
{
    const Text overlap =
        Text::tr("Some rows of this file were already imported with another time zone (%1)")
            .arg(Text::list(zones));
    return makeError(
        ErrorKind::Validation, QStringLiteral("counted-twice"), repeat.isEmpty() ? overlap : repeat,
        Text::tr("Its usage would be counted twice, so import it with the earlier settings. If "
                 "those were wrong, import the earlier file again to replace them"));
}

} // namespace

Result<void> checkPreview(UsageStore& store, const PastImport& file,
                          const metering::Reading& preview)
{
    if (preview.head.isEmpty() && preview.rows > metering::Preview::kRowsMax) {
        return {};
    }
    QFile source(file.path);
    const auto opened = openPlainFile(source, "unreadable-file", QIODevice::Unbuffered);
    const auto memory = opened ? store.imports() : fail(opened.error());
    if (!memory) {
        return fail(memory.error());
    }
    std::vector<PastImport> others;
    addOtherZones(others, *memory, file);
    for (const PastImport& other : others) {
        metering::ReadOptions options = other.options();
        options.rowsMax = metering::Preview::kRowsMax;
        source.seek(0);
        const auto reading = metering::readUsage(source, options);
        const auto isStored = reading ? store.hasRowsOf(*reading, preview) : false;
        if (!isStored || *isStored) {
            return fail(isStored ? countedTwice({}, {other.zone()}) : isStored.error());
        }
    }
    return {};
}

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
    const auto self = PastImport::of(path, options, *reading);
    const auto memory = self ? store.imports() : fail(self.error());
    if (!memory) {
        return fail(memory.error());
    }
    std::vector<PastImport> conflicts = memory->conflictsWith(*self);
    const Text repeat = memory->repeatText(*self);
    const QStringList zones = addOtherZones(conflicts, *memory, *self);
    FileImport import{.file = *self, .refusal = countedTwice(repeat, zones)};
    const auto found = addEarlier(import, file, conflicts, options.isReplacement);
    const bool hasUsage = reading->rows > reading->unreadable;
    // The key is made now, because colleagues who may only read cannot make it.
    const auto key = found ? store.pseudonymKey() : fail(found.error());
    const auto added =
        key ? store.add(*reading, undo, hasUsage ? &import : nullptr) : fail(key.error());
    if (!added) {
        return fail(added.error());
    }
    if (const qint64 repeated = added->sessions.repeated + added->denials.repeated; repeated > 0) {
        reading->notes.append(
            Text::tr("%n duplicate rows were ignored", "%n duplicate row was ignored", repeated));
    }
    using Outcome = ImportedFile::Outcome;
    const Outcome outcome = !hasUsage                 ? Outcome::Nothing
                            : reading->unreadable > 0 ? Outcome::Partial
                                                      : Outcome::Complete;
    if (outcome == Outcome::Nothing) {
        reading->notes.prepend(Text::tr("The file contains no readable usage data"));
    }
    const bool hasAdded = added->sessions.added + added->denials.added > 0;
    return ImportedFile{
        .outcome = outcome,
        .reading = *std::move(reading),
        .added = *added,
        .repeat = repeat,
        .mayCountTwice = hasAdded && conflicts.size() > import.replaced.size() + import.kept.size(),
        .hasReplaced = hasUsage && !import.replaced.empty()};
}

} // namespace quorate::store
