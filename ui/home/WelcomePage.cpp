// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/home/WelcomePage.h"

#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/common/widget/PlainLabel.h"

#include <QIcon>
#include <QPushButton>

namespace quorate::ui {

WelcomePage::WelcomePage(const Theme& theme, bool canPractise, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setObjectName(QStringLiteral("welcomePage"));
    auto* page = new QWidget(this);
    auto* outer = flushLayout<QVBoxLayout>(this);
    outer->addWidget(new PageScroll(page, this)); // now, while there is nothing to measure
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(theme.px(40), theme.px(40), theme.px(40), theme.px(40));
    column->setSpacing(theme.px(20));
    column->addStretch(1);
    constexpr int kLogoSize = 64;
    auto* logo = new PlainLabel({}, page);
    logo->setAccessibleName(tr("Quorate logo"));
    logo->setPixmap(
        QIcon(QStringLiteral(":/quorate/icons/application.svg")).pixmap(theme.px(kLogoSize)));
    column->addWidget(logo);
    column->addWidget(new TextLabel(theme, TextStyle::Title, tr("Welcome to Quorate"), page));
    auto* what = new TextLabel(
        theme, TextStyle::Sentence,
        tr("Quorate shows how many node failures your clusters can tolerate, and upgrades them one "
           "node at a time without losing quorum. No clusters are connected yet."),
        page);
    what->setWordWrap(true);
    column->addWidget(what);
    m_busy = new NoticeBar(theme, page);
    m_busy->setObjectName(QStringLiteral("welcomeNotice"));
    column->addWidget(m_busy);
    auto* first = addWay(column, tr("Connect a cluster…"),
                         tr("Start with one host, choose your product, or use a cluster file."),
                         QStringLiteral("welcomeConnectButton"));
    first->setProperty("kind", QStringLiteral("primary"));
    connect(first, &QPushButton::clicked, this, &WelcomePage::connectRequested);
    connect(addWay(column, tr("Open file…"),
                   tr("Open a cluster file or a kubeconfig, or drop one on this window."),
                   QStringLiteral("welcomeFileButton")),
            &QPushButton::clicked, this, &WelcomePage::fileRequested);
    m_practice = addWay(column, tr("Start a practice cluster"),
                        tr("Try Quorate safely on three simulated nodes on this computer."),
                        QStringLiteral("welcomePracticeButton"));
    m_practice->parentWidget()->setVisible(canPractise);
    connect(m_practice, &QPushButton::clicked, this, &WelcomePage::practiceRequested);
    connect(addWay(column, tr("Open the guide"), tr("Press F1 for help at any time."),
                   QStringLiteral("welcomeGuideButton")),
            &QPushButton::clicked, this, &WelcomePage::guideRequested);
    column->addStretch(2);
}

QPushButton* WelcomePage::addWay(QVBoxLayout* column, const QString& action, const QString& what,
                                 const QString& name)
{
    auto* way = new QWidget(this);
    auto* row = flushLayout<QHBoxLayout>(way, m_theme.px(14));
    auto* button = new QPushButton(action, way);
    button->setObjectName(name);
    button->setAccessibleDescription(what);
    button->setMinimumWidth(m_theme.px(200));
    auto* text = new TextLabel(m_theme, TextStyle::Body, what, way, Tone::Muted);
    text->setWordWrap(true);
    row->addWidget(button);
    row->addWidget(text, 1);
    column->addWidget(way);
    return button;
}

void WelcomePage::setBusy(const QString& what)
{
    m_busy->setNotice(Glyph::Turning, Tone::Accent, what);
    m_practice->setEnabled(what.isEmpty());
}

} // namespace quorate::ui
