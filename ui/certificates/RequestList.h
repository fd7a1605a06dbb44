// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"

#include <QWidget>

namespace quorate::ui {

class AttentionList;

/// Lists signing requests created here until the user removes them. Hidden when empty.
class RequestList final : public QWidget {
    Q_OBJECT

public:
    RequestList(const UiContext& context, QWidget* parent);
    void refresh();

private:
    void forget(const QString& id);

    const UiContext& m_context;
    AttentionList* m_list = nullptr;
};

} // namespace quorate::ui
