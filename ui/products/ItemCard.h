// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Summary.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/widget/ActionBar.h"
#include "ui/common/widget/Lists.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

class Fold;

[[nodiscard]] StateMark lookOf(product::Mark mark);
[[nodiscard]] KeyValueItem factOf(const QString& key, const product::MarkedText& value);

struct ItemDetails {
    struct Part {
        QString title{}; ///< empty: the item has no such part
        std::vector<KeyValueItem> lines{};
        BarActions actions{};
    };
    QString title{};
    std::vector<KeyValueItem> facts{}; ///< those without a value are left out
    BarActions actions{};
    Part properties{};
    Part events{};
};

/// The selected service, product, licence or server, and what can be done with it.
class ItemCard final : public QWidget {
    Q_OBJECT

public:
    ItemCard(const UiContext& context, QWidget* parent);
    void setDetails(ItemDetails details);

private:
    struct FoldedPart {
        Fold* fold = nullptr;
        ActionBar* actions = nullptr;
        KeyValueList* lines = nullptr;
    };
    [[nodiscard]] static FoldedPart addPart(const UiContext& context, QLayout& column,
                                            const char* name);

    TextLabel* m_title = nullptr;
    ActionBar* m_actions = nullptr;
    KeyValueList* m_facts = nullptr;
    FoldedPart m_properties;
    FoldedPart m_events;
};

} // namespace quorate::ui
