// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Theme.h"

#include <QDialog>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace quorate::ui {

/// Shows the guide embedded at build time, with a page list on the left and full-text search. Does
/// not use the network.
class GuideWindow final : public QDialog {
    Q_OBJECT

public:
    GuideWindow(const Theme& theme, QWidget* parent);
    void search(const QString& words);
    void openPage(const QString& name); ///< "upgrade"
    bool followLink(const QUrl& link);  ///< false if the guide has no such page or section

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Page {
        QString path{}; ///< "/docs/guide/upgrade.md"
        QString title{};
        QString text{}; ///< Markdown
    };
    void readPages();
    bool openPath(const QString& path);
    void showList();
    void showPage(int index);
    void fitPictures();
    void mark();

    const Theme& m_theme;
    std::vector<Page> m_pages;
    QString m_shownPath;
    QLineEdit* m_search = nullptr;
    QListWidget* m_list = nullptr;
    QTextBrowser* m_text = nullptr;
};

} // namespace quorate::ui
