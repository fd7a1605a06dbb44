// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Listing.h"
#include "ui/common/widget/Lists.h"
#include "ui/context/UiContext.h"

#include <QWidget>

namespace quorate::ui {

class Fold;

/// The selected certificate: its problems, names and chain, and the rest in folds.
class CertificateDetails final : public QWidget {
    Q_OBJECT

public:
    CertificateDetails(const UiContext& context, QWidget* parent);
    /// Null hides the details. `age` says when it was checked.
    void setEntry(const certificate::Entry* entry, const QString& age);

private:
    TextLabel* m_name = nullptr;
    AttentionList* m_problems = nullptr;
    KeyValueList* m_facts = nullptr;
    AttentionList* m_places = nullptr;
    KeyValueList* m_rest = nullptr;
    Fold* m_placesFold = nullptr;
    Fold* m_restFold = nullptr;
};

/// Describes the certificates' problems and their chain, for the user to read and copy.
[[nodiscard]] std::vector<KeyValueItem>
certificateFacts(const std::vector<certificate::Problem>& problems,
                 const std::vector<certificate::Certificate>& chain,
                 const std::optional<certificate::Certificate>& root);

} // namespace quorate::ui
