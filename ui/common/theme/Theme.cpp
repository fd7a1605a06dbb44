// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/Theme.h"

#include "core/base/PlainFile.h"
#include "core/os/Os.h"
#include "ui/common/TabOrder.h"

#include <QAccessibleWidget>
#include <QApplication>
#include <QEvent>
#include <QFile>
#include <QFontDatabase>
#include <QFontInfo>
#include <QIconEngine>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPixmapCache>
#include <QPointer>
#include <QProxyStyle>
#include <QRegularExpression>
#include <QStyleOption>
#include <QTabBar>

#include <algorithm>
#include <cmath>
#include <tuple>

/// Resources in a static library are only linked if referenced. Must be outside any namespace.
static void initThemeResources()
{
    Q_INIT_RESOURCE(icons);
    Q_INIT_RESOURCE(themes);
}

namespace quorate::ui {
namespace {

constexpr int kBodyPixels = 13;
constexpr double kScaleMin = 0.8;
constexpr double kScaleMax = 3.0;
constexpr double kTickRadius = 3; ///< corner radius of a check box
constexpr double kFocusWidth = 2; ///< same as for buttons

struct StyleSpec {
    int pixels = kBodyPixels;
    QFont::Weight weight = QFont::Normal;
    bool fixed = false;
};

StyleSpec specOf(TextStyle style)
{
    switch (style) {
    case TextStyle::Body: return {};
    case TextStyle::Strong: return {kBodyPixels, QFont::DemiBold};
    case TextStyle::Caption: return {11};
    case TextStyle::CaptionStrong: return {11, QFont::DemiBold};
    case TextStyle::CardTitle: return {12, QFont::DemiBold};
    case TextStyle::Sentence: return {15};
    case TextStyle::SentenceStrong: return {15, QFont::DemiBold};
    case TextStyle::Title: return {20, QFont::DemiBold};
    case TextStyle::Fixed: return {12, QFont::Normal, true};
    }
    return {};
}

/// Paints a glyph in the theme's current colours, so action icons never need replacing.
class GlyphIconEngine final : public QIconEngine {
public:
    GlyphIconEngine(const Theme* theme, Glyph glyph, Tone tone)
        : m_theme(theme)
        , m_glyph(glyph)
        , m_tone(tone)
    {}
    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override
    {
        paintGlyph(*painter, rect, m_glyph, colorOf(mode));
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State) override
    {
        return scaledPixmap(size, mode, QIcon::Off, 1.0);
    }
    QPixmap scaledPixmap(const QSize& size, QIcon::Mode mode, QIcon::State, qreal scale) override
    {
        // Qt passes the size in device pixels and sets the ratio itself.
        Q_UNUSED(scale)
        return glyphPixmap(m_glyph, colorOf(mode), std::min(size.width(), size.height()), 1.0);
    }
    QIconEngine* clone() const override { return new GlyphIconEngine(*this); }

private:
    [[nodiscard]] QColor colorOf(QIcon::Mode mode) const
    {
        if (!m_theme) {
            return QGuiApplication::palette().color(QPalette::WindowText);
        }
        return m_theme->color(mode == QIcon::Disabled ? Tone::Muted : m_tone);
    }

    QPointer<const Theme> m_theme;
    Glyph m_glyph;
    Tone m_tone;
};

/// Fusion, with icons that scale with the text and check boxes visible on any background.
class ThemeStyle final : public QProxyStyle {
public:
    explicit ThemeStyle(const Theme* theme)
        : QProxyStyle(QStringLiteral("Fusion"))
        , m_theme(theme)
    {}
    using QProxyStyle::polish;
    /// Disables HTML auto-detection in labels and tool tips, since they show names and messages
    /// from nodes. A label that needs HTML must set its text format explicitly.
    void polish(QWidget* widget) override
    {
        QProxyStyle::polish(widget);
        auto* label = qobject_cast<QLabel*>(widget);
        if (label != nullptr && label->textFormat() == Qt::AutoText) {
            label->setTextFormat(Qt::PlainText);
        }
        if (qobject_cast<QTabBar*>(widget->parentWidget()) != nullptr) {
            widget->setFocusPolicy(Qt::NoFocus); // tab scroll buttons; arrow keys do the same
        }
    }
    int pixelMetric(PixelMetric metric, const QStyleOption* option,
                    const QWidget* widget) const override
    {
        switch (metric) {
        case PM_SmallIconSize:
        case PM_ButtonIconSize:
        case PM_ToolBarIconSize:
        case PM_ListViewIconSize:
        case PM_TabBarIconSize:
            return m_theme ? m_theme->px(16) : QProxyStyle::pixelMetric(metric, option, widget);
        default: return QProxyStyle::pixelMetric(metric, option, widget);
        }
    }
    QIcon standardIcon(StandardPixmap icon, const QStyleOption* option,
                       const QWidget* widget) const override
    {
        // Every menu bar requests this icon. Qt's version would load all image plugins before the
        // first window appears.
        return m_theme && icon == SP_ToolBarHorizontalExtensionButton
                   ? m_theme->icon(Glyph::ChevronRight, Tone::Plain)
                   : QProxyStyle::standardIcon(icon, option, widget);
    }
    void drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                       const QWidget* widget) const override
    {
        if (m_theme && (element == PE_IndicatorCheckBox || element == PE_IndicatorRadioButton)) {
            drawTick(*option, *painter, element == PE_IndicatorRadioButton);
        } else {
            QProxyStyle::drawPrimitive(element, option, painter, widget);
        }
    }

private:
    void drawTick(const QStyleOption& option, QPainter& painter, bool isRound) const
    {
        const Tokens& t = m_theme->tokens();
        const bool isOn = option.state.testFlag(State_On);
        const bool isEnabled = option.state.testFlag(State_Enabled);
        const QRectF box = QRectF(option.rect).adjusted(0.5, 0.5, -0.5, -0.5);
        const double radius = isRound ? box.height() / 2 : kTickRadius;
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(isOn && isEnabled ? t.accent : t.muted);
        painter.setBrush(isOn && isEnabled ? t.accent : t.panel);
        painter.drawRoundedRect(box, radius, radius);
        if (option.state.testFlag(State_HasFocus)) {
            painter.setPen(QPen(t.text, kFocusWidth));
            painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
        }
        const QColor mark = isEnabled ? t.onAccent : t.muted;
        if (isOn && isRound) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(mark);
            painter.drawEllipse(box.center(), box.width() / 5, box.height() / 5);
        } else if (isOn) {
            paintGlyph(painter, option.rect.adjusted(1, 1, -1, -1), Glyph::Check, mark);
        }
        painter.restore();
    }

    QPointer<const Theme> m_theme; // the application's style outlives the theme in main()
};

/// Fontconfig's alias, given when no desktop has chosen a font.
bool isUnchosenFamily(const QString& family)
{
    return family.compare(QStringLiteral("Sans Serif"), Qt::CaseInsensitive) == 0
           || family.compare(QStringLiteral("Sans"), Qt::CaseInsensitive) == 0;
}

/// The desktop's text size relative to this platform's default.
double scaleOf(const QFont& font)
{
    // GNOME 11, KDE 10, bare X11 9: all within the tolerance below
    const double points = os::family() == os::Family::Windows ? 9.0
                          : os::family() == os::Family::MacOs ? 13.0
                                                              : 10.0;
    const double scale = font.pointSizeF() > 0 ? font.pointSizeF() / points
                                               : double(QFontInfo(font).pixelSize()) / kBodyPixels;
    const bool isNormal = scale > 0.85 && scale < 1.15;
    return isNormal ? 1.0 : std::clamp(scale, kScaleMin, kScaleMax);
}

/// Qt 6.4's own interface for scroll areas does not check a child's index. It crashes when a scroll
/// bar disappears after a screen reader has counted the children. Tables and text views have
/// interfaces of their own and do not get here.
QAccessibleInterface* safeScrollArea(const QString& className, QObject* object)
{
    const bool isScrollArea = className == u"QScrollArea" || className == u"QAbstractScrollArea";
    return isScrollArea ? new QAccessibleWidget(static_cast<QWidget*>(object)) : nullptr;
}

} // namespace

Theme::Theme(QObject* parent)
    : QObject(parent)
    , m_tokens(&tokensFor(ThemeMode::Light))
{
    initThemeResources();
    readSystem();
    m_tokens = &tokensFor(m_systemIsDark ? ThemeMode::Dark : ThemeMode::Light);
}

Theme::~Theme() = default;

void Theme::readSystem()
{
    const QFont general = m_application ? QFontDatabase::systemFont(QFontDatabase::GeneralFont)
                                        : QGuiApplication::font();
    m_systemScale = scaleOf(general);
    m_family = general.family();
    if (isUnchosenFamily(m_family) && QFontDatabase::hasFamily(QStringLiteral("Inter"))) {
        m_family = QStringLiteral("Inter");
    }
    m_fixedFamily = QFontDatabase::systemFont(QFontDatabase::FixedFont).family();
    const QPalette system = QGuiApplication::palette();
    m_systemIsDark =
        system.color(QPalette::Window).lightness() < system.color(QPalette::WindowText).lightness();
}

void Theme::install(QApplication& application)
{
    QAccessible::installFactory(safeScrollArea);
    m_application = &application;
    QApplication::setStyle(new ThemeStyle(this));
    application.installEventFilter(this);
    refresh();
}

void Theme::setMode(ThemeMode mode)
{
    if (mode != m_mode) {
        m_mode = mode;
        refresh();
    }
}

void Theme::setTextScale(std::optional<double> scale)
{
    if (scale) {
        scale = std::clamp(*scale, kScaleMin, kScaleMax);
    }
    if (scale != m_textScale) {
        m_textScale = scale;
        refresh();
    }
}

double Theme::textScale() const { return m_textScale.value_or(m_systemScale); }

QFont Theme::font(TextStyle style) const
{
    const StyleSpec spec = specOf(style);
    QFont font(spec.fixed ? m_fixedFamily : m_family);
    if (spec.fixed) {
        font.setStyleHint(QFont::Monospace);
    }
    font.setPixelSize(px(spec.pixels));
    font.setWeight(spec.weight);
    return font;
}

int Theme::px(int atHundredPercent) const
{
    return int(std::lround(atHundredPercent * textScale()));
}

QIcon Theme::icon(Glyph glyph, Tone tone) const
{
    return QIcon(new GlyphIconEngine(this, glyph, tone));
}

QPalette Theme::palette() const
{
    const Tokens& t = *m_tokens;
    QPalette palette;
    const std::pair<QPalette::ColorRole, QColor> roles[] = {{QPalette::Window, t.bg},
                                                            {QPalette::WindowText, t.text},
                                                            {QPalette::Base, t.panel},
                                                            {QPalette::AlternateBase, t.hover},
                                                            {QPalette::Text, t.text},
                                                            {QPalette::Button, t.panel},
                                                            {QPalette::ButtonText, t.text},
                                                            {QPalette::BrightText, t.bad},
                                                            {QPalette::PlaceholderText, t.muted},
                                                            {QPalette::Highlight, t.selection},
                                                            {QPalette::HighlightedText, t.text},
                                                            {QPalette::Link, t.accent},
                                                            {QPalette::LinkVisited, t.accent},
                                                            {QPalette::ToolTipBase, t.panel},
                                                            {QPalette::ToolTipText, t.text},
                                                            {QPalette::Light, t.panel},
                                                            {QPalette::Midlight, t.hover},
                                                            {QPalette::Mid, t.line},
                                                            {QPalette::Dark, t.border},
                                                            {QPalette::Shadow, t.border}};
    for (const auto& [role, color] : roles) {
        palette.setColor(role, color);
    }
    for (const auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText}) {
        palette.setColor(QPalette::Disabled, role, t.muted);
    }
    return palette;
}

QString Theme::styleSheet() const
{
    QFile file(QStringLiteral(":/quorate/themes/base.qss"));
    if (!openPlainFile(file)) {
        return {};
    }
    QString sheet = QString::fromUtf8(file.readAll());
    const Tokens& t = *m_tokens;
    const QColor disabled((t.muted.red() + t.panel.red()) / 2,
                          (t.muted.green() + t.panel.green()) / 2,
                          (t.muted.blue() + t.panel.blue()) / 2);
    const std::pair<const char*, QColor> names[] = {
        {"bg", t.bg},         {"panel", t.panel},
        {"side", t.side},     {"line", t.line},
        {"border", t.border}, {"text", t.text},
        {"muted", t.muted},   {"disabled", disabled},
        {"accent", t.accent}, {"onAccent", t.onAccent},
        {"ok", t.ok},         {"warn", t.warn},
        {"bad", t.bad},       {"selection", t.selection},
        {"hover", t.hover}};
    for (const auto& [name, color] : names) {
        sheet.replace(QLatin1Char('@') + QLatin1String(name) + QLatin1Char('@'), color.name());
    }
    static const QRegularExpression distance(QStringLiteral("#(\\d+)#"));
    QString scaled;
    qsizetype from = 0;
    auto matches = distance.globalMatch(sheet);
    while (matches.hasNext()) {
        const QRegularExpressionMatch match = matches.next();
        scaled += QStringView(sheet).mid(from, match.capturedStart() - from);
        scaled += QString::number(px(match.captured(1).toInt()));
        from = match.capturedEnd();
    }
    scaled += QStringView(sheet).mid(from);
    return scaled;
}

void Theme::refresh()
{
    const ThemeMode shown = m_mode == ThemeMode::System
                                ? (m_systemIsDark ? ThemeMode::Dark : ThemeMode::Light)
                                : m_mode;
    m_tokens = &tokensFor(shown);
    if (m_application != nullptr) {
        QApplication::setPalette(palette());
        QApplication::setFont(font(TextStyle::Body));
        // Clear the sheet first, so each widget is styled once. When one sheet replaces another, Qt
        // also restyles each widget once per ancestor, which took over a second with all panes
        // open.
        m_application->setStyleSheet(QString());
        m_application->setStyleSheet(styleSheet());
    }
    Q_EMIT changed();
}

bool Theme::eventFilter(QObject* watched, QEvent* event)
{
    // Qt sends this event to every window, but not to the application.
    if (event->type() == QEvent::ThemeChange && watched->isWindowType()) {
        const auto before = std::tuple(m_systemScale, m_family, m_fixedFamily, m_systemIsDark);
        QApplication::setPalette(QPalette()); // reset, so the desktop's palette can be read
        readSystem();
        if (before != std::tuple(m_systemScale, m_family, m_fixedFamily, m_systemIsDark)) {
            refresh();
        } else {
            QApplication::setPalette(palette());
        }
    }
    if (event->type() == QEvent::KeyPress && watched->isWidgetType()) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Tab || key == Qt::Key_Backtab) {
            orderTabs(*static_cast<QWidget*>(watched)->window());
        }
    }
    return QObject::eventFilter(watched, event);
}

} // namespace quorate::ui
