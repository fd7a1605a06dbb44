// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Runs.h"

namespace quorate::store {

/// A row of the journal, byte for byte.
struct StoredRecord {
    qint64 sequence = 0;
    qint64 at = 0;
    QByteArray kind{};
    QByteArray payload{};
    QByteArray previous{};
    QByteArray hash{};
};

/// Keeps the plan and journal of an ended run compressed. `Runs` reads them in either form.
class RunArchive final {
public:
    explicit RunArchive(Database& file)
        : m_file(file)
    {}

    [[nodiscard]] Result<QString> path() const; ///< for a connection on another thread
    /// Ended runs that are not compressed yet, newest first.
    [[nodiscard]] Result<std::vector<RunId>> pending(int countMax);
    /// All or nothing. Leaves an unfinished run alone, and a damaged record as it is.
    [[nodiscard]] Result<void> compress(const RunId& id);
    /// Gives free space back if it is most of the file, and if that locks the file only briefly.
    /// Otherwise later runs use the space.
    [[nodiscard]] Result<void> shrink();

    /// Storage error "journal-damaged" if the compressed journal cannot be read.
    [[nodiscard]] Result<std::vector<StoredRecord>> records(const RunId& id);
    /// A column of the table `runs` as it was written. Empty if it is damaged.
    [[nodiscard]] static QByteArray plain(const QByteArray& stored);

private:
    [[nodiscard]] Result<std::vector<StoredRecord>> looseRecords(const RunId& id);

    Database& m_file;
};

} // namespace quorate::store
