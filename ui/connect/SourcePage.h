// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostList.h"
#include "ui/common/theme/Theme.h"
#include "ui/context/UiContext.h"

#include <QWidget>

class QLineEdit;
class QVBoxLayout;

namespace quorate::ui {

/// The first page of connecting: an SSH host, a product, or a file or address. Typing a host clears
/// the file or address, and vice versa.
class SourcePage final : public QWidget {
    Q_OBJECT

public:
    SourcePage(const UiContext& context, QWidget* parent);
    [[nodiscard]] service::HostList hostList() const; ///< without hosts if none was typed
    [[nodiscard]] QLineEdit& source() const { return *m_source; } ///< the file or address

Q_SIGNALS:
    void changed();
    void productWanted();
    void severalChosen(const QString& path); ///< a folder of cluster files, or an inventory

private:
    void addHost();
    void addProduct();
    void addSeveral();
    void addSource();
    void addText(const QString& text, TextStyle style = TextStyle::Body);
    QLineEdit* makeField(const QString& label, const QString& name, const QString& placeholder);

    const UiContext& m_context;
    QVBoxLayout* m_column = nullptr;
    QLineEdit* m_host = nullptr; ///< null without system definitions, like m_config
    QLineEdit* m_config = nullptr;
    QLineEdit* m_source = nullptr;
};

} // namespace quorate::ui
