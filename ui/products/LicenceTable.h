// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/products/ItemTable.h"

namespace quorate::ui {

/// The licences that the nodes report, and when they expire.
class LicenceTable final : public ItemTable {
    Q_OBJECT

public:
    LicenceTable(const UiContext& context, QWidget* page);
    [[nodiscard]] bool isOffered() const override;
    [[nodiscard]] ItemDetails details(const QString& id) override;

private:
    void showLicences();

    Reading<product::LicenceList> m_licences;
};

} // namespace quorate::ui
