// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Database.h"

namespace quorate::store {

/// A setting that several processes change at once. It has its own connection, which gives up
/// sooner than the Store's: a process that is stuck in a write must not stall this one.
class SharedSetting final {
public:
    /// `path` is the file of a Store.
    SharedSetting(QString path, QString key, const Clock& clock);

    [[nodiscard]] Result<QString> read(); ///< empty if it was never written
    /// Writes nothing and returns false if the value is no longer `former`.
    [[nodiscard]] Result<bool> replace(const QString& former, const QString& value);

private:
    [[nodiscard]] Result<void> open();

    QString m_path;
    QString m_key;
    const Clock& m_clock;
    std::unique_ptr<Database> m_file; ///< null until it has been opened
};

} // namespace quorate::store
