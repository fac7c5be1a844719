// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/board/TileContent.h"
#include "ui/theme/StateShape.h"
#include "ui/theme/Theme.h"
#include "ui/tiles/TileLayout.h"

#include <QFont>
#include <QFontMetrics>
#include <QHash>
#include <QPixmap>
#include <map>

class QPainter;

namespace rollcall {

/// Paints tiles and section headers. Determines fonts and colours; TileLayout determines the positions.
class TilePainter
{
public:
    struct Look
    {
        bool isCurrent = false;
        bool isHovered = false;
        bool hasFocus = false; ///< whether the board has the focus, and so marks the current tile
        TrendScale scale = {};
    };

    /// Prepares fonts and measurements for a density with the current theme. `scale` enlarges everything.
    TilePainter(const Theme &theme, Density density, double scale = 1);

    const TileMetrics &metrics() const { return m_metrics; }
    Density density() const { return m_density; }
    int headerHeight() const;
    /// The width of a tile or chip that shows this name whole, and the chip's detail if there is one.
    int widthFor(const QString &name, const QString &detail = {}) const;

    void paint(QPainter &painter, const QRect &rect, const TileContent &tile, const Look &look) const;
    void paintHeader(QPainter &painter, const QRect &rect, const SectionContent &section) const;
    /// The names of a list's columns.
    void paintColumns(QPainter &painter, const QRect &rect, const QString &load) const;

private:
    struct Face
    {
        explicit Face(const QFont &f) : font(f), metrics(f) {}
        /// Remembered, because measuring a text costs half as much as drawing it, and tiles repeat theirs.
        int width(const QString &text) const;
        QFont font;
        QFontMetrics metrics;
        mutable QHash<QString, int> widths;
    };
    void text(QPainter &painter, const Face &face, const QRect &rect, int flags, const QString &text,
              const QColor &colour, Qt::TextElideMode elide = Qt::ElideRight) const;
    void paintSurface(QPainter &painter, const QRect &rect, const TileContent &tile, const Look &look) const;
    void paintChipTexts(QPainter &painter, QRect line, const TileContent &tile) const;
    void paintTileTexts(QPainter &painter, const QRect &rect, const TileLayout &layout, const TileContent &tile,
                        const TrendScale &scale) const;
    /// Returns the number of lines that it took, upwards from `line`.
    int paintFoot(QPainter &painter, const QRect &line, const TileContent &tile, QStringList &notes) const;
    void paintRowTexts(QPainter &painter, const QRect &rect, const TileLayout &layout, const TileContent &tile,
                       const TrendScale &scale) const;
    /// The top of the scale is `height` above the bottom of `rect`, unless the line would then leave it.
    void sparkline(QPainter &painter, const QRect &rect, int height, const TileContent &tile, TrendScale scale) const;
    int chip(QPainter &painter, int x, const QRect &line, const QString &text, const QColor &fill,
             const QColor &ink) const;

    const Colours &m_colours;
    Density m_density;
    Face m_caption;
    Face m_captionBold;
    Face m_body;
    Face m_bodyBold;
    Face m_title;
    TileMetrics m_metrics;
    /// A board repeats a few shapes hundreds of times. By state, whether grey, and the screen's pixel ratio.
    mutable std::map<std::tuple<Tone, bool, double>, QPixmap> m_shapes;
    /// Likewise the plates of chips, by fill, outline, width and pixel ratio.
    mutable std::map<std::tuple<QRgb, QRgb, int, double>, QPixmap> m_plates;
};

} // namespace rollcall
