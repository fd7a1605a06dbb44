// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/GuideWindow.h"

#include "core/base/PlainFile.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QSplitter>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>
#include <QTimer>
#include <QToolTip>
#include <QVBoxLayout>

#include <algorithm>
#include <map>

/// Resources in a static library are only linked if referenced.
static void initGuideResources() { Q_INIT_RESOURCE(guide); }

namespace quorate::ui {
namespace {

constexpr std::chrono::milliseconds kTypingPause{250};
constexpr qint64 kGuidePageMax = 1024 * 1024;
constexpr QLatin1String kManualRoot(":/quorate/manual");
constexpr QLatin1String kGuideIndex("/docs/guide/index.md");

/// The other files open only through a link.
bool isListedPage(const QString& path)
{
    return path.startsWith(u"/docs/") && path.endsWith(u".md") && !path.contains(u"/adr/");
}

/// 0 unless the page has all the words. Each counts most in the title, and then in a heading.
int relevanceOf(const QString& title, const QString& text, const QString& words)
{
    constexpr int kInTitle = 100;
    constexpr int kInHeading = 10;
    int relevance = 1;
    for (const QString& word : words.split(u' ', Qt::SkipEmptyParts)) {
        if (!text.contains(word, Qt::CaseInsensitive)) {
            return 0;
        }
        const QRegularExpression heading(QStringLiteral("(?im)^##.*")
                                         + QRegularExpression::escape(word));
        relevance += title.contains(word, Qt::CaseInsensitive) ? kInTitle : 0;
        relevance += text.contains(heading) ? kInHeading : 0;
    }
    return relevance;
}

/// Qt sets Markdown without spacing, with double table rules, and with code like running text.
void typeset(QTextDocument& document, const Theme& theme)
{
    document.setDocumentMargin(theme.px(16));
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextCursor cursor(block);
        QTextBlockFormat format = block.blockFormat();
        const bool isCode = format.hasProperty(QTextFormat::BlockCodeLanguage);
        const bool goesOn =
            isCode && block.next().blockFormat().hasProperty(QTextFormat::BlockCodeLanguage);
        format.setTopMargin(format.headingLevel() > 1 ? theme.px(20) : 0);
        format.setBottomMargin(goesOn || cursor.currentTable() != nullptr
                                   ? 0
                                   : theme.px(block.next().textList() != nullptr ? 4 : 10));
        if (isCode) {
            format.setBackground(theme.tokens().bg);
            format.setNonBreakableLines(false);
        }
        cursor.setBlockFormat(format);
    }
    for (QTextFrame* frame : document.rootFrame()->childFrames()) {
        if (auto* table = qobject_cast<QTextTable*>(frame)) {
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorder(1);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(theme.tokens().line);
            format.setCellPadding(theme.px(6));
            format.setBottomMargin(theme.px(12));
            table->setFormat(format);
        }
    }
}

void scrollToTop(QTextBrowser& text, const QTextCursor& place)
{
    text.moveCursor(QTextCursor::End); // coming from below puts the place at the top
    text.setTextCursor(place);
}

} // namespace

GuideWindow::GuideWindow(const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_theme(theme)
{
    setObjectName(QStringLiteral("guideWindow"));
    setWindowTitle(tr("Guide"));
    resize(theme.px(900), theme.px(640));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(16), theme.px(16), theme.px(16), theme.px(16));
    column->setSpacing(theme.px(10));
    m_search = new QLineEdit(this);
    m_search->setObjectName(QStringLiteral("guideSearch"));
    m_search->setPlaceholderText(tr("Search the guide"));
    m_search->setAccessibleName(tr("Search the guide"));
    m_search->setClearButtonEnabled(true);
    column->addWidget(m_search);
    auto* splitter = new QSplitter(Qt::Horizontal, this);
    m_list = new QListWidget(splitter);
    m_list->setObjectName(QStringLiteral("guidePages"));
    m_list->setAccessibleName(tr("Pages"));
    m_list->setWordWrap(true);
    m_list->setSpacing(theme.px(2));
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text = new QTextBrowser(splitter);
    m_text->setObjectName(QStringLiteral("guideText"));
    m_text->setAccessibleName(tr("Page"));
    m_text->setOpenLinks(false);
    m_text->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // keeps the pictures' width steady
    m_text->viewport()->installEventFilter(this);
    splitter->addWidget(m_list);
    splitter->addWidget(m_text);
    splitter->setStretchFactor(0, 1);
    splitter->setStretchFactor(1, 3);
    column->addWidget(splitter, 1);
    readPages();
    // Typesetting a page after every key would delay the polling of clusters.
    auto* typing = new QTimer(this);
    typing->setSingleShot(true);
    typing->setInterval(kTypingPause);
    connect(m_search, &QLineEdit::textEdited, typing, qOverload<>(&QTimer::start));
    connect(typing, &QTimer::timeout, this, &GuideWindow::showList);
    connect(m_list, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item != nullptr) {
            showPage(item->data(Qt::UserRole).toInt());
        }
    });
    connect(m_text, &QTextBrowser::anchorClicked, this, &GuideWindow::followLink);
    showList();
    m_search->installEventFilter(this);
    m_search->setFocus();
}

void GuideWindow::readPages()
{
    initGuideResources();
    static const QRegularExpression picture(QStringLiteral(R"(\]\([a-z./]*images/)"));
    static const QRegularExpression link(QStringLiteral(R"(\]\(([^)#]+))"));
    QStringList order{kGuideIndex};
    for (QDirIterator it(kManualRoot, {QStringLiteral("*.md"), QStringLiteral("*.json")},
                         QDir::Files, QDirIterator::Subdirectories);
         it.hasNext();) {
        const auto bytes = readPlainFile(it.next(), kGuidePageMax);
        if (!bytes) {
            continue;
        }
        Page page;
        page.path = it.filePath().mid(kManualRoot.size());
        page.text = QString::fromUtf8(*bytes).replace(picture, QStringLiteral("](picture:"));
        if (page.path.endsWith(u".json")) {
            page.text = QStringLiteral("# %1\n```\n%2\n```").arg(it.fileName(), page.text);
        }
        page.title = page.text.section(QLatin1Char('\n'), 0, 0).remove(QLatin1Char('#')).trimmed();
        if (page.path == kGuideIndex) { // its links give the order
            for (const auto& match : link.globalMatch(page.text)) {
                order.append(QUrl(page.path).resolved(QUrl(match.captured(1))).path());
            }
        }
        m_pages.push_back(std::move(page));
    }
    std::ranges::sort(m_pages, {}, [&order](const Page& page) {
        return std::tuple(!isListedPage(page.path), page.path.contains(u"/reference/"),
                          !order.contains(page.path), order.indexOf(page.path), page.path);
    });
}

void GuideWindow::search(const QString& words)
{
    m_search->setText(words);
    showList();
}

void GuideWindow::openPage(const QString& name)
{
    if (!openPath(QStringLiteral("/docs/guide/%1.md").arg(name))) {
        openPath(QStringLiteral("/docs/systems/%1.md").arg(name));
    }
}

bool GuideWindow::openPath(const QString& path)
{
    const auto page = std::ranges::find(m_pages, path, &Page::path);
    if (page == m_pages.end()) {
        return false;
    }
    if (!m_search->text().isEmpty()) {
        search({});
    }
    const auto index = static_cast<int>(page - m_pages.begin());
    m_list->setCurrentRow(isListedPage(path) ? index : -1);
    if (m_shownPath != path) {
        showPage(index);
    }
    return true;
}

bool GuideWindow::followLink(const QUrl& link)
{
    static const QRegularExpression punctuation(QStringLiteral(R"([^\w -])"));
    if (!link.isRelative()
        || (!link.path().isEmpty() && !openPath(QUrl(m_shownPath).resolved(link).path()))) {
        QToolTip::showText(QCursor::pos(),
                           tr("This is not part of the guide: %1").arg(link.toString()), m_text);
        return false;
    }
    for (QTextBlock block = m_text->document()->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() > 0
            && (!link.hasFragment()
                || block.text().toLower().remove(punctuation).replace(u' ', u'-')
                       == link.fragment())) {
            scrollToTop(*m_text, QTextCursor(block));
            return true;
        }
    }
    return false;
}

void GuideWindow::showList()
{
    m_list->clear();
    std::multimap<int, int, std::greater<>> found; // equal pages keep their order
    for (int index = 0; index < std::ssize(m_pages); ++index) {
        const Page& page = m_pages[static_cast<size_t>(index)];
        const int relevance = relevanceOf(page.title, page.text, m_search->text());
        if (isListedPage(page.path) && relevance > 0) {
            found.emplace(relevance, index);
        }
    }
    for (const auto& [relevance, index] : found) {
        (new QListWidgetItem(m_pages[static_cast<size_t>(index)].title, m_list))
            ->setData(Qt::UserRole, index);
    }
    if (m_list->count() > 0) {
        m_list->setCurrentRow(0);
    } else {
        m_text->setPlainText(
            tr("No page contains \"%1\". The guide is in English.").arg(m_search->text()));
    }
}

void GuideWindow::showPage(int index)
{
    m_shownPath = m_pages[static_cast<size_t>(index)].path;
    m_text->document()->setLayoutEnabled(false); // or it is laid out again for every table cell
    m_text->setMarkdown(m_pages[static_cast<size_t>(index)].text);
    QTextCursor all(m_text->document());
    all.beginEditBlock();
    typeset(*m_text->document(), m_theme);
    fitPictures();
    all.endEditBlock();
    m_text->document()->setLayoutEnabled(true);
    mark();
}

bool GuideWindow::eventFilter(QObject* watched, QEvent* event)
{
    if (watched != m_search && event->type() == QEvent::Resize) {
        fitPictures();
    }
    if (watched == m_search && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_PageUp || key == Qt::Key_PageDown) {
            return QCoreApplication::sendEvent(m_text, event);
        }
    }
    return QDialog::eventFilter(watched, event);
}

/// Shrinks the pictures to the page. Qt would do that without smoothing.
void GuideWindow::fitPictures()
{
    QTextDocument& document = *m_text->document();
    const qreal room =
        std::max(1.0, m_text->viewport()->width() - (2 * document.documentMargin()) - 2);
    const QString marker(QChar::ObjectReplacementCharacter);
    for (QTextCursor at = document.find(marker); !at.isNull(); at = document.find(marker, at)) {
        QTextImageFormat format = at.charFormat().toImageFormat();
        const QUrl name(format.name());
        const QImage picture(kManualRoot + QStringLiteral("/docs/images/") + name.path());
        if (picture.isNull()) {
            continue;
        }
        const qreal width = std::min(room, qreal(picture.width()));
        document.addResource(
            QTextDocument::ImageResource, name,
            picture.scaledToWidth(qRound(width * devicePixelRatioF()), Qt::SmoothTransformation));
        format.setWidth(width);
        format.setHeight(width * picture.height() / picture.width());
        at.setCharFormat(format);
    }
}
/// Highlights all matches and scrolls to the first in a heading, or else to the first.
void GuideWindow::mark()
{
    QList<QTextEdit::ExtraSelection> places;
    const QStringList words = m_search->text().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    for (const QString& word : words) {
        for (QTextCursor at = m_text->document()->find(word); !at.isNull();
             at = m_text->document()->find(word, at)) {
            QTextEdit::ExtraSelection place;
            place.cursor = at;
            place.format.setBackground(palette().highlight());
            place.format.setFontUnderline(true);
            places.append(place);
        }
    }
    m_text->setExtraSelections(places);
    if (!places.isEmpty()) {
        const auto heading = std::ranges::find_if(places, [](const auto& place) {
            return place.cursor.blockFormat().headingLevel() > 0;
        });
        QTextCursor first = (heading != places.end() ? *heading : places.front()).cursor;
        first.clearSelection();
        scrollToTop(*m_text, first);
    }
}

} // namespace quorate::ui
