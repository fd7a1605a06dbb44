// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/PdfWriter.h"

#include <variant>

// What a change request and a run report consist of. Every text is plain, and may be untrusted.
namespace quorate::report::doc {

struct Heading {
    enum class Level { Title, Part, Section, Item }; ///< the first two start a page
    QString text{};
    Level level = Level::Section;
};

struct Paragraph {
    QString text{};
};

struct Bullets {
    QStringList items{};
};

/// One without a value is left out.
struct Fact {
    QString name{};
    QString value{};
    bool isCode = false;
};

struct Facts {
    std::vector<Fact> items{};
    /// In a PDF, they all appear on the current page. Those that are too long continue on the next.
    bool isSummary = false;
};

struct Banner {
    QString style{}; ///< "succeeded" is green, "failed" red, and any other amber
    QString title{};
    QString text{};
    std::vector<Fact> remarks{};
};

struct Row {
    QStringList cells{};
    QString style{}; ///< "failed" and "marked" are bold, and "skipped" is grey
};

/// One without rows reads "None."
struct Table {
    QStringList heads{};
    std::vector<Row> rows{};
};

/// A drawing, with the origin at its top left.
struct Figure {
    static constexpr double kWidth = 720;
    struct Stroke {
        std::vector<QPointF> points{};
        PdfPen pen{};
    };
    struct Label {
        QPointF at{}; ///< on the baseline
        QString text{};
        bool endsThere = false;
    };
    QString caption{};
    double height = 0;
    std::vector<Stroke> strokes{};
    std::vector<Label> labels{};
};

using Block = std::variant<Heading, Paragraph, Bullets, Facts, Banner, Table, Figure>;

struct Document {
    QString title{}; ///< for the window title and the footers
    std::vector<Block> blocks{};

    template <typename... Blocks>
    void add(Blocks... more)
    {
        (blocks.emplace_back(std::move(more)), ...);
    }
};

inline constexpr PdfColour kGood = 0x0b6e4f;
inline constexpr PdfColour kBad = 0xb3261e;
inline constexpr PdfPen kGridPen{.colour = 0xd8dee4, .width = 1};

/// A self-contained, printable page with no scripts, links or external images.
[[nodiscard]] QString toHtml(const Document& document);
/// A4. Internal error "pdf-failed".
[[nodiscard]] Result<QByteArray> toPdf(const Document& document);

} // namespace quorate::report::doc
