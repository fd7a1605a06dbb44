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
    const QString key = QStringLiteral("zone");
    const QString own = file.settings[key].toString();
    QStringList zones;
    for (const PastImport& past : memory.imports) {
        const QString zone = past.settings[key].toString();
        PastImport other = file;
        other.settings[key] = zone;
        if (!own.isEmpty() && !zone.isEmpty() && zone != own
            && std::ranges::count(earlier, other.settings, &PastImport::settings) == 0) {
            earlier.push_back(other);
            zones.append(zone);
        }
    }
    return zones;
}

} // namespace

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
    const Text overlap =
        Text::tr("Some rows of this file were already imported with another time zone (%1)")
            .arg(Text::list(zones));
    FileImport import{
        .file = *self,
        .refusal = makeError(
            ErrorKind::Validation, QStringLiteral("counted-twice"),
            repeat.isEmpty() ? overlap : repeat,
            Text::tr("Its usage would be counted twice, so import it with the earlier settings. If "
                     "those were wrong, import the earlier file again to replace them"))};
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
