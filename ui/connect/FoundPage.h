// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/HostSurvey.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

class QButtonGroup;
class QCheckBox;

namespace quorate::ui {

/// Shows the systems that run on a host, and asks which of the other members may be contacted.
class FoundPage final : public QWidget {
    Q_OBJECT

public:
    FoundPage(const Theme& theme, QWidget* parent);
    void showSurvey(const service::HostSurvey& survey); ///< which has found a system
    [[nodiscard]] QString system() const;               ///< its id
    [[nodiscard]] QStringList members() const;          ///< the selected ones

Q_SIGNALS:
    void changed();

private:
    struct Choice {
        QString system;
        std::vector<std::pair<QString, QCheckBox*>> members{};
    };

    void addSystem(const service::FoundSystem& found);
    void addNote(QWidget* part, const QString& text, Tone tone);

    const Theme& m_theme;
    QWidget* m_content = nullptr;
    QButtonGroup* m_systems = nullptr; ///< ids: indexes of m_choices
    std::vector<Choice> m_choices;
};

} // namespace quorate::ui
